/**
 * Finds the variables of the inventory that nothing reads, if there is a sign that something should:
 *
 * - The name has the prefix of an installed role's defaults, as `nginx_wokers` has if these start with `nginx_`. Such a
 *   name is usually misspelled, or the role has renamed it. A name that starts with that of a group or of a missing
 *   role does not count.
 * - Something reads a name that is one edit away, such as `db_host` beside `db_hots` (`misspelled-variables.ts`).
 *
 * Reads through `hostvars` or a computed name count as reads. A missing role may read anything, so on its hosts the
 * finding is a hint, unless `unset-reads.ts` finds the name that was meant.
 */
import { isOfMissingRole } from '../../analysis/names/unseen-setters.js';
import { listRoles, readDefaults } from '../../analysis/playbooks/all-files.js';
import { keyOfSpan, type Project, type Role } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { didYouMean, nearest } from '../../base/text/suggest.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { listVariables, type Variable } from './inventory-variables.js';
import { findMisspelled, hideSecret, reportUnread } from './misspelled-variables.js';
import { joinPairs, type UnreadFinding } from './name-pairs.js';
import { unreadTester, missingReaderTester } from './possible-readers.js';
import { openUnsetReads, type UnsetRead } from './unset-reads.js';
import { hintIf } from './shape-findings.js';

/** An installed role, and the names of its default variables. */
interface RoleNames {
  readonly role: Role;
  readonly defaults: readonly string[];
}

/** The roles whose defaults have the same prefix. */
type RolesOfPrefix = readonly [RoleNames, ...RoleNames[]];

/** The fewest defaults of a role that must share a prefix. */
const minPrefixed = 3;

export function findUnreadVariables(
  files: LintedFiles,
  _named: Project,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const { project } = files;
  const variables = listVariables(files, hosts);
  const groupNames = listGroupNames(files, hosts);
  const isUnread = unreadTester(files);
  const { installed } = listRoles(project);
  const rolesByPrefix = groupedBy(
    installed.map((role): RoleNames => ({
      role,
      defaults: readDefaults(project, role).map(({ key }) => key),
    })),
    ({ defaults }) => findPrefix(defaults),
  );
  // Whether a host with the variable may run a role that is not installed.
  const missingRoleMayRead = missingReaderTester(project, hosts);
  // False for a name that belongs to a missing role or to a group, as `web_port` does.
  const mayBelongToRole = (name: string): boolean =>
    name.includes('_') && !isOfMissingRole(project, name) && !startsWithGroup(name, groupNames);
  const findRolesWithPrefix = ({ name }: Variable): RolesOfPrefix | undefined =>
    mayBelongToRole(name) ? rolesByPrefix.get(firstWord(name)) : undefined;
  // A similar name that an installed role reads, and that nothing sets.
  const findMeant = (name: string): UnsetRead | undefined =>
    openUnsetReads(files).findSimilar(name);

  // 1. The variables that have the prefix of the defaults of a role.
  const prefixFindings = variables.flatMap((variable) => {
    const roles = findRolesWithPrefix(variable);
    if (roles === undefined || !isUnread(variable)) return [];
    const meant = findMeant(variable.name);
    const mayBeRead = missingRoleMayRead(variable);
    const finding = meant
      ? reportMeant(variable, meant, mayBeRead)
      : reportPrefixed(variable, roles, mayBeRead);
    // Without an inventory the groups are not known, and the prefix may be the name of one. A missing role is an excuse
    // only if no meant name was found.
    const isHint = hosts === undefined || (mayBeRead && meant === undefined);
    return { ...finding, diagnostic: hintIf(isHint, finding.diagnostic) };
  });

  // 2. The other variables, if a name that is one edit away is read.
  const lacksPrefix = (variable: Variable): boolean => findRolesWithPrefix(variable) === undefined;
  const spellingFindings = findMisspelled(files, hosts, variables, lacksPrefix);
  const reportedPlaces = new Set(
    spellingFindings.map((finding) => keyOfSpan(finding.diagnostic.span)),
  );

  // 3. The variables of a role with too few defaults to show a prefix. The first word of the role's name then serves as
  // its prefix, but a variable is reported only together with the name that was meant.
  const roleWords = new Set(installed.map(({ name }) => firstWord(name)));
  const roleNameFindings = variables.flatMap((variable) => {
    const { name, entry } = variable;
    const word = firstWord(name);
    if (!roleWords.has(word) || rolesByPrefix.has(word) || !mayBelongToRole(name)) return [];
    if (hosts === undefined || reportedPlaces.has(keyOfSpan(entry))) return [];
    const meant = isUnread(variable) && findMeant(name);
    return meant ? reportMeant(variable, meant, missingRoleMayRead(variable)) : [];
  });

  // A finding may have a `pair`: the unread name and the meant one. The findings with the same pair become one.
  return joinPairs(files, [...prefixFindings, ...spellingFindings, ...roleNameFindings]);
}

