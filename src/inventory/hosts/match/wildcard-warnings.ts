/**
 * Checks the wildcards in `match`: one may be meant as a range, fit no host, or fit a tag, whose hosts Ansible would select too.
 * Loads late: only a tag with `match` needs it.
 */
import { oncePerObject } from '../../../base/data/memo.js';
import { reachableFrom } from '../../../base/data/reachable.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { withDisabled } from '../../model/disabled-hosts.js';
import type { Inventory, Tag } from '../../model/inventory.js';
import { tagGroup } from '../../model/safe-name.js';
import { compileWildcard, isWildcard, readMatch } from '../../patterns/read-match.js';
import type { Term } from '../../patterns/terms.js';
import { asLikelyMistake } from '../../../base/diagnostics/likely-mistakes.js';

/** Finds the likely mistakes. `isFixed` is true if all hosts are known, and are written in the inventory. */
export function findMistakenWildcards(inventory: Inventory, isFixed: boolean): Diagnostic[] {
  return checkEach(inventory, (tag, term) => {
    if (isRange(term))
      return asLikelyMistake(
        diagnostic(
          'check/match-wildcard',
          term.span,
          `${describe(tag, term)} has a range, but \`match\` reads the brackets as a set of characters`,
          { help: 'name the hosts below `hosts` of the tag, which also takes ranges' },
        ),
      );
    const ofTag = isFixed ? findFittingTag(inventory, tag, term) : undefined;
    return ofTag && !fitsHost(inventory, term) ? asLikelyMistake(ofTag) : undefined;
  });
}

/** Finds the other warnings, for `validate`. `hasAllHosts` is false if a missing file or an unread source may have more hosts. */
export function checkWildcards(
  inventory: Inventory,
  hasAllHosts: boolean,
  hasSources: boolean,
): Diagnostic[] {
  return checkEach(inventory, (tag, term) => {
    if (isRange(term)) return undefined;
    const ofTag = findFittingTag(inventory, tag, term);
    if (!hasAllHosts || fitsHost(inventory, term)) return ofTag;
    if (ofTag !== undefined) return hasSources ? ofTag : undefined;
    return diagnostic('check/match-wildcard', term.span, `${describe(tag, term)} matches no host`, {
      help: 'it is compared with the names of hosts; correct it, or remove it',
    });
  });
}

function checkEach(
  { tags }: Inventory,
  check: (tag: Tag, term: Term) => Diagnostic | undefined,
): Diagnostic[] {
  return [...tags.values()].flatMap((tag) =>
    listWildcards(tag).flatMap((term) => check(tag, term) ?? []),
  );
}

function describe(tag: Tag, term: Term): string {
  return `\`${term.value}\` in \`match\` of tag \`${tag.name}\``;
}

/** In a regular expression, `[1:3]` is plainly a set. */
function isRange({ value }: Term): boolean {
  return !value.startsWith('~') && /\[[\da-z]*:[\da-z]+(?::\d+)?\]/i.test(value);
}

function fitsHost(inventory: Inventory, term: Term): boolean {
  const matches = compileWildcard(term);
  return withDisabled(inventory).hosts.some(({ name }) => matches(name));
}

/** The tags that have a host, also through a tag that includes them. */
const listFilledTags = oncePerObject((inventory: Inventory): ReadonlySet<string> =>
  reachableFrom(
    withDisabled(inventory).hosts.flatMap(({ definition }) => definition.tags.names),
    (name) => inventory.tags.get(name)?.includes.map((included) => included.name),
  ),
);

/** A tag without hosts does not count: the wildcard selects the same hosts, however it is read. */
function findFittingTag(inventory: Inventory, tag: Tag, term: Term): Diagnostic | undefined {
  const matches = compileWildcard(term);
  const other = [...inventory.tags.keys()].find(
    (name) =>
      name !== tag.name &&
      (matches(name) || matches(tagGroup(name, inventory.ansible))) &&
      listFilledTags(inventory).has(name),
  );
  if (other === undefined) return undefined;
  return diagnostic(
    'check/match-wildcard',
    term.span,
    `${describe(tag, term)} fits the name of tag \`${other}\`, but matches only the names of hosts`,
    { help: 'name the tag if you mean its hosts; otherwise write a pattern that fits no tag' },
  );
}

/** The wildcards in the patterns of a tag, except `*`, which selects all hosts here as in Ansible. */
function listWildcards({ patterns = [] }: Tag): readonly Term[] {
  return patterns.flatMap((pattern) => {
    const read = readMatch(pattern);
    return read.ok ? read.value.filter((term) => isWildcard(term) && term.value !== '*') : [];
  });
}
