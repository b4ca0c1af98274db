/**
 * The seed of property tests. It is `SEED` if that is set. Otherwise it is fixed in CI, so that a commit always gets the same
 * result, and random elsewhere, so that each run tries new inputs.
 */
import fc from 'fast-check';

const seed = process.env.SEED ?? (process.env.CI === undefined ? undefined : '1');
if (seed !== undefined) fc.configureGlobal({ seed: Number(seed) });
