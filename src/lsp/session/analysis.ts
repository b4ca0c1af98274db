/**
 * Analyses an inventory while it is being edited, producing the diagnostics of `validate` and a
 * tree for every file. A file that does not currently parse gets a sketch instead, so that its
 * names and locations remain available.
 */
import { combineTags } from '../../inventory/model/combine-definitions.js';
import { dirname, join } from 'node:path';
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import { noteLinkedPaths } from '../../inventory/load/linked-paths.js';
import { loadWorkspace, type Workspace } from '../../inventory/load/load.js';
import type { Member } from '../../inventory/load/named-files.js';
import { buildDefinitions } from '../../inventory/model/build.js';
import type { FileDefinitions } from '../../inventory/model/inventory.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import { resolvePath, validateSteps, type Resolution } from '../../inventory/pipeline.js';
import type { Declarations } from '../../inventory/check/types.js';
import { everything } from '../../inventory/resolve/select.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import { sketchOf } from '../../formats/yaml/read/sketch.js';
import { overlay, type System } from '../../base/platform/system.js';
import { inventoryNames } from '../../base/text/inventory-names.js';
import { memo } from '../../base/data/memo.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import type { Steps } from '../../base/data/steps.js';
import { markSecrets } from '../../inventory/types/sensitive-fields.js';
import { unknownType } from '../../inventory/types/type.js';
import type { OwnExport } from '../../inventory/upstream/own-exports.js';
import { mentionsIn, type Mention } from '../navigate/mentions.js';
import { findTermMentions } from '../navigate/term-mentions.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { findNearestConfig } from '../../ansible/environments/configured-sources.js';
import { readPlaySettings } from '../../ansible/vars-files/play-settings.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { openTyped } from '../../ansible/layers/open-inventory.js';
import { openFiles } from '../../ansible/files/files.js';

/** One file of an inventory. */
export type Draft = Member;

/** An index of an inventory's files and the names in them. */
export interface InventoryIndex {
  /** The entry file. */
  readonly path: string;
  /** The entry file first. */
  readonly drafts: readonly Draft[];
  /** The definitions of each inventory and included file. */
  readonly definitions: readonly FileDefinitions[];
  /** The entry file of each upstream, by name. */
  readonly upstreams: ReadonlyMap<string, string>;
  /** All paths that the result depends on. */
  readonly dependencies: ReadonlySet<string>;
  /** Every name in every file, collected on demand. */
  mentions(): readonly Mention[];
}

export interface Analysis extends InventoryIndex {
  /** The findings of `validate`. */
  readonly resolution: Resolution;
  /**
   * Returns `resolution` if every file parses. Otherwise resolves again on demand, using sketches
   * for the broken files.
   */
  bestResolution(): Resolution;
  /** The hosts of `bestResolution` with their `group_vars` and `host_vars`, which are read on demand. */
  hostsInPlay(): ResolvedInventory;
  /** The declarations, or the last valid ones if a file does not parse. */
  readonly declarations: Declarations | undefined;
  readonly exports: readonly OwnExport[];
}

/** The inventory at `path`, and how it is read. */
export interface AnalysisInput {
  readonly system: System;
  readonly path: string;
  /** The paths accessed through `system`. The set grows during the analysis. */
  readonly dependencies: ReadonlySet<string>;
  readonly parse: ParseText;
}

/** Analyses an inventory. `before` is its previous analysis. */
export function* analyse(input: AnalysisInput, before?: Analysis): Steps<Analysis> {
  const { system, path, parse } = input;
  const store = createFileStore(system, parse);
  const resolution = yield* validateSteps(system, path, everything, { store });
  yield;
  const names = indexInventory(input, resolution.loaded.workspace);
  const { declarations, exports } = resolution.loaded;
  if (!names.drafts.some((draft) => draft.isBroken))
    return withHostsInPlay(input, {
      ...names,
      resolution,
      bestResolution: () => resolution,
      declarations,
      exports,
    });
  let sketched: Resolution | undefined;
  const bestResolution = (): Resolution =>
    (sketched ??= resolvePath(system, path, everything, { store: withSketches(store) }));
  // A file that has never parsed has no previous analysis to fall back on.
  const past = before ?? bestResolution().loaded;
  return withHostsInPlay(input, {
    ...names,
    resolution,
    bestResolution,
    declarations: declarations ?? past.declarations,
    exports: exportsWithFallback(names, exports, past.exports),
  });
}

/** An editor has no working directory, so plays are assumed to run beside the nearest `ansible.cfg`. */
function withHostsInPlay(
  { system, path }: AnalysisInput,
  analysis: Omit<Analysis, 'hostsInPlay'>,
): Analysis {
  let inPlay: ResolvedInventory | undefined;
  const view = (): ResolvedInventory => {
    const cwd = dirname(findNearestConfig(system, path) ?? path);
    const settings = readPlaySettings(overlay(system, { cwd }), [path]);
    const { loaded, resolved } = analysis.bestResolution();
    return viewAsPlay(openTyped(openFiles(system), loaded, { whole: resolved, settings }), resolved)
      .value;
  };
  return { ...analysis, hostsInPlay: () => (inPlay ??= view()) };
}

