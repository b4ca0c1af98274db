/**
 * Finds variables that are named like those of an installed role, but that nothing in the project
 * reads. Such a name is usually misspelled, or the role has renamed it.
 */
import { listRoles, readDefaults } from '../../../ansible/playbooks/all-files.js';
import { isUsed } from '../../../ansible/analysis/uses.js';
import type { Project, Role } from '../../../ansible/playbooks/model.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../../base/source/source.js';
import { agreeing, someNames } from '../../../base/text/some-names.js';
import { didYouMean, nearest } from '../../../base/text/suggest.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { listVariables, type Variable } from './inventory-variables.js';
import { asHint } from '../seriousness.js';
import { holdsAnchor } from '../removal-edits.js';
import { listLoadedFiles } from '../../../ansible/playbooks/loaded-files.js';

interface RoleNames {
  readonly role: Role;
  readonly defaults: readonly string[];
}

const minPrefixed = 3;
const minRelatedLength = 4;

export function findUnreadVariables(
  files: LintedFiles,
  _named: Project,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const { project } = files.use;
  const variables = listVariables(files, hosts);
  const groups = [
    ...(hosts?.inventory.listGroups() ?? []).map(({ name }) => name),
    ...variables.flatMap(({ layer }) => (layer.kind === 'group_vars' ? (layer.name ?? []) : [])),
  ];
  const { installed, missing } = listRoles(project);
  const wordsOfMissing = missing.flatMap((name) => name.toLowerCase().match(/[a-z\d]+/g) ?? []);
  const byPrefix = groupedBy(
    installed.map((role): RoleNames => ({
      role,
      defaults: readDefaults(project, role).map(({ key }) => key),
    })),
    ({ defaults }) => findPrefix(defaults),
  );
  const groupNames = new Set(groups.map((name) => name.replaceAll('-', '_')));
  // A lookup makes a map of a file, and may use all its keys.
  const lookedUp = once(
    () =>
      new Set(
        listLoadedFiles(project).flatMap(({ how, paths }) => (how === 'lookup' ? paths : [])),
      ),
  );
  const isCopied = ({ entry }: Variable): boolean =>
    holdsAnchor(entry) || lookedUp().has(project.files.system.realPath(entry.source.path));
  const verdicts = new Map<string, boolean>();
  const isUnread = (name: string): boolean =>
    !wordsOfMissing.some((word) => isRelated(word, firstWord(name).toLowerCase())) &&
    !name.startsWith('ansible_') &&
    !startsWithGroup(name, groupNames) &&
    !isUsed(project, name, files.sources);
  return variables.flatMap((variable) => {
    const { name } = variable;
    const roles = name.includes('_') ? byPrefix.get(firstWord(name)) : undefined;
    if (roles === undefined || !memo(verdicts, name, isUnread) || isCopied(variable)) return [];
    const finding = report(variable, roles);
    // Without an inventory, any name may start with that of a group.
    return hosts === undefined ? { ...finding, diagnostic: asHint(finding.diagnostic) } : finding;
  });
}

/** The role `rabbitmqserver` may use the prefix `rabbitmq`, and the role `tomcat` the prefix `tomcat7`. */
function isRelated(word: string, prefix: string): boolean {
  const [short, long] = word.length < prefix.length ? [word, prefix] : [prefix, word];
  return short === long || (short.length >= minRelatedLength && long.startsWith(short));
}

function firstWord(name: string): string {
  return name.split('_', 1)[0] ?? '';
}

/** The word with which at least three, and at least half, of the defaults start. */
function findPrefix(defaults: readonly string[]): string | undefined {
  const minimum = Math.max(minPrefixed, defaults.length / 2);
  return [...groupedBy(defaults, firstWord)].find(
    ([word, names]) => word !== '' && names.length >= minimum,
  )?.[0];
}

/** Projects compute such names from `group_names`. */
function startsWithGroup(name: string, groups: ReadonlySet<string>): boolean {
  return [...name.matchAll(/_|$/g)].some(({ index }) => groups.has(name.slice(0, index)));
}

function report({ name, entry }: Variable, roles: readonly RoleNames[]): Foldable {
  const prefix = `${firstWord(name)}_`;
  const endings = roles
    .flatMap(({ defaults }) => defaults)
    .flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []));
  const ending = nearest(name.slice(prefix.length), endings);
  const similar = ending && prefix + ending;
  const owner = roles.find(({ defaults }) => defaults.includes(similar ?? '')) ?? roles[0];
  const describe = (names: readonly string[]): string =>
    `nothing reads ${someNames(names)}, although ${agreeing(names, 'it is', 'they are')} named like the variables of the role \`${owner?.role.name ?? ''}\``;
  const help =
    similar === undefined
      ? "compare with the role's defaults, then rename or remove"
      : didYouMean(similar);
  const key = [entry.source.path, owner?.role.path, similar].join('\n');
  return {
    diagnostic: diagnostic('lint/unread-variable', spanOf(entry), describe([name]), { help }),
    fold: { key, name, describe },
  };
}
