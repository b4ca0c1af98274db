/** Finds empty sections and fields that can be removed without changing the result. */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { FileKind } from '../inventory/schema/locate.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import { endOfLine, skipWhitespace, startOfLine } from '../base/yaml-tokens/characters.js';
import { columnOf, isCommentLine, lineAt } from '../base/yaml-tokens/lines.js';
import { plain, removable, type Finding } from './finding.js';
import { filesOf, type Linted } from './linted.js';

/**
 * Describes whether a key can be removed when it is empty, and which keys are nested in it. `*`
 * matches any key or list item.
 */
interface SectionShape {
  readonly canBeEmpty?: true;
  readonly children?: Readonly<Record<string, SectionShape>>;
}

const empty: SectionShape = { canBeEmpty: true };
const map = (children: Readonly<Record<string, SectionShape>>): SectionShape => ({ children });
const section = (children: Readonly<Record<string, SectionShape>>): SectionShape => ({
  canBeEmpty: true,
  children,
});

const components: Readonly<Record<string, SectionShape>> = {
  roles: empty,
  binaries: empty,
  configs: empty,
  processes: section({
    '*': map({ restart_on: empty, reload_on: empty, after: empty, overrides: empty }),
  }),
};

const inventory: Readonly<Record<string, SectionShape>> = {
  include: empty,
  vars: empty,
  defaults: empty,
  hosts: map({ '*': map({ tags: empty, vars: empty, transport: map({ options: empty }) }) }),
  host_sources: empty,
  host_defaults: section({ tags: empty, transport: map({ options: empty }) }),
  tags: section({
    '*': map({
      includes: empty,
      services: empty,
      vars: empty,
      defaults: empty,
      transport: map({ options: empty }),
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

export function findEmptySections({ resolution, ...linted }: Linted): Finding[] {
  const { documents } = resolution.loaded.workspace;
  const defining = new Set(filesOf({ resolution, ...linted }).map(({ path }) => path));
  const findings: Finding[] = [];
  for (const { root, source } of documents)
    if (root?.kind === 'map')
      visit(root, shapeOf(defining.has(source.path) ? 'inventory' : 'service_file'), findings);
  return findings;
}

function shapeOf(kind: FileKind): Readonly<Record<string, SectionShape>> {
  return kind === 'service_file' ? components : inventory;
}

function visit(
  node: Node,
  shapes: Readonly<Record<string, SectionShape>>,
  findings: Finding[],
): void {
  if (node.kind === 'list') {
    const shape = shapes['*']?.children;
    if (shape !== undefined) for (const item of node.items) visit(item, shape, findings);
  } else if (node.kind === 'map') {
    for (const entry of node.entries) {
      const shape = Object.hasOwn(shapes, entry.key) ? shapes[entry.key] : shapes['*'];
      // Content from a merge key is checked where it is written.
      if (shape === undefined || entry.start < node.start) continue;
      if (shape.canBeEmpty === true && isEmpty(entry.value)) findings.push(findingOf(entry));
      else if (shape.children !== undefined) visit(entry.value, shape.children, findings);
    }
  }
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
  const isCommentedOut =
    entry.value.start === entry.value.end &&
    isCommentLine(nextLine) &&
    columnOf(nextLine) > entry.start - startOfLine(text, entry.start);
  const finding = removable(
    diagnostic('lint/empty-section', entry, `\`${entry.key}\` is empty`, {
      help: 'remove it; the result is the same',
    }),
    `Remove \`${entry.key}\``,
  );
  return isCommentedOut ? plain(finding.diagnostic) : finding;
}
