/**
 * Collects the secrets in the tasks and files of one inventory, before any of them is put into words. What is a secret
 * in one entry must be hidden in all. There are two kinds:
 *
 * - Variables (`isSecret`). If one template has `password = {{ key }}`, `key` is also hidden where another task reads
 *   it.
 * - Plain texts that a secret replaces (`replacedTexts`), such as `1234` when `pin 1234` becomes `pin {{ vault_pin }}`.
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
  const replacedInVariables = [...comparison.replacedTexts, ...listSuspectedTexts(comparison)];
  // Without `calls`, the tasks were not compared.
  if (calls === undefined)
    return { isSecret: comparison.isSecret, replacedTexts: replacedInVariables };
  const { sides, edits, writes, request } = calls;
  // A *call* is one use of a module on one host, and a *write* is one file that a task puts on a host.
  const callPairs = keepDistinctPairs(
    calls.compared.differences.map((difference) => difference.calls),
  );
  const contentPairs = keepDistinctPairs(
    writes.map((pair) => mapBoth(pair.writes, (write) => write?.content)),
  );
  // The old and the new text of each file and of the arguments of each call, in which a secret may replace plain text.
  const contents = [
    ...contentPairs.map((pair) =>
      mapBoth(pair, (content) => (content && 'segments' in content ? content.segments : [])),
    ),
    ...callPairs.flatMap((pair) => (pair.old && pair.new ? mapBoth(pair, joinArguments) : [])),
  ];
  // Variables are hidden for their use as secrets only in text and Markdown (`isForPeople`), and not in JSON.
  const secretVariables = request.isForPeople ? listSecretVariables(calls, callPairs) : [];
  return {
    isSecret: anyOf([createSecretTest(secretVariables), comparison.isSecret]),
    replacedTexts: [
      ...replacedInVariables,
      ...findSuspectedValues(sides, edits.files, comparison.exposedSides),
      ...contents.flatMap(listReplacedTexts),
    ],
  };
}

/** One text in which each argument follows its name, as in ` user app password {{ pw }}`. */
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
function listSecretVariables(
  { sides, writes, compared }: ComparedCalls,
  callPairs: readonly Both<Call | undefined>[],
): readonly SecretPath[] {
  const isInFiles = createFileTest(sides, writes);
  // The entry of a task shows its files itself, unless the list of changed files has them (`isInFiles`). A difference
  // with `suspects` looks the same on both sides, and shows no file.
  const withOwnFiles = compared.differences.filter(
    (difference) => !difference.suspects && !isInFiles(difference),
  );
  return [
    ...listSecretsOfFiles([
      ...writes.flatMap((pair) => listPresent(pair.writes)),
      ...withOwnFiles.flatMap(listWrites),
    ]),
    ...unite(callPairs, listPresent).flatMap(listSecretsOfCall),
  ];
}

/**
 * The variables that the files use as secrets: those after a label such as `password`, and those in a file whose name
 * marks it as a secret, such as `.pgpass`.
 */
function listSecretsOfFiles(writes: readonly FileWrite[]): readonly SecretPath[] {
  // A config that is a secret as a whole (`isSensitive`) is hidden in any case, so its name marks no variable.
  const contentsOfSecretFiles = new Set(
    writes.flatMap(({ isSensitive, path, content }) =>
      !isSensitive && isSecretFile(path) ? content : [],
    ),
  );
  return unite(writes, ({ content }) => content).flatMap((content) => {
    // A file that is copied as it is reads no variable.
    if (!('segments' in content) || content.kind === 'copy') return [];
    return [
      ...listRenderedSecrets(content.segments),
      ...(contentsOfSecretFiles.has(content) ? listSecretsOfSecretFile(content.segments) : []),
    ];
  });
}
