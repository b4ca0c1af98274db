/**
 * Opens a typed inventory together with the other sources of its environment. Ansible reads those, and
 * gets the typed inventory's groups from us, so that nothing of the project runs. A source that cannot
 * be merged is a warning, because Ansible goes on without it too, unless the request needs all sources.
 * Loads late: most typed inventories are the only source.
 */
import { isAbsolute } from 'node:path';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { byCodePoint } from '../../base/data/order.js';
import { someNames } from '../../base/text/some-names.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { fileStart } from '../ask/log-diagnostics.js';
import type { StandIn } from '../ask/session.js';
import { findSourceFiles } from '../ask/source-files.js';
import { defaultIgnoredNames } from '../environments/source-folders.js';
import { listTypedSources } from '../environments/configured-sources.js';
import { findKind } from '../files/file-kind.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { buildGroups, groupOfAll } from '../../inventory/resolve/groups.js';
import { withFixedOrder } from '../output/group-order.js';
import { emitHost } from '../output/list.js';
import type { OrdinaryRequest } from './ask-ansible.js';
import type { KeptAnswers } from './kept-answers.js';
import { loadOrdinary } from './load-ordinary.js';
import { mergeSources } from './merge-sources.js';
import { findUnreadSources } from './unread-sources.js';
import { jsonObject, nodeToJson } from '../../inventory/model/json.js';
import { findInlineVariables } from '../../inventory/resolve/inline-variables.js';

/** `request` has all sources. Ansible is started only if it can read one of the others. */
export async function loadMixed(
  opened: Outcome<OpenInventory>,
  request: OrdinaryRequest,
  kept: KeptAnswers,
): Promise<Outcome<OpenInventory>> {
  const { value: typed, diagnostics } = opened;
  if (!typed.isSound) return opened;
  const { files } = typed;
  const roles = assignRoles(typed, request.sources);
  const list = (...wanted: readonly Role[]): readonly string[] =>
    [...roles].flatMap(([path, role]) => (wanted.includes(role) ? path : []));
  const others = list('other');
  const unread = findUnreadSources(files.system, others, request);
  const separate = list('other-typed').map((path) =>
    reportUnmerged(typed, [path], { message: 'only one typed inventory is read at a time' }),
  );
  const paths = [...roles.keys()];
  const earlier = new Set(paths.slice(0, [...roles.values()].lastIndexOf('typed')));
  const laterTyped = list('other-typed').filter((path) => !earlier.has(path));
  const notRun = unread
    .filter(({ code }) => code === 'import/needs-running')
    .map((error) => ({ error, isLater: !earlier.has(error.span.source.path) }));
  const alone = (warnings: readonly Diagnostic[]): Outcome<OpenInventory> => ({
    value: { ...withGaps(typed, request, [...separate, ...warnings]), laterTyped, notRun },
    diagnostics,
  });
  if (unread.length === others.length)
    return others.length + separate.length === 0 ? opened : alone(unread.map(asWarning));
  const own = describeTyped(typed.select(everything).value, request.runsSources);
  const standIns = Object.fromEntries<StandIn>([
    ...Object.entries(request.standIns ?? {}),
    ...list('other-typed', 'no-inventory').map((path) => [path, { groups: [] }] as const),
    ...list('typed').map((path) => [path, own] as const),
  ]);
  const playbookDir = typed.readSettings(request.playbookDir).playbookFolder;
  const other = await loadOrdinary(files, { ...request, playbookDir, standIns }, kept);
  if (!other.value.isSound)
    return alone(other.diagnostics.map((error) => reportUnmerged(typed, others, error)));
  const gaps = [...separate, ...other.value.unreadSources.map(asWarning)];
  const merged = mergeSources(typed, other.value, earlier);
  return {
    value: { ...withGaps(merged, request, gaps, other.value.warnings), laterTyped, notRun },
    diagnostics: [...diagnostics, ...other.diagnostics],
  };
}

