/**
 * `import --shared`: moves the definitions that all environments repeat into the `defaults` of a file that each includes.
 * A definition whose move would change anything stays, and the rest is tried again. Does not write to the user's files.
 */
import { dirname } from 'node:path';
import { itemAt } from '../../../base/data/arrays.js';
import { ok, fail, type Result } from '../../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { System } from '../../../base/platform/system.js';
import { displayName } from '../../../base/source/display-name.js';
import { relativePath } from '../../../base/source/relative-path.js';
import { nowhere, type Source } from '../../../base/source/source.js';
import { isPlainText } from '../../../formats/yaml/format/scalar-style.js';
import { entriesOf, nodeAt } from '../../../formats/yaml/look-up.js';
import { pathAt } from '../../../formats/yaml/path-at.js';
import { parseDocument } from '../../../formats/yaml/read/parse.js';
import { indexTagsByGroup } from '../../../inventory/model/tag-groups.js';
import { buildGroups } from '../../../inventory/resolve/groups.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { readEntryLines } from '../variable/entry-lines.js';
import {
  applyTexts,
  describeFiles,
  reportNewError,
  reportChanges,
  type MovedFiles,
} from '../variable/move-variables.js';
import type { Cause } from '../variable/refusal.js';
import { rewriteFiles, type Draft } from '../variable/rewrite.js';
import { listOwnFiles } from '../variable/obstacles.js';
import { resolveEdited, type Scene } from '../variable/scene.js';
import { listChanges, type Change } from '../variable/verify.js';
import { findRepeated, hindranceFinder, type Repeated } from './repeated.js';

export interface Sharing {
  readonly scenes: readonly Scene[];
  /** The other inventories that include the file. */
  readonly outsiders: readonly Scene[];
  /** Its text is empty if it is new. */
  readonly file: Source;
}

export interface Shared extends MovedFiles {
  readonly moved: readonly Repeated[];
  readonly held: ReadonlyMap<Repeated, Cause>;
  /** The number of definitions that are not the same in all environments. */
  readonly differing: number;
}

type Blame = readonly (readonly [Repeated, Cause])[];
type Failure = readonly Diagnostic[];

const header = `# The values that the environments share. Each of them includes this file.
# To override a value in one environment, set it in that environment's own \`group_vars\` or \`vars\`.
`;

export async function shareDefinitions(
  system: System,
  sharing: Sharing,
): Promise<Result<Shared, Failure>> {
  const { scenes, outsiders, file } = sharing;
  const { repeated, differing } = findRepeated(scenes, file.path);
  const findHindrance = hindranceFinder(file);
  const held = new Map<Repeated, Cause>();
  for (const one of repeated) {
    const cause = findHindrance(one);
    if (cause !== undefined) held.set(one, cause);
  }
  for (;;) {
    const moved = repeated.filter((one) => !held.has(one));
    if (moved.length === 0)
      return ok({ moved, held, differing, changed: [], emptied: [], formerSources: [] });
    const ownFiles = [
      { ...file, text: file.text || header },
      ...scenes.flatMap(listOwnFiles).filter(({ path }) => path !== file.path),
    ];
    const rewritten = rewriteFiles(
      { ownFiles, orders: [] },
      moved.flatMap(({ copies }) => copies),
      (drafts) => {
        fillDrafts(drafts, sharing, moved);
      },
    );
    if (!rewritten.ok) return fail([rewritten.error]);
    const edited = applyTexts(
      system,
      rewritten.value.map((one) =>
        one.source.path === file.path ? { ...one, source: file } : one,
      ),
    );
    const count = held.size;
    for (const scene of [...scenes, ...outsiders]) {
      const blame = await findBlame(scene, edited, moved, file);
      if (!blame.ok) return blame;
      for (const [one, cause] of blame.value) held.set(one, cause);
      if (held.size > count) break;
    }
    if (held.size === count)
      return ok({ moved, held, differing, ...describeFiles(scenes, edited.edits) });
  }
}

/** The first draft is that of the shared file. */
function fillDrafts(
  [shared, ...drafts]: readonly Draft[],
  { scenes, file }: Sharing,
  moved: readonly Repeated[],
): void {
  for (const { holder, copies } of moved.toSorted(
    (a, b) => Number(a.holder.kind === 'tag') - Number(b.holder.kind === 'tag'),
  )) {
    const parts = copies.map(({ entry, place }) => readEntryLines(entry, place.vars));
    const comments = new Map(parts.map((part) => [part.comments.join('\n'), part.comments]));
    const path = holder.kind === 'tag' ? ['tags', holder.name, 'defaults'] : ['defaults'];
    shared?.additions.push({
      path,
      lines: [...[...comments.values()].flat(), ...itemAt(parts, 0).lines],
    });
    for (const copy of copies) shared?.received.push(copy);
  }
  const names = new Set([
    ...entriesOf(nodeAt(shared?.root, 'tags')).map(({ key }) => key),
    ...moved.flatMap(({ holder }) => (holder.kind === 'tag' ? holder.name : [])),
  ]);
  const findDraft = (path: string | undefined): Draft | undefined =>
    drafts.find(({ source }) => source.path === path);
  for (const { open, inventory } of scenes) {
    for (const name of names)
      findDraft(inventory.tags.get(name)?.source.path)?.additions.push({
        path: ['tags', name],
        lines: ['amends: true'],
        isFirst: true,
      });
    if (open.sourceFiles.some(({ path }) => path === file.path)) continue;
    const path = relativePath(dirname(open.path), file.path);
    findDraft(open.path)?.additions.push({
      path: ['include'],
      lines: [`- ${isPlainText(path) ? path : JSON.stringify(path)}`],
    });
  }
}

/** The definitions that would change this inventory. It fails for a change that is due to none of them. */
async function findBlame(
  scene: Scene,
  { edits, texts }: ReturnType<typeof applyTexts>,
  moved: readonly Repeated[],
  file: Source,
): Promise<Result<Blame, Failure>> {
  const name = displayName(edits.system, scene.open.path);
  const blame = (all: readonly Repeated[], reason: string): Blame =>
    all.map((one) => [one, { reason, help: 'leave it there' }]);
  const after = await resolveEdited(scene, edits);
  if (!after.ok) {
    const blamed = after.error.flatMap((error) =>
      blame(selectLocated(moved, error, file), `it would cause \`${error.code}\` in \`${name}\``),
    );
    return blamed.length > 0 ? ok(blamed) : fail(after.error.map(reportNewError));
  }
  if (describeGroups(scene.resolved) !== describeGroups(after.value)) {
    const lacking = moved.filter(
      ({ holder }) => holder.kind === 'tag' && !scene.inventory.tags.has(holder.name),
    );
    const message = `the move would change the groups of \`${name}\`, or their order`;
    return lacking.length > 0
      ? ok(blame(lacking, `\`${name}\` would gain its group`))
      : fail([diagnostic('import/cannot-move', nowhere, message)]);
  }
  const openGroups = ['all', ...scene.open.listGroups().map((group) => group.name)];
  const changes = await listChanges(scene, {
    after: after.value,
    texts,
    openGroups,
    moved: new Set(moved.map((one) => one.name)),
  });
  if (!changes.ok) return changes;
  const blamed = changes.value
    .toReversed()
    .flatMap((change) =>
      blame(
        selectCauses(scene, moved, change),
        `it would change on ${change.isListed ? '' : 'a new host of '}\`${change.name}\` in \`${name}\`, where another definition would win`,
      ),
    );
  return blamed.length > 0 || changes.value.length === 0
    ? ok(blamed)
    : fail(reportChanges(changes.value));
}

/** The definitions at or below the places of an error in the shared file. */
function selectLocated(
  moved: readonly Repeated[],
  { span, related }: Diagnostic,
  file: Source,
): readonly Repeated[] {
  return [span, ...related.map((note) => note.span)].flatMap(({ source, start }) => {
    const { root } = source.path === file.path ? parseDocument(source).value : {};
    const keys = (root ? pathAt(root, start) : []).map(({ key }) => key);
    return moved.filter(({ holder, name }) => {
      const path = [...(holder.kind === 'tag' ? ['tags', holder.name] : []), 'defaults', name];
      return keys.length > 0 && path.every((key, index) => key === (keys[index] ?? key));
    });
  });
}

/** The definitions of the host's tags are held back first, since that of `all` may then move. */
function selectCauses(
  { resolved, inventory }: Scene,
  moved: readonly Repeated[],
  { variable, name, isListed }: Change,
): readonly Repeated[] {
  const own = moved.filter((one) => one.name === variable);
  const tags = isListed
    ? resolved.hosts.find(({ host }) => host.name === name)?.tags
    : [indexTagsByGroup(inventory).get(name)];
  const ofTags = own.filter(({ holder }) => holder.kind === 'tag');
  const nearest = ofTags.filter(({ holder }) => tags?.some((tag) => tag?.name === holder.name));
  return (
    [nearest, isListed || name === 'all' ? [] : ofTags].find(({ length }) => length > 0) ?? own
  );
}

function describeGroups(resolved: ResolvedInventory): string {
  const { tags, ansible } = resolved.inventory;
  const groups = buildGroups(resolved).map(({ name, hosts, children }) => [name, hosts, children]);
  return JSON.stringify([groups, ansible.childOrder === 'written' && [...tags.keys()]]);
}
