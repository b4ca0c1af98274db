/** Finds empty sections and fields of a typed inventory, such as `vars: {}`, that can be removed without changing the result. */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import { endOfLine, skipWhitespace, startOfLine } from '../base/yaml-tokens/characters.js';
import { columnOf, isCommentLine, lineAt } from '../base/yaml-tokens/lines.js';
import { plain, removable, type Finding } from './finding.js';
import { type Linted, listRoots } from './linted.js';
import { entriesOf } from '../formats/yaml/look-up.js';

/**
 * Describes whether a key can be removed when it is empty, and which keys are nested in it. `*`
 * matches any key or list item.
 */
interface SectionShape {
  readonly canBeEmpty?: true;
  readonly children?: Shapes;
}

type Shapes = Readonly<Record<string, SectionShape>>;

/** A key that can be removed if it is empty. Its content is not checked. */
const empty: SectionShape = { canBeEmpty: true };
/** A key that must stay even if it is empty. */
const map = (children: Shapes): SectionShape => ({ children });
/** A key that can be removed if it is empty, and has such keys inside. */
const section = (children: Shapes): SectionShape => ({
  canBeEmpty: true,
  children,
});

const components: Shapes = {
  roles: empty,
  binaries: empty,
  configs: empty,
  processes: section({
    '*': map({ restart_on: empty, reload_on: empty, after: empty, overrides: empty }),
  }),
};

const transport = map({ options: empty });

const inventory: Shapes = {
  include: empty,
  vars: empty,
  defaults: empty,
  hosts: map({ '*': map({ tags: empty, vars: empty, transport }) }),
  host_sources: empty,
  host_defaults: section({ tags: empty, transport }),
  tags: section({
    '*': map({
      includes: empty,
      services: empty,
      vars: empty,
      defaults: empty,
      transport,
    }),
  }),
  services: section({ '*': map(components) }),
  secret_sources: empty,
  types: empty,
  variables: empty,
  upstreams: empty,
  exports: empty,
  ansible: section({ compose: empty, groups: empty, keyed_groups: empty, lint: empty }),
};

export function findEmptySections(linted: Linted): Finding[] {
  return listRoots(linted).flatMap(({ root, isServiceFile }) =>
    findEmpty(root, isServiceFile ? components : inventory),
  );
}

function findEmpty(node: Node, shapes: Shapes | undefined): Finding[] {
  if (shapes === undefined) return [];
  if (node.kind === 'list')
    return node.items.flatMap((item) => findEmpty(item, shapes['*']?.children));
  return entriesOf(node).flatMap((entry) => {
    const shape = Object.hasOwn(shapes, entry.key) ? shapes[entry.key] : shapes['*'];
    // An entry that starts before its map comes from a merge key (`<<`), and is checked where it is written.
    if (shape === undefined || entry.start < node.start) return [];
    return shape.canBeEmpty && isEmpty(entry.value)
      ? findingOf(entry)
      : findEmpty(entry.value, shape.children);
  });
}

function isEmpty(node: Node): boolean {
  return (
    node.kind === 'null' ||
    (node.kind === 'map' && node.entries.length === 0) ||
    (node.kind === 'list' && node.items.length === 0)
  );
}

/** Reports an empty section. Offers no fix if its content is merely commented out. */
function findingOf(entry: Entry): Finding {
  const { text } = entry.source;
  const nextLine = lineAt(text, skipWhitespace(text, endOfLine(text, entry.end)));
  // Nothing is written after the key, and the next line is a comment that is indented like its content:
  //     vars:
  //       # port: 80
  const isCommentedOut =
    entry.value.start === entry.value.end &&
    isCommentLine(nextLine) &&
    columnOf(nextLine) > entry.start - startOfLine(text, entry.start);
  const finding = diagnostic('lint/empty-section', entry, `\`${entry.key}\` is empty`, {
    help: 'remove it; the result is the same',
  });
  return isCommentedOut ? plain(finding) : removable(finding, `Remove \`${entry.key}\``);
}