/** `gaps` are the warnings about the sources that are left out. Any of those may have a host that is not known. */
function withGaps(
  inventory: OpenInventory,
  { needsAllSources = false }: OrdinaryRequest,
  gaps: readonly Diagnostic[],
  others: readonly Diagnostic[] = [],
): OpenInventory {
  const names = someNames([...new Set(gaps.map(({ span }) => span.source.name))]);
  const addDoubt = (error: Diagnostic): Diagnostic =>
    gaps.length > 0 && error.code === 'resolve/unknown-selection'
      ? { ...error, message: `${error.message}, unless it comes from ${names}` }
      : error;
  return {
    ...inventory,
    ...(needsAllSources
      ? { unreadSources: gaps.map(asError), warnings: others }
      : { warnings: [...gaps, ...others] }),
    select(selection) {
      const { value, diagnostics } = inventory.select(selection);
      return {
        value,
        diagnostics: selection.hosts.length === 0 ? diagnostics : diagnostics.map(addDoubt),
      };
    },
  };
}

/** `no-inventory` is for the other files in a folder, such as those that the typed inventory includes. */
type Role = 'typed' | 'other-typed' | 'other' | 'no-inventory';

/** By the path of each file that the sources are or hold, in Ansible's order. */
function assignRoles(
  { files, path: own, sourceFiles }: OpenInventory,
  sources: readonly string[],
): ReadonlyMap<string, Role> {
  const { system } = files;
  const parts = new Set(sourceFiles.map(({ path }) => system.realPath(path)));
  const findRole = (path: string): Role => {
    const [typed] = listTypedSources(system, [path]);
    const target = system.realPath(typed ?? path);
    if (target === system.realPath(own)) return 'typed';
    if (parts.has(target)) return 'no-inventory';
    if (typed !== undefined) return 'other-typed';
    if (sources.includes(path)) return 'other';
    const read = files.read(path);
    const isSource = read.ok && ['static', 'dynamic', 'encrypted'].includes(findKind(read.value));
    return isSource ? 'other' : 'no-inventory';
  };
  const paths = sources.flatMap((source) =>
    isAbsolute(source) && system.kindOf(source) === 'folder'
      ? findSourceFiles(system, [source], defaultIgnoredNames).read
      : source,
  );
  return new Map(paths.map((path) => [path, isAbsolute(path) ? findRole(path) : 'other']));
}

/** Only a plugin such as `constructed` needs the values. */
function describeTyped(resolved: ResolvedInventory, withValues: boolean): StandIn {
  const typedGroups = withFixedOrder(buildGroups(resolved));
  const groups = [...typedGroups, groupOfAll(resolved, typedGroups)]
    .sort((left, right) => byCodePoint(left.name, right.name))
    .map(({ name, hosts, children, priority }) => ({ name, hosts, children, priority }));
  if (!withValues) return { groups };
  const members = resolved.hosts.map(
    (host) => `${JSON.stringify(host.host.name)}: ${emitHost(resolved, host, true)}`,
  );
  const style = { unit: '', redact: false, markTemplates: true };
  const ofGroups = [...findInlineVariables(resolved)].map(([group, values]) => {
    const entries = [...values].map(
      ([name, value]) => [name, nodeToJson(value, style, '')] as const,
    );
    return `${JSON.stringify(group)}: ${jsonObject(entries, style, '')}`;
  });
  return { groups, values: `{${[...ofGroups, ...members].join()}}` };
}

function reportUnmerged(
  { files: { system } }: OpenInventory,
  paths: readonly string[],
  { message, help }: Pick<Diagnostic, 'message'> & Partial<Pick<Diagnostic, 'help'>>,
): Diagnostic {
  const names = someNames(paths.map((path) => fileStart(system, path).source.name));
  return diagnostic(
    'ansible/uncertain-value',
    fileStart(system, paths[0] ?? ''),
    `the hosts and values of ${names} are left out: ${message}`,
    { help },
  );
}

function asWarning(error: Diagnostic): Diagnostic {
  return { ...error, severity: 'warning' };
}

function asError(warning: Diagnostic): Diagnostic {
  return { ...warning, severity: 'error' };
}
