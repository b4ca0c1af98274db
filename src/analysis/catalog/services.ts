/**
 * Lists what the services of a typed inventory do on a host, in the same form as the tasks of a play. A service gives
 * the tasks of its task files and roles, and a made-up call of a module for each of its *components*, which are its
 * binaries, configs and processes. A process with the unit `nginx` becomes a call such as:
 *
 *     process: {name: nginx, state: running}
 */
import { oncePerObject } from '../../base/data/memo.js';
import { decisive } from '../../formats/jinja/template-files.js';
import type { Components, Name, Process } from '../../inventory/model/inventory.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { keyOfValue } from '../playbooks/nodes.js';
import { describeEntry } from '../playbooks/role-entries.js';
import { listChain } from '../plays/open-conditions.js';
import { allowsDuplicates } from '../plays/repeated-roles.js';
import { findRefusal } from '../plays/tags.js';
import { unknownFor } from '../templates/convert-value.js';
import { textArgument } from '../host-files/arguments.js';
import { openConfigWriter, placeConfigs } from '../host-files/service-files.js';
import { findFailingFile } from './faults/failing-files.js';
import { madeUpCall } from './make-call.js';
import { listPlay, listRuns, type Catalog } from './catalog.js';
import type { Call, Entry, PlayEntries } from './model.js';
import { toHole, type Argument } from '../host-files/model.js';
import { listUnrendered } from './unknown.js';

type AssignedService = ResolvedHost['services'][number];

/**
 * Gives `write`, which renders the config of a service, and `step`, a made-up place in a run. Components are no tasks,
 * so all their calls stand at that one step.
 */
export const writerOf = oncePerObject(({ plays, interpreter, access, engineOf }: Catalog) =>
  openConfigWriter(plays.inventory, interpreter, access, engineOf),
);

/** The services of all hosts, or of one, in their order. */
export function listAssignedServices(
  { plays: { inventory } }: Catalog,
  only?: string,
): ReadonlyMap<string, readonly AssignedService[]> {
  if (inventory.loaded === undefined || inventory.loaded.inventory.services.size === 0)
    return new Map();
  const { hosts } = inventory.select(
    only === undefined ? everything : { ...everything, hosts: [only] },
  ).value;
  return new Map(hosts.map(({ host, services }) => [host.name, services]));
}

/** The entries of each service of a host, in the form of a play. */
export function listServicePlays(catalog: Catalog, host: string): readonly PlayEntries[] {
  const { flags } = catalog.interpreter;
  if (flags?.limit?.hosts.has(host) === false) return [];
  // Components have no tags. `findRefusal` gives the flag, `--tags` or `--skip-tags`, that skips untagged tasks.
  const skippingFlag = flags && findRefusal(flags, []);
  const runs = listRuns(catalog, host).filter(({ play }) => play.service);
  const dependenciesRun = new Set<string>();
  return (listAssignedServices(catalog, host).get(host) ?? []).map((assigned) => {
    const { service } = assigned;
    const run = runs.find(({ play }) => play.name === service.name);
    const ofTasks = withoutRepeats(
      run ? listPlay(catalog, run, host).entries : [],
      dependenciesRun,
    );
    const components = listComponents(catalog, assigned, host).flatMap((call): readonly Entry[] =>
      skippingFlag
        ? [{ ...call, kind: 'skipped', reason: { kind: skippingFlag } }]
        : [call, ...listUnrendered(call)],
    );
    // Tasks and components come first (0), then handlers (1), and then `post_tasks` (2).
    const rank = ({ step }: Entry): number => {
      if (step?.isHandler === true) return 1;
      // The chain starts with the play, so this is the outermost task or role around the step.
      const top = step && listChain(step)[1];
      // The task that includes the file of `post_tasks` is made up, at the position where the service names that file.
      return top?.task && top.node.start === service.components.postTasks?.span.start ? 2 : 0;
    };
    const entries = [...ofTasks, ...components].sort((left, right) => rank(left) - rank(right));
    return { playbook: '', name: service.name, span: service, start: undefined, entries };
  });
}

/**
 * All services are one play for Ansible, so this drops the tasks of a role dependency that an earlier service has run.
 * `dependenciesRun` has those dependencies, and gets the new ones.
 */
