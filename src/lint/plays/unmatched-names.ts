/**
 * Finds the groups and hosts that plays or variables files name, and that the inventory lacks:
 *
 *     hosts: webserver    # the inventory has `webservers`
 *
 * Optional groups are common, so a name in a play needs a second sign of a mistake: a variables file for it, or a
 * *twin*, which is a name in the inventory that is one edit away. If another environment has the unmatched name, or if
 * that name has only two characters, only a twin that nothing uses counts.
 */
import { join } from 'node:path';
import type { VarsUse } from '../../analysis/vars-use/vars-use.js';
import { findUnusedVarsFiles } from '../../analysis/vars-use/unused-vars-files.js';
import { listNamedTargets, type NamedTarget } from '../../analysis/playbooks/named-targets.js';
import { keyOfSpan, type Play } from '../../analysis/playbooks/model.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { someNames } from '../../base/text/some-names.js';
import { didYouMean } from '../../base/text/suggest.js';
import { findTwins } from '../../base/text/twins.js';
import { constructedGroup, safeName } from '../../inventory/model/safe-name.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { findPatternRanges } from './pattern-ranges.js';
import { findTargets } from './targeted-groups.js';
import { oncePerRun } from './caches.js';
import { hintIf } from './shape-findings.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { itemAt } from '../../base/data/arrays.js';

/** `group_vars` stands for a group, and `host_vars` for a host. */
type Kind = VarsFolder['kind'];
/** The names of the groups and of the hosts of the inventory, under the folder that has their variables files. */
type Owners = Readonly<Record<Kind, ReadonlySet<string>>>;

/**
 * Reports the misspelled names, and the files in `group_vars` and `host_vars` that belong to no group or host. Where
 * both are about one name, one finding makes the other needless (`explainedBy`).
 */
export function findUnmatchedNames(files: LintedFiles, hosts: LintedHosts): readonly Foldable[] {
  const { unmatched, use, misspelled } = analyseNames(files, hosts);
  const isTyped = hosts.inventory.format === 'typed';
  const owners = { ...listOwners(hosts), findUnread: hosts.findUnread, isTyped };
  // The `owner` of such a finding is the group or host after which the file is named.
  const unusedFiles = findUnusedVarsFiles(use, files.folders, owners);
  const byOwner = groupedBy(unusedFiles, ({ owner }) => owner);
  const fileFindings = unusedFiles.map(({ owner = '', ...finding }): Foldable => {
    const targets = unmatched.get(owner);
    const misspelling = misspelled.get(owner);
    if (targets === undefined) return { diagnostic: finding };
    // The project names this owner too. The finding points at those places, and the owner's files are printed as one.
    const describe = (names: readonly string[]): string =>
      `${someNames(names)} are for \`${owner}\`, which the inventory lacks`;
    return {
      diagnostic: {
        ...finding,
        ...(misspelling?.help && { help: misspelling.help }),
        related: relateTargets(targets),
      },
      explainedBy:
        misspelling?.severity === 'warning' && finding.severity === 'hint' ? [misspelling] : [],
      fold: { key: owner, name: finding.span.source.name, describe },
    };
  });
  // In `node[05:12]`, the mistake is the range, and not the name before it.
  const ranges = groupedBy(
    findPatternRanges(files, hosts).map((range) => range.diagnostic),
    ({ span }) => keyOfSpan(span),
  );
  const nameFindings = [...misspelled].map(([name, finding]) => ({
    diagnostic: finding,
    explainedBy: [...(byOwner.get(name) ?? []), ...(ranges.get(keyOfSpan(finding.span)) ?? [])],
  }));
  return [...nameFindings, ...fileFindings];
}

const listOwners = oncePerObject(({ inventory }: LintedHosts): Owners => ({
  group_vars: new Set(['all', ...inventory.listGroups().map(({ name }) => name)]),
  host_vars: new Set(inventory.listHosts()),
}));

/** The names that the inventory lacks, and the findings for those that have a twin. Several rules share them. */
const analyseNames = oncePerRun((files: LintedFiles, hosts: LintedHosts) => {
  const unmatched = listUnmatched(files, hosts);
  // `VarsUse` looks for reasons why a variables file may be needed. Two of its searches are narrowed here.
  const use: VarsUse = {
    ...files.use,
    // A play that names an unmatched group is no reason, since it may have the mistake. A tool such as Vagrant is.
    findExpectation: (name) =>
      unmatched.has(name) ? files.use.findProvisioner(name) : files.use.findExpectation(name),
    // A task that computes names counts only if it can run before the plays that have the name.
    findCreator: (kind, name) => files.use.findCreator(kind, name, listPlays(unmatched.get(name))),
  };
  return { unmatched, use, misspelled: findMisspelled({ ...files, use }, hosts, unmatched) };
});

/** Whether this rule warns of a name, so that no other needs to. */
export function isReportedAsSlip(files: LintedFiles, hosts: LintedHosts, name: string): boolean {
  return analyseNames(files, hosts).misspelled.get(name)?.severity === 'warning';
}

/** Whether the inventory lacks a group, and no task, unread source or other inventory may provide it. */
export function isMissingEverywhere(
  files: LintedFiles,
  hosts: LintedHosts,
  group: string,
): boolean {
  if (isGroup(hosts, group)) return false;
  const { byUnreadSource, byOtherProvider } = findSupply(files.use, hosts, group, ['group_vars']);
  return byUnreadSource === undefined && byOtherProvider === undefined;
}

function isGroup(hosts: LintedHosts, name: string): boolean {
  return name === 'ungrouped' || listOwners(hosts).group_vars.has(name);
}

/** The plays whose `hosts` have a name. Undefined if another place, such as `groups.web`, has the name too. */
function listPlays(targets: readonly NamedTarget[] | undefined): readonly Play[] | undefined {
  const plays = targets?.flatMap(({ play }) => play ?? []);
  return plays?.length === targets?.length ? plays : undefined;
}

/** The places that name each group or host which the inventory lacks. */
function listUnmatched(
  { use, sources, listLayers }: LintedFiles,
  hosts: LintedHosts,
): ReadonlyMap<string, readonly [NamedTarget, ...NamedTarget[]]> {
  const owners = listOwners(hosts);
  const inventoryFiles = new Set([...sources, ...listLayers().map(({ vars }) => vars.source)]);
  // Any name that is no group is unmatched, except the name of a host, or `localhost`, in the pattern of a play.
  const targets = listNamedTargets(
    use.project,
    [...inventoryFiles],
    (name) => !isGroup(hosts, name),
  ).filter(
    ({ name, how }) =>
      how !== 'pattern' || !(owners.host_vars.has(name) || controllerNames.has(name)),
  );
  return groupedBy(targets, ({ name }) => name);
}

/** Shorter names, such as `lb` and `db`, are twins by chance. */
const minLength = 3;

/** One finding for each name that has a twin. */
function findMisspelled(
  files: LintedFiles,
  hosts: LintedHosts,
  unmatched: ReturnType<typeof listUnmatched>,
): ReadonlyMap<string, Diagnostic> {
  const owners = listOwners(hosts);
  const twins = findTwins(unmatched.keys(), [...owners.group_vars, ...owners.host_vars]);
  const isInUse = createInUseTest(files, hosts);
  const findings = new Map<string, Diagnostic>();
  for (const [name, targets] of unmatched) {
    const kinds = listKinds(targets);
    // Ansible and `constructed` replace characters such as `-` in the name of a group.
    const respellings = [safeName(name), constructedGroup(name)];
    // A twin in the same pattern (`isBeside`), as in `web:webs`, shows that both names are meant.
    const candidates = [...respellings, ...(twins.get(name) ?? [])].filter(
      (twin) =>
        twin !== 'all' &&
        kinds.some((kind) => owners[kind].has(twin)) &&
        !targets.some(({ isBeside }) => isBeside(twin)),
    );
    if (candidates.length === 0) continue;
    const supply = findSupply(files.use, hosts, name, kinds);
    // A twin that nothing uses is the strongest sign of a mistake: `hosts: webserver`, if nothing names `webservers`.
    const unusedTwin = candidates.find((twin) => !isInUse(twin));
    if (supply.isCreated) continue;
    const mayBeIntended = supply.isElsewhere || name.length < minLength;
    if (mayBeIntended && unusedTwin === undefined) continue;
    const twin = unusedTwin ?? itemAt(candidates, 0);
    // Whatever may provide the name lowers the finding to a hint. Against an unused twin, only an unread source does.
    const possibleSupply =
      supply.byUnreadSource ?? (unusedTwin === undefined ? supply.byOtherProvider : undefined);
    // In a typed inventory, the play may have used the name of a tag, whose group is spelled differently.
    const isNameOfTag = hosts.inventory.loaded?.inventory.tags.has(name) === true;
    const help = isNameOfTag
      ? `the tag \`${name}\` becomes the group \`${twin}\``
      : didYouMean(twin);
    findings.set(name, report(targets, help, possibleSupply));
  }
  return findings;
}

/** A pattern in `hosts` may mean a group or a host. Any other place means a group. */
function listKinds(targets: readonly NamedTarget[]): readonly Kind[] {
  return targets.some(({ how }) => how === 'pattern')
    ? ['group_vars', 'host_vars']
    : ['group_vars'];
}

/** Where a name may come from, other than from the inventory. */
interface Supply {
  /** True if a task such as `group_by` or `add_host` certainly creates it. */
  readonly isCreated: boolean;
  /** True if another environment has it. */
  readonly isElsewhere: boolean;
  /** Says which unread source of this inventory may provide it, in words that follow "unless". */
  readonly byUnreadSource: string | undefined;
  /** Says the same of a task, another environment or another tool. */
  readonly byOtherProvider: string | undefined;
}

function findSupply(
  use: VarsUse,
  hosts: LintedHosts,
  name: string,
  kinds: readonly Kind[],
): Supply {
  const folder = use.project.plays[0]?.folder.path ?? use.project.root;
  const creators = kinds.flatMap((kind) => use.findCreator(kind, name) ?? []);
  const inOtherInventories = kinds.flatMap(
    (kind) => use.findInOthers(join(folder, kind), name) ?? [],
  );
  const [unread] = kinds.flatMap((kind) => hosts.findUnread(kind, name) ?? []);
  return {
    isCreated: creators.some(({ isCertain }) => isCertain),
    isElsewhere: inOtherInventories.some(({ isCertain }) => isCertain),
    byUnreadSource: unread && `${unread} provides it`,
    byOtherProvider: (creators[0] ?? inOtherInventories[0] ?? use.findProvisioner(name))?.reason,
  };
}

/**
 * Returns a function that says whether anything uses a group or host of the inventory. A host is used through its
 * groups, and so is a group with a parent.
 */
function createInUseTest(
  { use, folders }: LintedFiles,
  hosts: LintedHosts,
): (name: string) => boolean {
  const findTarget = findTargets(use);
  const groups = hosts.inventory.listGroups().filter(({ name }) => name !== 'all');
  const children = new Set(groups.flatMap((group) => group.children));
  return (name) =>
    listOwners(hosts).host_vars.has(name) ||
    children.has(name) ||
    folders.some((folder) => folder.findEntry(name) !== undefined) ||
    findTarget(name) !== undefined;
}

const consequences: Readonly<Record<NamedTarget['how'], string>> = {
  pattern: 'this part of the pattern matches no host',
  groups: '`groups` has no such key',
  group_names: 'no host has it in `group_names`',
};

const maxRelated = 3;

/** Points at the places that name a group or host, except the first `skipped` ones. */
function relateTargets(targets: readonly NamedTarget[], skipped = 0): Diagnostic['related'] {
  // A play that is imported twice has its pattern twice.
  return firstOfEach(targets, ({ span }) => keyOfSpan(span))
    .slice(skipped, skipped + maxRelated)
    .map(({ span, name }) => ({ span, message: `\`${name}\` is expected here` }));
}

/** `possibleSupply` says what may provide the name after all, and makes the finding a hint. */
function report(
  targets: readonly [NamedTarget, ...NamedTarget[]],
  help: string,
  possibleSupply: string | undefined,
): Diagnostic {
  const [{ name, how, span }] = targets;
  const fact = `there is no ${how === 'pattern' ? 'group or host' : 'group'} \`${name}\``;
  const message = possibleSupply
    ? `${fact}, unless ${possibleSupply}`
    : `${fact}, so ${consequences[how]}`;
  const finding = diagnostic('lint/unmatched-name', span, message, {
    help,
    related: relateTargets(targets, 1),
  });
  return hintIf(possibleSupply !== undefined, finding);
}
