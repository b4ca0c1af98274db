/**
 * Runs `import --variable`: writes all changed files or none, and says what keeps each host's value.
 * Loads late: only this flag and `--shared` need it.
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
import type { FixedFile } from '../../inventory/fix/edited-files.js';
import { identical } from '../../inventory/resolve/unify.js';
import { describeHolder } from '../../tools/import/variable/definitions.js';
import {
  moveVariables,
  type Moved,
  type MovedFiles,
} from '../../tools/import/variable/move-variables.js';
import { openScene, type SceneRequest } from '../../tools/import/variable/scene.js';
import { writeFixed } from '../files/write-fixed.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';

export interface MoveOptions extends SceneRequest {
  readonly colour: boolean | undefined;
}

export async function runMove(
  system: System,
  path: string,
  variables: readonly string[],
  options: MoveOptions,
): Promise<CommandResult> {
  const scene = await openScene(system, path, options);
  const moved = scene.ok ? await moveVariables(scene.value, variables) : scene;
  if (!moved.ok) return failure(system, moved.error, options.colour);
  return await writeMoved(system, moved.value, summarize(moved.value), options);
}

/** Writes the files, and prints `summary` above their names. The folders that are left empty go too. */
export async function writeMoved(
  system: System,
  { changed, emptied, formerSources }: MovedFiles,
  summary: readonly string[],
  { colour }: MoveOptions,
): Promise<CommandResult> {
  const removed = new Set(emptied.map(({ path }) => system.realPath(path)));
  const fault = await withSignalsHeld(system.machine(), async () => {
    const notWritten = await writeFixed(system, changed, removed);
    for (const { path, folder } of notWritten ? [] : emptied)
      for (const parent of pathAndParents(dirname(path)))
        if (isWithin(folder.path, parent)) system.machine().removeEmptyFolder(parent);
    return notWritten;
  });
  if (fault !== undefined)
    return failure(system, [{ ...fault, code: 'import/not-written' }], colour);
  const describe = ({ path, before }: FixedFile): string => {
    if (removed.has(path)) return 'removed';
    return before === '' ? 'wrote' : 'changed';
  };
  const lines = [
    ...summary,
    ...section(
      'Files:',
      changed.map((file) => `${describe(file)} ${file.name}`),
    ),
    ...formerSources.flatMap((name) => [
      '',
      `The former source \`${name}\` does not get the moved values; remove it.`,
    ]),
  ];
  return { exitCode: 0, stdout: `${lines.map(escapeControls).join('\n')}\n`, stderr: '' };
}

function section(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', heading, ...lines.map((line) => `  ${line}`)];
}

function summarize(moved: Moved): readonly string[] {
  const { moves, hostCount, activated } = moved;
  const variables = [...groupedBy(moves, ({ definition }) => definition.entry.key)];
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
      'Left as they are, because they are for other hosts or only for some playbooks:',
      moved.untouched.map(({ vars }) => vars.source.name),
    ),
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
