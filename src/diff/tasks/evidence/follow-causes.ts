/**
 * Says what has become of each changed variable and file in the comparison of tasks, so that a review can explain an
 * edit that shows up nowhere. If `port` is edited, the *finding* for it is one of these:
 *
 * - `differs`: the review shows a difference for it.
 * - `unread`: no task reads it.
 * - `skipped`: every host skips the tasks that read it.
 * - `overridden`: the tasks that read it get a value from a file that is not edited.
 * - `equal`: the tasks that read it do the same as before.
 *
 * The changed variables and files are the *causes*. A set of them is a bit mask, and `origins` says what the bits stand
 * for. A *visit* is one host at a task that may read one of them.
 */
import { resolve } from 'node:path';
import type { Call } from '../../../analysis/catalog/model.js';
import type { Segment } from '../../../analysis/host-files/model.js';
import { listPossibleValues } from '../../../analysis/catalog/possible-values.js';
import { oncePerObject, memo } from '../../../base/data/memo.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { listParts } from '../../../formats/yaml/walk.js';
import { concatBoth, listPresent, mapBoth, sideKeys, type Both } from '../../model/both.js';
import type { Evidence, Finding } from '../../model/evidence.js';
import { unite } from '../../model/lists.js';
import type { Change } from '../../model/model.js';
import { type PlaySide, areHostsKnown, realPathOn, parseOn } from '../../plays/play-side.js';
import { type Origin, type Origins, unionOf } from '../reach/causes.js';
import { findUnfollowed, type CatalogDiff } from '../differences.js';
import { type EditedFile, type Edits, listVariableNames } from '../reach/edits.js';
import { findingOf, judgeVisits, listVisits, isRunAt, type Visit } from './visits.js';

/**
 * At most this many visits are asked where their value of a variable comes from. The rest count as getting the edited
 * one.
 */
const maxAskedReaders = 5000;

/**
 * Gives the findings for the variables, and then those for the files, which depend on them. `renderings` maps each
 * followed template to the text that it has rendered. `changes` are those that the review shows for the inventory and
 * for the variables of plays.
 */
export function followCauses(
  sides: Both<PlaySide>,
  edits: Edits,
  compared: CatalogDiff,
  changes: readonly Change[],
): Pick<Evidence, 'variables' | 'files' | 'renderings'> {
  const { origins } = edits;
  // A cause that the comparison has not followed to its end counts as one that makes a difference.
  const differingOrigins = origins.list(
    findUnfollowed(compared, origins) | unionOf(compared.differences.map(({ causes }) => causes)),
  );
  const editedPaths = new Set(edits.files.flatMap(({ paths }) => [paths.old, paths.new]));
  const hasRealHosts = areHostsKnown(sides.new);

  // If the hosts are made up, a changed value in the inventory does not prove that anything reads it: a made-up host
  // gets each value of its group, even if it runs none of the roles that read it. Such variables are followed below.
  const unprovenNames = new Set(hasRealHosts ? [] : edits.changedVariables);
  const shownNames = [
    ...changes.flatMap(listVariableNames).filter((name) => !unprovenNames.has(name)),
    ...differingOrigins.flatMap(({ kind, name }) => (kind === 'variable' ? name : [])),
  ];
  // The variables that the review shows get `differs`. `memo` leaves these alone, and follows each other changed
  // variable to its readers.
  const variables = new Map(shownNames.map((name) => [name, findingOf('differs')]));
  for (const { name } of origins.list(origins.select(({ kind }) => kind === 'variable')))
    memo(variables, name, () =>
      followVariable(sides, name, listVisitsOf(compared, origins, 'variable', name), editedPaths),
    );

  const shownPaths = new Set(
    changes.flatMap(({ old, new: current }) => [
      old?.span?.source.path,
      current?.span?.source.path,
    ]),
  );
  const files = new Map<string, Finding>();
  const renderings = mapBoth(sides, () => new Map<string, string>());
  for (const file of edits.files) {
    const paths = listPresent(file.paths);
    const isShown =
      // The kinds `near file` and `far file` are the same file, where it only fits a name that a task computes.
      differingOrigins.some(({ kind, name }) => kind.endsWith('file') && name === file.name) ||
      paths.some((path) => shownPaths.has(path)) ||
      setsDifferingVariable(sides, file, variables);
    // A file that the review shows needs no following. The exception is a template (`content`) if the hosts are made
    // up: its `renderings` then serve to find the edited lines that were never rendered.
    const isFollowed = !isShown || (!hasRealHosts && file.kind === 'content');
    const followed = isFollowed
      ? followFile(sides, file, listVisitsOf(compared, origins, 'file', file.name), renderings)
      : undefined;
    const finding = isShown ? findingOf('differs') : followed;
    if (finding) for (const path of paths) files.set(path, finding);
  }
  return { variables, files, renderings };
}

