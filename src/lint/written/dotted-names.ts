/**
 * Finds the variables whose name has a dot, as if it set a key of a map:
 *
 *     shop.port: 8443    # a variable of its own; `{{ shop.port }}` still reads the map `shop`
 *
 * A name is spared if the project may read it as a whole, as in `vars['shop.port']`, and so is a file that
 * `include_vars` loads into a map. Other rules report the typed inventory, and the `vars` of plays and tasks.
 */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { indexNames } from '../../analysis/search/name-index.js';
import { findUses, findWrittenUses, isCertain } from '../../analysis/search/uses.js';
import { findKind } from '../../ansible/files/file-kind.js';
import { listRoles } from '../../analysis/playbooks/all-files.js';
import { listIncludeTasks, listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import { realFileOf, type Project } from '../../analysis/playbooks/model.js';
import { findRoleFiles } from '../../analysis/playbooks/roles.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once, oncePerKey, oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Source, Span } from '../../base/source/source.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts, ProjectInputs } from '../inputs.js';
import { listVariables } from '../plays/inventory-variables.js';
import { isUnusedThirdParty } from '../plays/unused-installed.js';
import { holdsAnchor } from '../removal-edits.js';
import { firstOfEach } from '../../base/data/distinct.js';

const dottedName = /^[A-Za-z_]\w*(?:\.[\w-]+)+$/;

export function findDottedNames(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const { project } = files;
  const filesInMaps = once(() => listLoadedIntoMaps(project));
  const entries = listDottedEntries(files, hosts).filter(
    (entry) =>
      !filesInMaps().has(realFileOf(project, entry)) &&
      // A value with a YAML anchor may be used through an alias.
      !holdsAnchor(entry) &&
      !isUnusedThirdParty(project, entry.source.path),
  );
  const quotedNames = once(() => listQuotedNames(files));
  const inventories = new Set(files.sources.map(({ path }) => path));
  // The entries are grouped by the map that they seem to belong to, which is `shop` for `shop.port`.
  return [...groupedBy(entries, ({ key }) => key.slice(0, key.indexOf('.')))].flatMap(
    ([mapName, entriesOfMap]) => {
      const { definitions } = findDefinitions(project, mapName, files.sources);
      const isMapSetOrRead =
        definitions.length > 0 || findWrittenUses(project, mapName, files.sources).some(isCertain);
      // Without a map of that name, the dots may be meant, as in `db.example.org: …`. A read by a computed name, such
      // as `vars[item]`, is then enough to spare it. `findUses` lists such reads too.
      const mayBeRead = oncePerKey(
        (name) =>
          quotedNames().has(name) ||
          (!isMapSetOrRead && findUses(project, name, files.sources).uses.length > 0),
      );
      return entriesOfMap
        .filter(({ key }) => !mayBeRead(key))
        .map((entry) =>
          report(entry, mapName, definitions.length > 0, inventories.has(entry.source.path)),
        );
    },
  );
}

/** The entries with such a name in inventories, variables files and roles. Lists each place once. */
function listDottedEntries(files: LintedFiles, hosts: LintedHosts | undefined): readonly Entry[] {
  const { project } = files;
  const paths = new Set([
    ...listRoles(project).installed.flatMap((role) =>
      (['defaults', 'vars'] as const).flatMap((part) => findRoleFiles(project.files, role, part)),
    ),
    ...listNamedFiles(project).flatMap((named) => named.paths),
  ]);
  const isTyped = oncePerObject(
    (source: Source) =>
      files.sources.some(({ path }) => path === source.path) && findKind(source) === 'typed',
  );
  const entries = [
    ...listVariables(files, hosts).map(({ entry }) => entry),
    ...[...paths].flatMap((path) => entriesOf(project.files.parseIf(path, mayHaveDottedKey).root)),
  ].filter(({ key, source }) => dottedName.test(key) && !isTyped(source));
  return firstOfEach(
    entries,
    ({ source, start, key }) => `${start} ${key} ${project.files.realPath(source.path)}`,
  );
}

function mayHaveDottedKey(text: string): boolean {
  return /\.[\w-]+["']? *:/.test(text);
}

/** The real paths of the files that `include_vars` loads with a `name`. Their keys are no variables. */
function listLoadedIntoMaps(project: Project): ReadonlySet<string> {
  const tasks = new Set<Span>(
    listDistinctScopes(project)
      .flatMap((scope) => listIncludeTasks(project, scope))
      .filter(({ args }) => nodeAt(args, 'name'))
      .map(({ node }) => node),
  );
  return new Set(
    listNamedFiles(project).flatMap(({ span, paths }) => (tasks.has(span) ? paths : [])),
  );
}

/** The dotted names that stand in quotes as a key or an argument, as in `lookup('vars', 'shop.port')`. */
function listQuotedNames({ project, sources }: LintedFiles): ReadonlySet<string> {
  const readsByName = (text: string): boolean => /vars|extract/.test(text);
  const texts = [
    ...sources,
    ...indexNames(project).paths.flatMap((path) => project.files.readIf(path, readsByName) ?? []),
  ];
  // Matches `['shop.port']` and `, "shop.port")`, also with quotes that YAML has escaped or doubled.
  const quoted = /[[(,] *\\?["']{1,2}(\w+\.[\w.-]+)\\?["']{1,2} *[\]),]/g;
  return new Set(
    texts.flatMap(({ text }) => Array.from(text.matchAll(quoted), ([, name = '']) => name)),
  );
}

/** `map` is the part of the name before the first dot. */
function report(entry: Entry, map: string, isMapSet: boolean, isInInventory: boolean): Foldable {
  const { key: name, source } = entry;
  const describe = (names: readonly string[]): string =>
    `${someNames(names)} ${agreeing(names, 'sets', 'set')} no key of \`${map}\`: Ansible makes a separate variable of a name with a dot${isInInventory ? ', which an inventory may not have from ansible-core 2.23 on' : ''}`;
  const keys = name.split('.');
  const nested = `${keys.join(': {')}: …${'}'.repeat(keys.length - 1)}`;
  const flat = name.replaceAll(/\W/g, '_');
  const help = isMapSet
    ? `set the whole map, as in \`${nested}\` with its other keys, or write \`${flat}\` and read that in the map`
    : `nest it, as in \`${nested}\`, or write \`${flat}\``;
  return {
    diagnostic: diagnostic('lint/dotted-name', entry, describe([name]), { help }),
    fold: {
      key: `${map} ${source.path}`,
      name,
      describe,
    },
  };
}
