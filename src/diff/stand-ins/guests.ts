/**
 * Chooses the guests: stand-ins for the groups and hosts that have variables, but that no play names. One is invited if
 * its variables have changed, or if an edit reads them. It joins only the plays that read these variables, because it
 * would otherwise show changes in combinations of groups that no host has. An edit of `group_vars/prod.yml` thus gives
 * "a host of web that is also in prod".
 */
import type { StandInHost } from '../../ansible/layers/unknown-hosts.js';
import { stringsIn } from '../../analysis/playbooks/fields.js';
import { patternOf } from '../../analysis/playbooks/model.js';
import { hasWord } from '../../analysis/playbooks/word-search.js';
import { memo } from '../../base/data/memo.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { nameStandIn } from '../../base/text/stand-in-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { createTextTest } from '../tasks/reach/pair-playbooks.js';
import { listCode, listIdentifiers, type EditedText } from './edited-text.js';
import type { Owner } from './owners.js';

interface Request {
  readonly owners: readonly Owner[];
  readonly edited: EditedText;
  /** The stand-ins of the plays, by their patterns as they are written. */
  readonly byPattern: ReadonlyMap<string, readonly StandInHost[]>;
}

/**
 * The most guests whose variables have changed, and the most whose variables an edit only reads. Each guest repeats the
 * comparison of its plays, and the second kind only shows the same edit with other values.
 */
const [maxChanged, maxRead] = [200, 24];

export function inviteGuests(
  sides: Both<PlaySide>,
  { owners, edited, byPattern }: Request,
): { readonly guests: readonly StandInHost[]; readonly leftOut: readonly string[] } {
  const standIns = new Set([...byPattern.values()].flat().map(({ name }) => name));
  const inPlays = new Set([...byPattern.values()].flat().flatMap(({ groups }) => groups));
  const realHosts = new Set(sides.new.inventory.listHosts());
  const unnamed = owners.filter(({ kind, name }) =>
    kind === 'group_vars'
      ? name !== 'all' && !inPlays.has(name)
      : !standIns.has(name) && !realHosts.has(name) && !controllerNames.has(name),
  );
  const ofAll = owners.find(({ kind, name }) => kind === 'group_vars' && name === 'all');
  const candidates = unnamed.map((owner) => {
    const isLoadedByPlay = sides.new
      .plays()
      .project.plays.some(({ node }) => node.source.text.includes(`${owner.kind}/${owner.name}/`));
    return { owner, names: isLoadedByPlay ? [] : listConcernedNames(owner, edited) };
  });
  const changed = candidates.filter(({ owner }) => owner.hasChanged);
  const read = candidates.filter(({ owner, names }) => !owner.hasChanged && names.length > 0);
  const patternsByNames = new Map<string, readonly string[]>();
  const guests = [...changed.slice(0, maxChanged), ...read.slice(0, maxRead)].map(
    ({ owner, names }): StandInHost => {
      const words = addReaders(names, [...(ofAll?.listEntries() ?? []), ...owner.listEntries()]);
      const visits = memo(patternsByNames, words.join(), () => listReadingPatterns(sides, words));
      return owner.kind === 'group_vars'
        ? { name: nameStandIn([owner.name]), groups: [owner.name], visits }
        : { name: owner.name, groups: [], visits };
    },
  );
  const leftOut = [...changed.slice(maxChanged), ...read.slice(maxRead)];
  return { guests, leftOut: leftOut.map(({ owner }) => owner.name) };
}

/** Its variables that have changed, that an edit reads, or that list an edited role, as `roles_to_run: [app]` does. */
function listConcernedNames(owner: Owner, { readWords, roles }: EditedText): readonly string[] {
  const entries = readWords.size + roles.size === 0 ? [] : owner.listEntries();
  const concerned = entries.filter(
    ({ key, value }) =>
      readWords.has(key) ||
      (value.kind === 'list' &&
        key.includes('role') &&
        stringsIn([value]).some((text) => roles.has(text))),
  );
  return [...new Set([...owner.changedNames, ...concerned.map(({ key }) => key)])];
}

/** With the variables whose templates read one of the names, directly or not. */
function addReaders(names: readonly string[], entries: readonly Entry[]): readonly string[] {
  const readers = new Map<string, string[]>();
  for (const { key, value } of entries)
    for (const word of stringsIn([value])
      .flatMap((text) => listCode(text))
      .flatMap(listIdentifiers))
      memo(readers, word, () => []).push(key);
  return [...reachableFrom(names, (name) => readers.get(name))].sort();
}

/** The patterns of the plays that have one of the names in any of their files. */
function listReadingPatterns(sides: Both<PlaySide>, names: readonly string[]): readonly string[] {
  const patterns = (names.length === 0 ? [] : [sides.new, sides.old]).flatMap((side) => {
    const { project } = side.plays();
    const reads = createTextTest(project, (text) => names.some((name) => hasWord(text, name)));
    return project.plays.filter(reads).map(patternOf);
  });
  return [...new Set(patterns)];
}
