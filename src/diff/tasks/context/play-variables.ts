/**
 * Finds the variables that a change sets in a play to which it adds a role. The tasks of that role are unknown or
 * folded, so nothing else would show them. The result holds secrets.
 */
import { madeUpCall } from '../../../analysis/questions/catalog/make-call.js';
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { listLayersAt, readVariables } from '../../../analysis/questions/catalog/stops.js';
import type { PlayRun, Step } from '../../../analysis/questions/plays/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Span } from '../../../base/source/source.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import type { Layer } from '../../../inventory/resolve/layer.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { Change, SideKey } from '../../model/model.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import { pairBy } from '../../plays/pair-plays.js';
import type { CatalogDiff, Difference } from '../differences.js';
import type { Edits } from '../reach/edits.js';
import { patternOf } from '../../../analysis/playbooks/model.js';

/**
 * Maps the difference of an added role to two made-up calls, whose arguments are the old and new values of the
 * changed variables. If a play gains several such roles, each variable is listed only for the first.
 */
export type PlayVariables = ReadonlyMap<Difference, Both<Call>>;

const layersOfPlays: ReadonlySet<Layer['kind']> = new Set([
  'play_vars',
  'import_vars',
  'vars_files',
  'task vars',
] as const);

interface RoleCalls {
  /** Their calls stand for whole roles. */
  readonly differences: readonly Difference[];
  /** Whether the entry of a role sets a variable itself. */
  readonly isGiven: (role: Call, name: string) => boolean;
}

export function selectMissingRoles({ differences }: CatalogDiff): RoleCalls {
  return {
    differences: differences.filter(({ calls }) => calls.new?.gap?.kind === 'missing-role'),
    isGiven: ({ args }, name) => args.has(name),
  };
}

/** The variables in `listed` are left out, because the review shows them already. */
export function findPlayVariables(
  compared: CatalogDiff,
  edits: Edits,
  listed: readonly Change[],
  { differences, isGiven }: RoleCalls,
): PlayVariables {
  const editedPaths = new Set(edits.files.flatMap(({ paths }) => [paths.old, paths.new]));
  const isEdited = ({ run }: Step, { source }: Span): boolean =>
    editedPaths.has(run.interpreter.project.files.system.realPath(source.path));
  const inReview = new Set(
    listed.flatMap(({ subject, keys: [name] }) => (subject === 'variable' ? name : [])),
  );
  const shownIn = oncePerObject((_run: PlayRun) => new Map<string, Set<string>>());
  const variables = new Map<Difference, Both<Call>>();
  for (const difference of differences) {
    const { host, calls } = difference;
    const role = calls.old ? undefined : calls.new;
    if (role === undefined || !isEdited(role.step, role.span)) continue;
    const start = findOldStarts(compared).get(role.step.run);
    const steps = { old: compared.catalogs.old.hasHost(host) ? start : undefined, new: role.step };
    const maps = mapBoth(steps, (step) =>
      step ? listMapsOfPlay(step, host).filter((map) => isEdited(step, map)) : [],
    );
    const shown = memo(shownIn(role.step.run), host, () => new Set());
    const names = findChangedInMaps(maps).filter(
      (name) => !inReview.has(name) && !shown.has(name) && !isGiven(role, name),
    );
    if (names.length === 0) continue;
    for (const name of names) shown.add(name);
    const read = (step: Step | undefined, key: SideKey): Call => {
      const entries = maps[key].flatMap((map) => map.entries);
      const winners = new Map(entries.map((entry) => [entry.key, entry]));
      const definitions = names.flatMap((name) => winners.get(name) ?? []);
      const args = step && readVariables(compared.catalogs[key], step, host, definitions);
      return madeUpCall(role, { args: args ?? new Map() });
    };
    variables.set(difference, mapBoth(steps, read));
  }
  return variables;
}

/** With the `vars` of the blocks around a task. */
function listMapsOfPlay(step: Step, host: string): readonly MapNode[] {
  const { below, above } = listLayersAt(step, host);
  return [...below, ...above].flatMap(({ kind, vars }) => (layersOfPlays.has(kind) ? vars : []));
}

/** For each run of a play on the new side, the start of the same play on the old side. */
export const findOldStarts = oncePerObject(
  ({ playbooks }: CatalogDiff): ReadonlyMap<PlayRun, Step> => {
    const pairs = playbooks.flatMap(({ stops }) =>
      pairBy(
        mapBoth(stops, (list) =>
          list.flatMap(({ kind, step }) => (kind === 'step' && step.kind === 'play' ? step : [])),
        ),
        [
          ({ play }) => `${play.name ?? ''}\n${patternOf(play)}`,
          ({ play }, key) => play.name ?? key,
          ({ play }) => patternOf(play),
        ],
      ),
    );
    return new Map(
      pairs.flatMap(({ old, new: current }) =>
        old && current ? [[current.run, old] as const] : [],
      ),
    );
  },
);
