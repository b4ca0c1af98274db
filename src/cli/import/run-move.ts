/**
 * Runs `import --variable`: writes all changed files or none, and says what keeps each host's value.
 * Loads late: only this flag needs it.
 */
import { dirname } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { withSignalsHeld } from '../../base/platform/signals.js';
import type { System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin } from '../../base/source/relative-path.js';
import { counted } from '../../base/text/counted.js';
import { joinWithAnd, someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import { identical } from '../../inventory/resolve/unify.js';
import { describeHolder, type FolderFile } from '../../tools/import/variable/definitions.js';
import { moveVariables, type Moved } from '../../tools/import/variable/move-variables.js';
import type { MoveRequest } from '../../tools/import/variable/plan-move.js';
import { writeFixed } from '../files/write-fixed.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';

export async function runMove(
  system: System,
  path: string,
  request: MoveRequest,
  colour: boolean | undefined,
): Promise<CommandResult> {
  const moved = await moveVariables(system, path, request);
  if (!moved.ok) return failure(system, moved.error, colour);
  return await withSignalsHeld(system.machine(), () => writeMoved(system, moved.value, colour));
}

async function writeMoved(
  system: System,
  moved: Moved,
  colour: boolean | undefined,
): Promise<CommandResult> {
  const fault = await writeFixed(system, moved.changed);
  if (fault !== undefined)
    return failure(system, [{ ...fault, code: 'import/not-written' }], colour);
  // An empty file means the same as none, so a failure here loses nothing.
  const removed = moved.emptied.filter((file) => removeFile(system, file));
  const lines = summarize(moved, new Set(removed.map((file) => system.realPath(file.path))));
  return { exitCode: 0, stdout: `${lines.map(escapeControls).join('\n')}\n`, stderr: '' };
}

/** Also removes the folders that are left empty. */
function removeFile(system: System, { path, folder }: FolderFile): boolean {
  if (system.machine().remove(path) !== undefined) return false;
  for (const parent of pathAndParents(dirname(path)))
    if (isWithin(folder.path, parent)) system.machine().removeEmptyFolder(parent);
  return true;
}

function summarize(moved: Moved, removed: ReadonlySet<string>): readonly string[] {
  const { moves, changed, hostCount, activated, formerSource } = moved;
  const variables = [...groupedBy(moves, ({ definition }) => definition.entry.key)];
  const section = (heading: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ['', heading, ...lines.map((line) => `  ${line}`)];
  const except = activated.length === 0 ? '' : ', except where a marker takes effect';
  return [
    ...variables.map(([name, ofVariable]) => {
      const holders = ofVariable.map(({ definition }) => definition.place.holder);
      const places = [...groupedBy(holders, ({ kind }) => kind)].map(([kind, { length }]) =>
        kind === 'inventory' ? 'the inventory' : counted(length, kind),
      );
      return `Moved \`${name}\` into the \`vars\` of ${joinWithAnd(places)}.`;
    }),
    `Ansible gives ${counted(hostCount, 'host')} the same values as before${except}.`,
    ...section('Written so that the values stay:', listDecisions(moved)),
    ...section(
      'Markers that take effect:',
      activated.map(({ entry, place }) => `\`${entry.key}\` of ${describeHolder(place.holder)}`),
    ),
    ...section(
      'Files:',
      changed.map(({ path, name }) => `${removed.has(path) ? 'removed' : 'changed'} ${name}`),
    ),
    ...section(
      'Left as they are, because they are for other hosts or only for some playbooks:',
      moved.untouched.map(({ vars }) => vars.source.name),
    ),
    ...(formerSource === undefined
      ? []
      : ['', `The former source \`${formerSource}\` does not get the moved values; remove it.`]),
  ];
}

function listDecisions({ moves, orders, addsGroupVariables }: Moved): readonly string[] {
  const replacing = groupedBy(
    moves.flatMap(({ definition, needsReplace }) => (needsReplace ? definition : [])),
    ({ entry, place }) => `${entry.key} ${place.holder.kind}`,
  );
  return [
    ...orders.map(
      ({ tag, order, above, reason }) =>
        `\`order: ${order}\` on tag \`${tag.name}\`, which ${reason} \`${above}\``,
    ),
    ...[...replacing.values()].map((definitions) => {
      const [{ entry, place }] = definitions;
      const names = definitions.map((definition) => `\`${definition.place.holder.name}\``);
      const holders = `${place.holder.kind}${names.length > 1 ? 's' : ''} ${joinWithAnd(names)}`;
      return `\`!replace\` on \`${entry.key}\` of ${place.holder.kind === 'inventory' ? 'the inventory' : holders}; remove it to merge the maps`;
    }),
    ...moves.flatMap(({ definition: { entry, place }, overridden }) => {
      const lost = overridden.filter((loser) => !identical(loser.entry.value, entry.value));
      const files = someNames(lost.map((loser) => loser.entry.source.name));
      return lost.length === 0
        ? []
        : `a comment above \`${entry.key}\` of ${describeHolder(place.holder)}, with what it overrides on every host, from ${files}`;
    }),
    ...(addsGroupVariables
      ? [
          '`group_variables: true`, for `localhost` and other hosts that the inventory does not list',
        ]
      : []),
  ];
}
