/**
 * Compares this package with a real ansible-core on generated expressions. Run it manually:
 *
 *     node --import ./scripts/typescript.mjs packages/jinja/test/differential.ts PYTHON PART [COUNT [SEED]]
 *
 * PYTHON is an interpreter with ansible-core installed. The `addresses` part also needs netaddr,
 * and ANSIBLE_COLLECTIONS_PATH must name a folder that contains
 * `ansible_collections/ansible/utils`. PART is a key of `parts`. COUNT and SEED apply to `random`.
 */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { evaluateLine, scopeOf, type Tagged } from './engine.js';
import {
  backReferences,
  randomExpressions,
  commonFilterExpressions,
  addressExpressions,
  nullOperandExpressions,
} from './generated.js';

interface Result {
  readonly value?: Tagged;
  readonly omit?: boolean;
  readonly error?: string;
  readonly message?: string;
}
interface Measured {
  readonly version: string;
  readonly variables: Tagged;
  readonly results: readonly Result[];
}

const [python = 'python3', part = 'nulls', count = '10000', seed = '1'] = process.argv.slice(2);
const parts: Readonly<Record<string, () => readonly string[]>> = {
  nulls: nullOperandExpressions,
  references: backReferences,
  'most-used': commonFilterExpressions,
  addresses: addressExpressions,
  random: () => randomExpressions(Number(count), Number(seed)),
};
const expressions = [...new Set(parts[part]?.() ?? [])];
const run = spawnSync(
  python,
  [fileURLToPath(new URL('generate-vectors.py', import.meta.url)), '--evaluate'],
  {
    input: JSON.stringify(expressions),
    encoding: 'utf8',
    maxBuffer: 2 ** 30,
    stdio: ['pipe', 'pipe', 'ignore'],
    env: {
      ...process.env,
      PYTHONHASHSEED: '0',
      PYTHONWARNINGS: 'ignore',
      ANSIBLE_DEPRECATION_WARNINGS: '0',
      TZ: 'UTC',
    },
  },
);
if (run.status !== 0) throw new Error(`the run ended with ${run.status ?? run.signal ?? '?'}`);
const measured = JSON.parse(run.stdout) as Measured;
const scope = scopeOf(measured.variables);

/** Normalizes a result for comparison, ignoring error messages and the order of sets. */
function comparable(expression: string, { value = null, omit, error }: Result): string {
  if (error !== undefined) return 'error';
  if (omit === true) return 'omit';
  const isSet = /\| (?:union|intersect|difference|symmetric_difference)\(/.test(expression);
  return isSet && typeof value === 'object' && value !== null && 'list' in value
    ? `set ${value.list
        .map((item) => JSON.stringify(item))
        .sort()
        .join()}`
    : JSON.stringify(value);
}

/**
 * A backslash before a digit. Recent ansible-core reads it as an escape, but our `compose` keeps
 * it.
 */
const keptBackslash = /(?<!\\)(?:\\\\)*\\\d/;

const tally = { same: 0, documented: 0, refused: 0 };
const different: string[] = [];
for (const [index, expression] of expressions.entries()) {
  const expected = measured.results[index] ?? {};
  const actual: Result = evaluateLine(expression, scope, 'references');
  if (comparable(expression, actual) === comparable(expression, expected)) tally.same++;
  else if (keptBackslash.test(expression)) tally.documented++;
  else if (actual.error === 'unsupported' || actual.error === 'limit') tally.refused++;
  else
    different.push(
      `${expression}\n  theirs ${JSON.stringify(expected)}\n  ours   ${JSON.stringify(actual)}`,
    );
}
console.log(different.join('\n'));
console.log(
  `ansible-core ${measured.version}, ${part}: ${expressions.length} expressions, ${tally.same} the same, ` +
    `${tally.documented} differ by a kept backslash, ${tally.refused} refused here, ${different.length} different`,
);