/**
 * The visits that one changed variable or file reaches. It may count for only some hosts, as an edit in `host_vars`
 * does, and `origins.ofHost` gives the causes that count for one host.
 */
function listVisitsOf(
  compared: CatalogDiff,
  origins: Origins,
  kind: Origin['kind'],
  name: string,
): Both<readonly Visit[]> {
  const causes = origins.select((origin) => origin.kind === kind && origin.name === name);
  return mapBoth(compared.reached, (byStep, key) =>
    [...byStep.keys()].flatMap((step) => {
      const reaching = (compared.causes.get(step) ?? 0n) & causes;
      return reaching === 0n
        ? []
        : listVisits(compared, key, step).filter(
            ({ host }) => (reaching & origins.ofHost(host)) !== 0n,
          );
    }),
  );
}

/** For a variable that causes no difference: its readers are skipped, get another value, or make equal calls. */
function followVariable(
  sides: Both<PlaySide>,
  name: string,
  visits: Both<readonly Visit[]>,
  editedPaths: ReadonlySet<string>,
): Finding {
  const allVisits = concatBoth(visits);
  if (allVisits.length === 0) return findingOf('unread');
  // `judgeVisits` gives `skipped` or `equal`. What is left is to tell `overridden` from `equal`.
  const finding = judgeVisits(allVisits);
  /** Whether a task that runs may get the value from an edited file. */
  const mayGetEditedValue = (['new', 'old'] as const).some((key) => {
    // Whether a value, or a part of it, is written in an edited file.
    const isEdited: (node: Node) => boolean = oncePerObject(
      (node: Node) =>
        editedPaths.has(realPathOn(sides[key], node.source.path)) || listParts(node).some(isEdited),
    );
    return visits[key].filter(isRunAt).some(({ step, host }, index) => {
      const values = index < maxAskedReaders ? listPossibleValues({ step, host }, name) : undefined;
      // Without `values`, the value is not known, and may be the edited one. An undefined `node` says that the variable
      // may be unset, which may be due to the edit too.
      return values?.some((node) => node === undefined || isEdited(node)) ?? true;
    });
  });
  return finding.stage === 'equal' && !mayGetEditedValue
    ? { ...finding, stage: 'overridden' }
    : finding;
}

/** Whether a file sets a variable that causes a difference. Later steps cannot find that out for an encrypted file. */
function setsDifferingVariable(
  sides: Both<PlaySide>,
  { hasVariables, paths }: EditedFile,
  variables: Evidence['variables'],
): boolean {
  return (
    hasVariables &&
    sideKeys.some(
      (key) =>
        paths[key] !== '' &&
        entriesOf(parseOn(sides[key], paths[key])).some(
          (entry) => variables.get(entry.key)?.stage === 'differs',
        ),
    )
  );
}

/** Adds to `renderings` what the calls have rendered with the file. Undefined if it reaches no task. */
function followFile(
  sides: Both<PlaySide>,
  { paths }: EditedFile,
  visits: Both<readonly Visit[]>,
  renderings: Both<Map<string, string>>,
): Finding | undefined {
  for (const key of sideKeys) {
    const side = sides[key];
    const isUsed = oncePerObject((used: Call['used']) =>
      [...used].some((path) => realPathOn(side, resolve(side.root, path)) === paths[key]),
    );
    const writes = unite(visits[key], ({ calls }) => calls.flatMap((call) => call.files));
    const texts = unite(writes, ({ content, used }) =>
      content.kind === 'text' && isUsed(used) ? textOf(content.segments) : [],
    );
    if (texts.length > 0) renderings[key].set(paths[key], texts.join('\n'));
  }
  const allVisits = concatBoth(visits);
  return allVisits.length === 0 ? undefined : judgeVisits(allVisits);
}

/** The known text of a rendered file, with every branch that only a run decides. */
function textOf(segments: readonly Segment[]): string {
  return segments
    .map((segment) => {
      if (segment.kind === 'open')
        return segment.branches.map((branch) => textOf(branch.segments)).join('');
      // A `hole` is a value that is not known.
      return segment.kind === 'hole' ? '' : segment.text;
    })
    .join('');
}
