/**
 * Finds a group that a YAML inventory nests below several parents, with other members below each. Nesting looks like
 * a path, but a name is one group, so here `staging` gets `live1` too:
 *
 *     staging:    {children: {web: {hosts: {test1: }}}}
 *     production: {children: {web: {hosts: {live1: }}}}
 *
 * A group may have several parents. It is only reported if at least two of them get members that are written
 * nowhere below them. It is not reported if the group also gets members at the top level,
 * which shows that the author knows it is one group.
 */
import { hostsOf } from '../../ansible/ask/outline/outline.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Item } from '../../formats/inventory-text/item.js';
import type { LintedFiles } from '../inputs.js';
import { listSections } from './inventory-lines.js';
import { plain } from '../finding.js';

/** A place where a group is written below a parent, with at least one member. */
interface Nesting {
  readonly parent: string;
  readonly item: Item;
  readonly members: readonly string[];
}

export function findMergedGroups({ scanned }: LintedFiles): readonly Foldable[] {
  const files = scanned.filter(({ content }) => content === 'yaml');
  const sections = listSections(files, 'children').filter(({ group }) => group !== 'all');
  // Each place where a group stands below a parent and has content, as `web` below `staging` does.
  const nested = sections.flatMap(({ group, lines }) =>
    lines.flatMap((item) => (item.children.length === 0 ? [] : { parent: group, item })),
  );
  const sectionsByGroup = once(() =>
    groupedBy([...sections, ...listSections(files, 'hosts')], ({ group }) => group),
  );
  const membersByGroup = new Map<string, ReadonlySet<string>>();
  const listWrittenBelow = (group: string): ReadonlySet<string> =>
    memo(
      membersByGroup,
      group,
      () =>
        new Set(
          sectionsByGroup()
            .get(group)
            ?.flatMap(({ item }) => listMembers(item)),
        ),
    );
  return [...groupedBy(nested, ({ item }) => item.key ?? '')].flatMap(([group, places]) => {
    if (places.every(({ parent }) => parent === places[0].parent)) return [];
    const nestedItems = new Set<Item | undefined>(places.map(({ item }) => item));
    // A section is a `hosts` or `children` of the group, and `item.parent` is the key of the group above it. If that
    // key is none of the nested places, the section stands at the top level.
    const hasMembersAtTop = (sectionsByGroup().get(group) ?? []).some(
      ({ item, lines }) => lines.length > 0 && !nestedItems.has(item.parent),
    );
    if (hasMembersAtTop) return [];
    const nestings = places
      .map((place): Nesting => ({ ...place, members: place.item.children.flatMap(listMembers) }))
      .filter(({ members }) => members.length > 0);
    return checkGroup(group, nestings, listWrittenBelow);
  });
}

/** The hosts and groups below the key `hosts` or `children`, at any depth. */
function listMembers({ key, children }: Item): readonly string[] {
  if (key === 'hosts') return children.flatMap(hostsOf);
  if (key !== 'children') return [];
  return children.flatMap((child) => [child.key ?? '', ...child.children.flatMap(listMembers)]);
}

const maxRelated = 3;

/** `listWrittenBelow` gives the hosts and groups that the files have below a parent, at any depth. */
function checkGroup(
  group: string,
  nestings: readonly Nesting[],
  listWrittenBelow: (group: string) => ReadonlySet<string>,
): Foldable | [] {
  const allMembers = [...new Set(nestings.flatMap(({ members }) => members))];
  // Whether a parent gets a member only because another parent lists it in the shared group.
  const isForeign = (member: string, { parent }: Nesting): boolean =>
    !listWrittenBelow(parent).has(member);
  const affected = nestings.filter((nesting) =>
    allMembers.some((member) => isForeign(member, nesting)),
  );
  const [first] = affected;
  const others = affected.filter(({ parent }) => parent !== first?.parent);
  if (first === undefined || others.length === 0) return [];
  const parents = someNames(nestings.map(({ parent }) => parent));
  const foreign = someNames(allMembers.filter((member) => isForeign(member, first)));
  const message = `\`${group}\` below ${parents} is one group, so \`${first.parent}\` also gets ${foreign}`;
  const related = others.slice(0, maxRelated).map(({ item, parent }) => ({
    span: spanOf(item),
    message: `the same group below \`${parent}\``,
  }));
  const help = `give each its own name, such as \`${first.parent}_${group}\`, and make these the children of \`${group}\``;
  return plain(diagnostic('lint/merged-group', first.item, message, { related, help }));
}