function withoutRepeats(entries: readonly Entry[], dependenciesRun: Set<string>): readonly Entry[] {
  /** Names the role dependency that an entry comes from. Empty for an entry that is never dropped. */
  const keyOf = ({ step }: Entry): string =>
    step?.use?.how === 'dependency' && !step.isHandler && !allowsDuplicates(step, step.use)
      ? describeEntry(step.use)
      : '';
  const kept = entries.filter((entry) => !dependenciesRun.has(keyOf(entry)));
  // A dependency counts as run only if one of its calls is certain, which is one without `conditions`.
  for (const entry of kept)
    if (entry.kind === 'call' && entry.conditions.length === 0 && keyOf(entry) !== '')
      dependenciesRun.add(keyOf(entry));
  return kept;
}

type Fields = Readonly<Record<string, string | undefined>>;

/** The module of a component is its kind: `binary`, `config` or `process`. An absent service removes them in the opposite order. */
export function listComponents(
  catalog: Catalog,
  { service, tagService: { state } }: AssignedService,
  host: string,
): readonly Call[] {
  const { step, write } = writerOf(catalog);
  const { binaries, processes } = service.components;
  const isPresent = state === 'present';
  const toCall = (
    module: string,
    component: Name & Pick<Process, 'special'>,
    fields: Fields,
    more: Partial<Call> = {},
  ): Call =>
    madeUpCall(
      {
        step,
        span: component,
        role: service.name,
        name: textArgument(component.name),
        module,
        tags: [],
      },
      { args: toArguments(fields, component.special), ...more },
    );
  const configs = placeConfigs(service.name, service.components).map((placed) => {
    const { config, path, source, notifies } = placed;
    if (!isPresent || config.absent) return toCall('config', config, { path, state: 'absent' });
    // A config is rendered only if the caller has asked for its file.
    const files = catalog.question.isWanted?.(path, source) === false ? [] : [write(placed, host)];
    const { mode, owner, group, validate, selinux } = config;
    const fields = {
      path,
      mode,
      owner: owner?.value,
      group: group?.value,
      validate: validate?.value,
      selinux,
    };
    const fault = findFailingFile({ files, module: 'config', span: config });
    return toCall('config', config, fields, { files, notifies, fault });
  });
  const callsByKind = [
    binaries.map((binary) =>
      toCall('binary', binary, {
        name: binary.package?.value,
        version: binary.version?.value,
        type: binary.type,
        state,
      }),
    ),
    configs,
    inStartOrder(processes).map((process) =>
      toCall('process', process, describeProcess(process, isPresent)),
    ),
  ];
  return (isPresent ? callsByKind : callsByKind.toReversed()).flat();
}

/**
 * The arguments of a component. `special` has the fields whose values another inventory has yet to export. Each of
 * these becomes a hole, the placeholder for an unknown text, which `diff` compares by the value as it is written.
 */
function toArguments(fields: Fields, special: Process['special']): Call['args'] {
  const args = new Map<string, Argument>();
  for (const [key, text] of Object.entries(fields)) if (text) args.set(key, textArgument(text));
  for (const [key, node] of special ?? []) {
    const hole = toHole(key, unknownFor('upstream', 'it is not known yet'), [
      decisive(key, keyOfValue(node)),
    ]);
    args.set(key, { kind: 'leaf', segments: [hole] });
  }
  return args;
}

function describeProcess(
  { unit, state, enabled, shared, timeout, restartOn, reloadOn }: Process,
  isPresent: boolean,
): Fields {
  const name = unit?.value;
  if (!isPresent)
    return shared ? { name, shared: 'true' } : { name, state: 'stopped', enabled: 'false' };
  const [restarts, reloads] = [restartOn, reloadOn].map((list) =>
    list.map((trigger) => trigger.name).join(),
  );
  return {
    name,
    state,
    enabled: enabled?.toString(),
    shared: shared && 'true',
    timeout: timeout?.value,
    restart_on: restarts,
    reload_on: reloads,
  };
}

/** Puts each process behind those that it names in `after`. */
function inStartOrder(processes: Components['processes']): readonly Process[] {
  const byName = new Map(processes.map((process) => [process.name, process]));
  const visit = (name: string): readonly Process[] => {
    const process = byName.get(name);
    // Each process is visited once, which also ends a cycle.
    byName.delete(name);
    return process
      ? [
          ...process.after.flatMap((predecessor) =>
            visit(predecessor.name.replace(/^process\./, '')),
          ),
          process,
        ]
      : [];
  };
  return processes.flatMap(({ name }) => visit(name));
}
