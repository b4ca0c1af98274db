/** Collects the secrets in all that a review will print of tasks and files, since what is a secret in one entry is hidden in all. */
import type { Call } from '../../../analysis/catalog/model.js';
import { listLeaves } from '../../../analysis/host-files/arguments.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { Segment } from '../../../formats/jinja/template-files.js';
import type { Findings } from '../../compare/compare-sides.js';
import type { ComparedCalls } from '../../compare/compare-calls.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Comparison } from '../../model/comparison.js';
import { anyOf, createSecretTest, type SecretPath } from '../../model/secret-paths.js';
import { listWrites } from '../../tasks/differences.js';
import { listSuspectedTexts } from '../hide-plain-text.js';
import { listSecretsOfCall } from '../publish-arguments.js';
import { listReplacedTexts } from '../replaced-lines.js';
import { findSuspectedValues } from '../suspected-values.js';
import { createFileTest, listContents, listSecretsOfFiles } from './changed-writes.js';

/** What must be hidden in the whole review. */
export type Hidden = Pick<Comparison, 'isSecret' | 'replacedTexts'>;

export function collectSecrets({ comparison, calls }: Findings): Hidden {
  const ofVariables = [...comparison.replacedTexts, ...listSuspectedTexts(comparison)];
  if (calls === undefined) return { isSecret: comparison.isSecret, replacedTexts: ofVariables };
  const { sides, edits, writes, request } = calls;
  const pairs = listPairs(calls);
  const contents = [
    ...listContents(writes).map((pair) => mapBoth(pair, (segments = []) => segments)),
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

/** Lists each pair of calls once, since many hosts have the same.  */
function listPairs({ compared }: ComparedCalls): readonly Both<Call | undefined>[] {
  const pairs = compared.differences.map(({ calls }) => calls);
  return [...groupedBy(pairs, ({ old }) => old ?? null).values()].flatMap((same) =>
    Array.from(groupedBy(same, (pair) => pair.new ?? null).values(), ([first]) => first),
  );
}

/** The variables that these files and calls use as secrets. */
function listPrintedSecrets(
  { sides, writes, compared }: ComparedCalls,
  pairs: readonly Both<Call | undefined>[],
): readonly SecretPath[] {
  const isInFiles = createFileTest(sides, writes);
  const ofCalls = compared.differences.filter(
    (difference) => !difference.suspects && !isInFiles(difference),
  );
  const calls = new Set(pairs.flatMap((pair) => [pair.old ?? [], pair.new ?? []].flat()));
  return [
    ...listSecretsOfFiles([
      ...writes.flatMap((pair) => [pair.writes.old, pair.writes.new]),
      ...ofCalls.flatMap(listWrites),
    ]),
    ...[...calls].flatMap(listSecretsOfCall),
  ];
}
