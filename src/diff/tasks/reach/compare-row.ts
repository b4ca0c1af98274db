/**
 * Compares the two sides of a *row*, which is one place of a playbook, as they are written. What differs there becomes a
 * *cause*, and enters the *spread* of `causes.ts`.
 */
import type { Stop } from '../../../analysis/catalog/stops.js';
import { itemAt } from '../../../base/data/arrays.js';
import type { MapNode } from '../../../formats/yaml/node.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { mapBoth, type Both } from '../../model/both.js';
import { findChangedInMaps } from '../../plays/changed-names.js';
import type { PlaySide } from '../../plays/play-side.js';
import type { Edits } from './edits.js';
import { listGivenMaps } from './given-variables.js';
import type { Row } from './align-stops.js';
import { playHosts } from '../../../analysis/catalog/words.js';
import { noCauses, type Causes, type Spread } from './causes.js';
import { courseOfRun, roleParameters, wordOfRole } from '../../../analysis/catalog/step-reads.js';
import { listDefinitions, listLoadedPaths } from '../../../analysis/catalog/step-writes.js';
import { patternOf } from '../../../analysis/playbooks/model.js';
import { liesIn } from '../../../ansible/files/path-kind.js';
import type { PlayCauses } from './play-causes.js';

/** What the search for the reached rows of one playbook has found so far. */
export interface Search {
  readonly edits: Edits;
  readonly spread: Spread;
  readonly inPlays: PlayCauses;
}

/** The word for the `hosts` of plays as they are written, which only the start of a play reads. */
export const hostPatterns = 'host patterns';

/** True if the row itself is edited. The variables and hosts in which it differs are added to the spread. */
export function compareRow(
  sides: Both<PlaySide>,
  search: Search,
  { old, new: current }: Row,
): boolean {
  const { edits, spread } = search;
  if (old === undefined || current === undefined) {
    const step = (old ?? current)?.step;
    const listMaps = (stop: Stop | undefined): readonly MapNode[] =>
      stop ? listDefinitions(stop.step) : [];
    if (step?.kind === 'play') addChanged(search, step, mapBoth({ old, new: current }, listMaps));
    return true;
  }
  if (current.kind !== 'step') return current.kind === 'components' && edits.changesServices;
  const { kind, task, use, run } = current.step;
  const steps = { old: old.step, new: current.step };
  // Some versions of Ansible show the `vars` of a role to the whole play.
  const ofGiven = addChanged(search, itemAt(run.steps, 0), mapBoth(steps, listGivenMaps));
  // They also decide whether two entries of a role are equal, so that it runs only once.
  if (kind === 'role')
    for (const word of [roleParameters, wordOfRole(steps.new)]) spread.addWord(word, ofGiven);
  if (kind !== 'play' && kind !== 'role' && task?.action !== 'include_vars') return false;
  const [maps, loaded] = [mapBoth(steps, listDefinitions), mapBoth(steps, listLoadedPaths)];
  addChanged(search, steps.new, maps);
  if (kind === 'play' && comparePlay(search, steps)) return true;
  const paths = mapBoth(loaded, ({ all }, key) =>
    all
      .filter((path) => path !== steps[key].play.node.source.path)
      .map(sides[key].identify)
      .join(),
  );
  const isRead = (path: string): boolean =>
    loaded.new.holds.includes(path) ||
    (loaded.new.all.includes(path) && !maps.new.some(({ source }) => source.path === path));
  return (
    paths.old !== paths.new ||
    edits.files.some(
      (file) =>
        isRead(file.paths.new) ||
        (kind === 'role' &&
          file.role === use?.role.path &&
          liesIn(sides.new.inventory, file.paths.new, 'meta')),
    )
  );
}

/** Adds the variables in which two maps at the same index differ, as set by `owner`. Returns their causes. */
function addChanged(
  { spread, inPlays }: Search,
  owner: Step,
  maps: Both<readonly MapNode[]>,
): Causes {
  let causes = noCauses;
  for (let index = 0; index < Math.max(maps.old.length, maps.new.length); index++) {
    if (maps.old[index] === maps.new[index]) continue;
    for (const name of findChangedInMaps(
      mapBoth(maps, (ofSide) => ofSide.slice(index, index + 1)),
    )) {
      const cause = inPlays.ofVariable(owner, name);
      spread.addVariable(name, cause);
      causes |= cause;
    }
  }
  return causes;
}

function comparePlay({ edits: { origins, plays }, spread }: Search, steps: Both<Step>): boolean {
  const all = mapBoth(steps, ({ run }) => run.listHosts());
  const isMoved = (host: string): boolean =>
    all.old.has(host) !== all.new.has(host) ||
    steps.old.run.appliesTo(host) !== steps.new.run.appliesTo(host);
  const hosts = new Set([...all.old, ...all.new].filter(isMoved));
  const isRenamed = steps.old.play.name !== steps.new.play.name;
  if (hosts.size > 0) spread.addWord(courseOfRun, origins.add({ kind: 'host', name: '', hosts }));
  const hasOtherPattern = patternOf(steps.old.play) !== patternOf(steps.new.play);
  if (hosts.size > 0 || hasOtherPattern)
    spread.addWord(playHosts, origins.add({ kind: 'task', name: playHosts }));
  if (hasOtherPattern) spread.addWord(hostPatterns, origins.add({ kind: 'task', name: playHosts }));
  if (isRenamed)
    spread.addWord('ansible_play_name', origins.add({ kind: 'task', name: 'ansible_play_name' }));
  return plays.get(steps.old.play) === true || plays.get(steps.new.play) === true;
}