/** The groups of the inventory and of `group_vars`, as a variable would spell them: `web_eu` for `web-eu`. */
function listGroupNames(
  files: LintedFiles,
  hosts: ProjectInputs['hosts'] | undefined,
): ReadonlySet<string> {
  const groups = [
    ...(hosts?.inventory.listGroups() ?? []).map(({ name }) => name),
    ...files.listLayers().flatMap(({ kind, name }) => (kind === 'group_vars' ? (name ?? []) : [])),
  ];
  return new Set(groups.map((name) => name.replaceAll('-', '_')));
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

/** Whether a name starts with that of a group, as `web_port` does. Projects compute such names from `group_names`. */
function startsWithGroup(name: string, groups: ReadonlySet<string>): boolean {
  return [...name.matchAll(/_|$/g)].some(({ index }) => groups.has(name.slice(0, index)));
}

/**
 * Reports a variable together with the similar name that a role reads. `mayBeRead` is true if a missing role may read
 * the variable.
 */
function reportMeant(
  { name, entry }: Variable,
  meant: UnsetRead,
  mayBeRead: boolean,
): UnreadFinding {
  const message = `nothing reads \`${name}\`, while the role \`${meant.role.name}\` reads \`${meant.name}\`, which nothing sets`;
  return {
    diagnostic: reportUnread(entry, message, meant.name, meant.span),
    pair: { unread: name, meant: meant.name, mayBeRead },
  };
}

/**
 * For roles with the same prefix, maps what follows it in each default (`workers` for `nginx_workers`) to the first
 * role that has this default.
 */
const indexEndings = oncePerObject((roles: RolesOfPrefix): ReadonlyMap<string, Role> => {
  const prefix = `${findPrefix(roles[0].defaults) ?? ''}_`;
  const entries = roles.flatMap(({ role, defaults }) =>
    defaults.flatMap((key) =>
      key.startsWith(prefix) ? [[key.slice(prefix.length), role] as const] : [],
    ),
  );
  // A map keeps the last value of a key, so the entries are reversed to let the first role win.
  return new Map(entries.reverse());
});

/** Reports a variable that has the prefix of `roles`, and suggests the most similar of their defaults. */
function reportPrefixed(
  { name, entry }: Variable,
  roles: RolesOfPrefix,
  mayBeRead: boolean,
): UnreadFinding {
  const prefix = `${firstWord(name)}_`;
  const roleByEnding = indexEndings(roles);
  const ending = nearest(name.slice(prefix.length), roleByEnding);
  const similar = ending && prefix + ending;
  const owner = roleByEnding.get(ending ?? '') ?? roles[0].role;
  const describe = (names: readonly string[]): string =>
    `nothing reads ${someNames(names)}, although ${agreeing(names, 'it is', 'they are')} named like the variables of the role \`${owner.name}\`${mayBeRead ? '; a role that is not installed may' : ''}`;
  const help =
    similar === undefined
      ? "compare with the role's defaults, then rename or remove"
      : didYouMean(similar);
  // Findings with the same key are printed as one, with the message of `describe`.
  const key = [entry.source.path, owner.path, similar, mayBeRead].join('\n');
  const finding = diagnostic('lint/unread-variable', entry, describe([name]), { help });
  const pair = similar === undefined ? undefined : { unread: name, meant: similar, mayBeRead };
  return { diagnostic: hideSecret(finding, entry, similar), fold: { key, name, describe }, pair };
}