/** Wraps `store` so that a file that does not parse yields a sketch and no diagnostics. */
function withSketches(store: FileStore): FileStore {
  const files = new Map<string, ReturnType<FileStore['open']>>();
  const open: FileStore['open'] = (path) => {
    const file = store.open(path);
    if (file.value === undefined || file.value.root?.kind === 'map') return file;
    const { source } = file.value;
    const root = sketchOf(source);
    noteLinkedPaths(store.system, root);
    return { value: { source, root, usesMarkers: /![a-z]/.test(source.text) }, diagnostics: [] };
  };
  return { ...store, open: (path) => memo(files, path, open) };
}

/** Returns all exports. Any that cannot be read keep their type from the previous analysis. */
function exportsWithFallback(
  { definitions }: InventoryIndex,
  exports: readonly OwnExport[],
  before: readonly OwnExport[],
): readonly OwnExport[] {
  if (exports.length > 0) return exports;
  const byName = new Map(before.map((exported) => [exported.name, exported]));
  return definitions
    .flatMap((file) => file.exports)
    .map(({ name, sensitive, value, source, start, end }) => {
      const previous = byName.get(name);
      return {
        name,
        type: previous?.type ?? unknownType,
        typeSpan: previous?.typeSpan,
        value: value && markSecrets(value, { type: previous?.type ?? unknownType, sensitive }),
        sensitive,
        source,
        start,
        end,
      };
    });
}

/** Indexes an inventory's names, which is much faster than a full analysis. */
export function indexInventory(
  { system, path, dependencies, parse }: AnalysisInput,
  workspace: Workspace = loadWorkspace(system, path, { parse }).value,
): InventoryIndex {
  const drafts = workspace.members(sketchOf);
  const loaded = new Map(workspace.files.map((file) => [file.path, file]));
  const definitions = drafts
    .filter((draft) => draft.kind !== 'service_file')
    .map(
      (draft) => loaded.get(draft.source.path) ?? buildDefinitions(draft.source.path, draft.root),
    );
  const upstreams = upstreamsOf(system, definitions);
  const listMentions = (): readonly Mention[] => {
    const hasUpstreams = definitions.some((file) => file.upstreams.length > 0);
    const tags = new Set(definitions.flatMap((file) => file.tags.map(({ name }) => name)));
    return drafts.flatMap(({ root, kind }) =>
      [
        ...mentionsIn(root, { kind, inventory: path, upstreams, hasUpstreams }),
        ...findTermMentions(root, path, tags),
      ].sort((left, right) => left.span.start - right.span.start),
    );
  };
  let mentions: readonly Mention[] | undefined;
  return {
    path,
    drafts,
    definitions,
    upstreams,
    dependencies,
    mentions: () =>
      (mentions ??= withGroups(withRepeatedTags(listMentions(), definitions), definitions)),
  };
}

/** An entry that amends a tag of another file, or only lists hosts for it, refers to that tag. */
function withRepeatedTags(
  mentions: readonly Mention[],
  definitions: readonly FileDefinitions[],
): readonly Mention[] {
  if (
    !definitions.some((file) =>
      file.tags.some((tag) => tag.amendment !== undefined || tag.hasOnlyHosts),
    )
  )
    return mentions;
  const tags = combineTags(definitions);
  return mentions.map((mention) => {
    const { kind, name, span, isDefinition } = mention;
    const isRepeated =
      kind === 'tag' && isDefinition && tags.get(name)?.source.path !== span.source.path;
    return isRepeated ? { ...mention, isDefinition: false, value: undefined } : mention;
  });
}

/** Resolves each mention of a group to the group's tag. Drops mentions of groups without a tag. */
function withGroups(
  mentions: readonly Mention[],
  definitions: readonly FileDefinitions[],
): readonly Mention[] {
  if (!mentions.some((mention) => mention.compared === 'group')) return mentions;
  const groupNames = definitions[0]?.ansible.groupNames ?? 'both';
  const tags = new Map(
    definitions.flatMap((file) =>
      file.tags.flatMap(({ name }) => [
        [tagGroup(name, { groupNames }), name] as const,
        ...(groupNames === 'both' ? [[name, name] as const] : []),
      ]),
    ),
  );
  return mentions.flatMap((mention) => {
    const name = mention.compared === 'group' ? tags.get(mention.name) : mention.name;
    return name === undefined
      ? []
      : [
          mention.compared === 'group' &&
          (groupNames === 'verbatim' || mention.name !== tagGroup(name, { groupNames }))
            ? { ...mention, name, compared: 'name' }
            : { ...mention, name },
        ];
  });
}

function upstreamsOf(
  system: System,
  files: readonly FileDefinitions[],
): ReadonlyMap<string, string> {
  const pathsByName = new Map<string, string>();
  for (const { name, directory } of files.flatMap((file) => file.upstreams)) {
    const folder = directory && resolveDeclared(directory);
    const path =
      folder &&
      inventoryNames
        .map((name) => join(folder, name))
        .find((file) => system.kindOf(file) === 'file');
    if (path !== undefined && !pathsByName.has(name)) pathsByName.set(name, path);
  }
  return pathsByName;
}
