/**
 * If the hosts of an inventory are not known, `diff` makes up one host, a *stand-in*, for each group that a play names.
 * This adds the *guests*: stand-ins for the groups and hosts that have variables, but that no play names.
 *
 * A guest is needed if its variables have changed, or if an edit reads them. It joins only the plays that read these
 * variables, because it would otherwise show changes in combinations of groups that no host has. An edit of
 * `group_vars/prod.yml` thus gives "a host of web that is also in prod".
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
import { type Owner, listEntriesOfAll } from './owners.js';
import { namesOf, indexBy, unite } from '../model/lists.js';

interface GuestRequest {
  /** The groups and hosts that have variables. */
  readonly owners: readonly Owner[];
  readonly edited: EditedText;
  /** The stand-ins for the groups and hosts that plays name. */
  readonly ofPlays: readonly StandInHost[];
}

/** The most guests whose variables have changed. Each guest repeats the comparison of its plays. */
const maxChanged = 200;
/** The most guests whose variables an edit only reads. They show the same edit with other values, so fewer will do. */
const maxRead = 24;

/** `leftOut` names the groups and hosts that are beyond the limits. */
export function inviteGuests(
  sides: Both<PlaySide>,
  { owners, edited, ofPlays }: GuestRequest,
): { readonly guests: readonly StandInHost[]; readonly leftOut: readonly string[] } {
  const standIns = new Set(namesOf(ofPlays));
  const groupsOfPlays = new Set(ofPlays.flatMap(({ groups }) => groups));
  const realHosts = new Set(sides.new.inventory.listHosts());
  // The groups and hosts that have no host in any play so far.
  const unnamed = owners.filter(({ kind, name }) =>
    kind === 'group_vars'
      ? name !== 'all' && !groupsOfPlays.has(name)
      : !standIns.has(name) && !realHosts.has(name) && !controllerNames.has(name),
  );
  const candidates = unnamed.map((owner) => {
    // A play that loads these files itself, as with `vars_files`, shows their changes without a guest.
    const isLoadedByPlay = sides.new
      .project()
      .plays.some(({ node }) => node.source.text.includes(`${owner.kind}/${owner.name}/`));
    return { owner, names: isLoadedByPlay ? [] : listConcernedNames(owner, edited) };
  });
  const changed = candidates.filter(({ owner }) => owner.hasChanged);
  const read = candidates.filter(({ owner, names }) => !owner.hasChanged && names.length > 0);
  const patternsByNames = new Map<string, readonly string[]>();
  const guests = [...changed.slice(0, maxChanged), ...read.slice(0, maxRead)].map(
    ({ owner, names }): StandInHost => {
      // The guest `visits` the plays that read these names, directly or through another of its variables or those of
      // `all`.
      const words = addReaders(names, [...listEntriesOfAll(owners), ...owner.listEntries()]);
      const visits = memo(patternsByNames, words.join(), () => listReadingPatterns(sides, words));
      return owner.kind === 'group_vars'
        ? { name: nameStandIn([owner.name]), groups: [owner.name], visits }
        : { name: owner.name, groups: [], visits };
    },
  );
  const leftOut = [...changed.slice(maxChanged), ...read.slice(maxRead)];
  return { guests, leftOut: leftOut.map(({ owner }) => owner.name) };
}

/**
 * The names of an owner's variables that have changed, that an edit reads, or that list an edited role, as
 * `roles_to_run: [app]` does.
 */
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

/** Returns the names, together with those of the variables whose templates read one of them, directly or not. */
function addReaders(names: readonly string[], entries: readonly Entry[]): readonly string[] {
  const readers = indexBy(entries, ({ value }) =>
    stringsIn([value])
      .flatMap((text) => listCode(text))
      .flatMap(listIdentifiers),
  );
  return [...reachableFrom(names, (name) => readers.get(name)?.map(({ key }) => key))].sort();
}

/** The `hosts` patterns of the plays that have one of the names in any of their files. */
function listReadingPatterns(sides: Both<PlaySide>, names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return unite([sides.new, sides.old], (side) => {
    const project = side.project();
    const reads = createTextTest(project, (text) => names.some((name) => hasWord(text, name)));
    return project.plays.filter(reads).map(patternOf);
  });
}
