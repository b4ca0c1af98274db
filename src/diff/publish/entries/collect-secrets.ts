/**
 * Collects the secrets in the tasks and files of one inventory, before any of them is put into words. What is a
 * secret in one entry must be hidden in all: a variable that one template writes as a password is also hidden where
 * another task reads it.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { listLeaves } from '../../../analysis/host-files/arguments.js';
import type { Segment } from '../../../formats/jinja/template-files.js';
import type { Findings } from '../../compare/compare-sides.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';
import { mapBoth, type Both, listPresent } from '../../model/both.js';
import type { Comparison } from '../../model/comparison.js';
import { anyOf, createSecretTest, type SecretPath } from '../../model/secret-paths.js';
import { listWrites } from '../../tasks/differences.js';
import { listSuspectedTexts } from '../hide-plain-text.js';
import { listSecretsOfCall } from '../publish-arguments.js';
import { listReplacedTexts } from '../replaced-lines.js';
import { findSuspectedValues } from '../suspected-values.js';
import { createFileTest } from './changed-writes.js';
import type { FileWrite } from '../../../analysis/host-files/model.js';
import { isSecretFile } from '../../../base/secrecy/secret-files.js';
import { listRenderedSecrets, listSecretsOfSecretFile } from '../rendered-secrets.js';
import { firstOfEach } from '../../../base/data/distinct.js';
import { splitBy, unite } from '../../model/lists.js';

/** What must be hidden in the whole review. */
export type Hidden = Pick<Comparison, 'isSecret' | 'replacedTexts'>;

export function collectSecrets({ comparison, calls }: Findings): Hidden {
  const ofVariables = [...comparison.replacedTexts, ...listSuspectedTexts(comparison)];
  if (calls === undefined) return { isSecret: comparison.isSecret, replacedTexts: ofVariables };
  const { sides, edits, writes, request } = calls;
  // A *call* is one use of a module on one host. `pairs` has the old and the new call of each difference.
  const pairs = keepDistinctPairs(calls.compared.differences.map((difference) => difference.calls));
  const ofFiles = keepDistinctPairs(
    writes.map((pair) => mapBoth(pair.writes, (write) => write?.content)),
  );
  // The old and the new text of each file and of the arguments of each call, in which a secret may replace plain text.
  const contents = [
    ...ofFiles.map((pair) =>
      mapBoth(pair, (content) => (content && 'segments' in content ? content.segments : [])),
    ),
    ...pairs.flatMap((pair) => (pair.old && pair.new ? mapBoth(pair, joinArguments) : [])),
  ];
  const printed = request.isForPeople ? listPrintedSecrets(calls, pairs) : [];
  return {
    isSecret: anyOf([createSecretTest(printed), comparison.isSecret]),
    replacedTexts: [
      ...ofVariables,
      ...findSuspectedValues(sides, edits.files, comparison.exposedSides),
      ...contents.flatMap(listReplacedTexts),
    ],
  };
}

/** One text in which each argument follows its name. */
function joinArguments(call: Call | undefined): readonly Segment[] {
  return [...(call?.args ?? [])].flatMap(([name, value]) => [
    { kind: 'text', text: ` ${name} ` } as const,
    ...listLeaves(value).flat(),
  ]);
}

/**
 * Lists each pair of objects once, since many hosts have the same calls and contents. A missing side gets the key
 * `null`, because `splitBy` would drop `undefined`.
 */
function keepDistinctPairs<T>(pairs: readonly Both<T>[]): readonly Both<T>[] {
  return splitBy(pairs, ({ old }) => old ?? null).flatMap((sameOld) =>
    firstOfEach(sameOld, (pair) => pair.new ?? null),
  );
}

/** The variables that these files and calls use as secrets. */
function listPrintedSecrets(
  { sides, writes, compared }: ComparedCalls,
  pairs: readonly Both<Call | undefined>[],
): readonly SecretPath[] {
  const isInFiles = createFileTest(sides, writes);
  // The calls that show their own files. One with `suspects` looks the same on both sides, and shows none.
  const ofCalls = compared.differences.filter(
    (difference) => !difference.suspects && !isInFiles(difference),
  );
  return [
    ...listSecretsOfFiles([
      ...writes.flatMap((pair) => listPresent(pair.writes)),
      ...ofCalls.flatMap(listWrites),
    ]),
    ...unite(pairs, listPresent).flatMap(listSecretsOfCall),
  ];
}

/** The variables that the files use as secrets. */
function listSecretsOfFiles(writes: readonly FileWrite[]): readonly SecretPath[] {
  const ofSecretFiles = new Set(
    writes.flatMap(({ isSensitive, path, content }) =>
      !isSensitive && isSecretFile(path) ? content : [],
    ),
  );
  return unite(writes, ({ content }) => content).flatMap((content) => {
    if (!('segments' in content) || content.kind === 'copy') return [];
    return [
      ...listRenderedSecrets(content.segments),
      ...(ofSecretFiles.has(content) ? listSecretsOfSecretFile(content.segments) : []),
    ];
  });
}
