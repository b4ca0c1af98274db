/** The seed of property tests. It is fixed, so that no run fails by chance. `SEED` sets another, as the release tests do. */
import fc from 'fast-check';

fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });
