/** Warns about the values that a full import changes for plays because of their folder, or of a group that they fill. */
import { dirname, join } from 'node:path';
import type { Analysis } from '../../analysis/analysis.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { resolveSources } from '../../ansible/environments/source-format.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { openVarsFolders, type VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { startOf, type Span } from '../../base/source/source.js';
import { fileWord } from '../../base/text/shell-word.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { hasOtherGroups, hasRivalFiles, hasRivalGroups } from './may-differ.js';
import type { PlayFolder } from './play-folders.js';
import { listJoinable, openComparison, type ValueChange } from './play-values.js';
import type { Sources, SourcesRequest } from './read-sources.js';

interface Migration {
  /** The project as it is before the import. */
  readonly analysis: Analysis;
  readonly request: SourcesRequest;
  readonly sources: Sources;
  /** The new inventory, at the place where it will be. */
  readonly result: OpenInventory;
  readonly folders: readonly PlayFolder[];
  /** The groups without hosts, about which `findLostOverrides` warns whether or not a play fills them. */
  readonly reportedGroups: ReadonlySet<string>;
}

type Change = ValueChange & { readonly folder: string };

export async function findFolderCaveats(migration: Migration): Promise<readonly Diagnostic[]> {
  const { analysis, sources, result, reportedGroups } = migration;
  const { system } = analysis.files;
  const folders = migration.folders.filter(
    (folder) =>
      mayDiffer(migration, folder) &&
      (listUnsharedVars(migration, folder).length > 0 || listJoinable(folder, result).length > 0),
  );
  if (folders.length === 0) return [];
  const before = await openSources(migration);
  if (before === undefined) return reportUncompared(migration, folders);
  const compare = openComparison(before, result, sources.playbookFolder);
  const compared = folders.map((folder) => ({ folder: folder.path, ...compare(folder) }));
  const changes = compared
    .flatMap(({ folder, changes: own }) => own.map((change): Change => ({ ...change, folder })))
    .filter(({ group }) => group === undefined || !reportedGroups.has(group));
  const unread = new Map(
    compared.flatMap(({ unread: own }) => own.map((span) => [span.source.path, span] as const)),
  );
  const causes = groupedBy(changes, ({ span, group = '' }) => `${span.source.path}\n${group}`);
  return [
    ...[...causes.values()].map((cause) => reportChanges(system, cause, sources.playbookFolder)),
    ...[...unread.values()].map((span) => reportUnknown(span, 'it cannot be read')),
  ];
}

/** In a JSON document, the values of groups may already stand on the hosts. */
function mayDiffer(migration: Migration, folder: PlayFolder): boolean {
  const { analysis, request, sources, result } = migration;
  const { files } = analysis;
  if (request.json !== undefined || hasRivalGroups(sources.inventory)) return true;
  const isImported = sources.varsParents.some((own) => files.system.realPath(own) === folder.path);
  const own = isImported ? [] : [folder.path];
  const { extensions } = result.readSettings(undefined);
  const open = (parents: readonly string[]): readonly VarsFolder[] =>
    openVarsFolders(files.system, parents, extensions).filter(({ kind }) => kind === 'group_vars');
  return (
    listUnsharedVars(migration, folder).some(({ path }) => !own.includes(dirname(path))) ||
    open(sources.varsParents).some((vars) => hasOtherGroups(vars, sources.inventory)) ||
    open(own).some((vars) => hasRivalFiles(files, vars, sources.inventory))
  );
}

/** Undefined if that would run a source a second time, or ask for a password again. */
async function openSources({ analysis, request }: Migration): Promise<OpenInventory | undefined> {
  if (request.json !== undefined) return undefined;
  const { value } = await analysis.openOrdinary({
    sources: resolveSources(analysis.files.system, request.sources),
    playbookDir: request.playbookDir,
    vault: [],
    runsSources: false,
  });
  return value.isSound && value.unreadSources.length === 0 ? value : undefined;
}

/** The variables folders that the plays read but the import did not, or the other way round. */
function listUnsharedVars(
  { analysis, sources, result }: Migration,
  { path }: PlayFolder,
): readonly VarsFolder[] {
  const { system } = analysis.files;
  const toReal = (folder: string): string => system.realPath(folder);
  const shared = new Set(sources.sourceFolders.map(toReal));
  const imported = toReal(sources.playbookFolder);
  const parents = [
    ...(path === imported ? [] : [path, imported]),
    ...[toReal(dirname(result.path))].filter((own) => own !== imported),
  ].filter((parent) => !shared.has(parent));
  return openVarsFolders(system, parents, result.readSettings(undefined).extensions).filter(
    (folder) =>
      folder.kind === 'group_vars'
        ? folder.entries.some((entry) => sources.inventory.groups.has(folder.findOwner(entry)))
        : dirname(folder.path) !== path && folder.entries.length > 0,
  );
}

function reportUncompared(migration: Migration, folders: readonly PlayFolder[]): Diagnostic[] {
  const { analysis, sources, result, reportedGroups } = migration;
  const { system } = analysis.files;
  const reason = 'the sources are dynamic or encrypted';
  const paths = folders.flatMap((folder) =>
    listUnsharedVars(migration, folder).map(({ path }) => path),
  );
  const hasValues = (group: string): boolean =>
    !sources.inventory.groups.has(group) || (sources.inventory.groupVars.get(group)?.size ?? 0) > 0;
  const groups = folders
    .flatMap((folder) => listJoinable(folder, result))
    .filter((name) => !reportedGroups.has(name) && hasValues(name));
  const message = `a listed host that a play puts into ${someNames(groups)} keeps its own values, which the group may have overridden`;
  return [
    ...[...new Set(paths)].map((path) => reportUnknown(fileStart(system, path), reason)),
    ...(groups.length === 0
      ? []
      : [diagnostic('import/play-differs', sources.span, message, { help: joinedHelp })]),
  ];
}

export const joinedHelp = 'give the tag to these hosts, or use `set_fact`';

function reportUnknown({ source }: Span, reason: string): Diagnostic {
  return diagnostic(
    'import/play-differs',
    startOf({ ...source, text: '' }),
    `\`${source.name}\` applies to other plays or in another order after the import, and its values were not compared, because ${reason}`,
    { help: 'import with the `--playbook-dir` of your plays, and check the values that this sets' },
  );
}

/** The changes have the same file and group. No message shows a value, nor a line that has one. */
function reportChanges(
  system: System,
  changes: readonly [Change, ...Change[]],
  importedFolder: string,
): Diagnostic {
  const [{ span, group, folder }] = changes;
  const show = (path: string): string =>
    path === system.realPath(system.cwd) ? '.' : displayName(system, path);
  const names = changes.map(({ name }) => name);
  const hosts = someNames(changes.map(({ host }) => host));
  const report = (message: string, help: string): Diagnostic =>
    diagnostic('import/play-differs', startOf({ ...span.source, text: '' }), message, { help });
  const values = `${agreeing(names, 'value', 'values')} of ${someNames(names)}`;
  if (group !== undefined)
    return report(
      `if a play puts ${hosts} into \`${group}\`, the group's ${values} will no longer override the inventory`,
      joinedHelp,
    );
  const again = `import again with \`--playbook-dir ${fileWord(show(folder))}\``;
  const isIn = (parent: string): boolean =>
    isWithin(system.realPath(join(parent, 'group_vars')), system.realPath(span.source.path));
  if (isIn(folder) && !isIn(importedFolder))
    return report(
      `\`${span.source.name}\` is beside playbooks but was not imported, so its ${values} will no longer override the inventory on ${hosts}`,
      again,
    );
  return report(
    `the plays in ${someNames(changes.map((change) => show(change.folder)))} get ${agreeing(names, 'another', 'other')} ${values} on ${hosts}, because they read other variables files than the import`,
    `${again}, and write the result beside the sources`,
  );
}
