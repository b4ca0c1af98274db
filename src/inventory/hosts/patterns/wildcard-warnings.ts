/**
 * Warns of a wildcard in `match` that fits no host, or that fits a tag, whose hosts Ansible would select too.
 * Loads late: only `validate` and the editor print these warnings.
 */
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { withDisabled } from '../../model/disabled-hosts.js';
import type { Inventory, Tag } from '../../model/inventory.js';
import { tagGroup } from '../../model/safe-name.js';
import { compileWildcard, isWildcard, readMatch } from './read-match.js';
import type { Term } from './terms.js';

/**
 * Checks the wildcards of all tags. `hasAllHosts` is false if a missing file or an unread source may have more hosts.
 */
export function checkWildcards(inventory: Inventory, hasAllHosts: boolean): readonly Diagnostic[] {
  const whole = withDisabled(inventory);
  const tags = [...inventory.tags.values()];
  const check = (tag: Tag, term: Term): Diagnostic | readonly [] => {
    const matches = compileWildcard(term);
    const subject = `\`${term.value}\` in \`match\` of tag \`${tag.name}\``;
    const other = tags.find(
      ({ name }) => name !== tag.name && (matches(name) || matches(tagGroup(name, whole.ansible))),
    );
    if (other !== undefined)
      return diagnostic(
        'check/match-wildcard',
        term.span,
        `${subject} fits the name of tag \`${other.name}\`, but matches only the names of hosts`,
        { help: 'name the tag if you mean its hosts; otherwise write a pattern that fits no tag' },
      );
    if (!hasAllHosts || whole.hosts.some(({ name }) => matches(name))) return [];
    return diagnostic('check/match-wildcard', term.span, `${subject} matches no host`, {
      help: 'it is compared with the names of hosts; correct it, or remove it',
    });
  };
  return tags.flatMap((tag) => listWildcards(tag).flatMap((term) => check(tag, term)));
}

/** The wildcards in the patterns of a tag, except `*`, which selects all hosts here as in Ansible. */
function listWildcards({ patterns = [] }: Tag): readonly Term[] {
  return patterns.flatMap((pattern) => {
    const read = readMatch(pattern);
    return read.ok ? read.value.filter((term) => isWildcard(term) && term.value !== '*') : [];
  });
}
