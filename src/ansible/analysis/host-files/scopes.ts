/** What the templates of a task can read on a host: its variables, those of other hosts, and the groups. */
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { rawOfNode } from '../../../inventory/expr/convert.js';
import { lazyDict, list, stopAt, type Raw } from '../../../inventory/expr/expressions.js';
import { controllerNames } from '../../../base/text/ansible-names.js';
import { anything, decisive } from '../../../inventory/expr/template-files.js';
import { textOf } from '../../playbooks/fields.js';
import { keyOf, nodeOf, knownValue, notSet, type Value } from '../../playbooks/value.js';
import { readMagicOfHost, readOfHost } from '../../plays/hostvars.js';
import { readMagic, listGivenFacts, namesPlayHosts } from '../../plays/magic.js';
import { mayHaveGained } from '../../plays/membership.js';
import { read, readDefault } from '../../plays/read.js';
import { outsideRoles } from '../../plays/sources.js';
import type { Step, Viewpoint } from '../../plays/trace.js';
import { deferred, unknownBecause, unknownFor } from '../../templates/convert-value.js';
import { findRunTimeObstacle } from '../../templates/run-time-names.js';
import type { TemplateScope } from '../../templates/scopes.js';
import type { HostVariables } from '../../templates/template-inventory.js';
import type { Engine } from './engine.js';
import type { Inputs } from './model.js';
import type { Tracer } from './trace-writers.js';
import { createTracer } from './undecided.js';
import { listUnread } from './unread.js';

/** Use them within one computation for one host, since they remember what they have read. */
export interface Scopes extends Tracer {
  /** `locals` beat all variables. */
  readonly open: (viewpoint: Viewpoint, locals?: ReadonlyMap<string, Raw>) => TemplateScope;
  /** The names that a step has read so far, and that nothing sets. */
  readonly unsetAt: (step: Step) => Set<string>;
}

/** `finderOf` gives the files that the lookups of a step read. */
export function createScopes(engine: Engine, finderOf: Context['finderOf']): Scopes {
  const plain = new Map<Step, Map<string, TemplateScope>>();
  const open: Scopes['open'] = (viewpoint, locals) =>
    locals === undefined
      ? memo(
          memo(plain, viewpoint.step, () => new Map()),
          viewpoint.host,
          () => openTask(context, viewpoint, new Map()),
        )
      : openTask(context, viewpoint, locals);
  const unset = new Map<Step, Set<string>>();
  const unsetAt: Scopes['unsetAt'] = (step) => memo(unset, step, () => new Set());
  const context: Context = {
    engine,
    finderOf,
    scopes: { ...createTracer(engine, open), open, unsetAt },
  };
  return context.scopes;
}

interface Context {
  readonly finderOf: (step: Step) => HostVariables['openFinder'];
  readonly engine: Engine;
  readonly scopes: Scopes;
}

function openTask(
  context: Context,
  viewpoint: Viewpoint,
  locals: ReadonlyMap<string, Raw>,
): TemplateScope {
  const { engine, scopes } = context;
  const values = new Map<string, ReturnType<typeof read>>();
  const valueOf = (name: string): ReturnType<typeof read> =>
    memo(values, name, () => read(viewpoint, name));
  const raws = new Map<string, Raw | undefined>();
  const findRaw = (name: string): Raw | undefined => {
    if (name === 'hostvars')
      return memo(hostvarsOf(engine), viewpoint.step, (step) => openHostvars(context, step));
    const magic = findMagic(engine, viewpoint, name, readMagic(viewpoint, name));
    if (magic !== undefined) return magic;
    const value = valueOf(name);
    if (value.kind !== 'known') return scopes.readUndecided(viewpoint, name, value);

    return value.node === undefined ? findDefault(engine, viewpoint, name) : undefined;
  };
  return engine.openScope('', {
    get: (name) => nodeOf(valueOf(name)),
    facts: listGivenFacts(viewpoint.step),
    lacks: (name) => readMagic(viewpoint, name) === notSet,
    openFinder: context.finderOf(viewpoint.step),
    getRaw(name) {
      const raw = locals.has(name) ? locals.get(name) : memo(raws, name, findRaw);
      if (raw !== undefined || nodeOf(valueOf(name)) !== undefined) return raw;
      scopes.unsetAt(viewpoint.step).add(name);
      engine.noteUnset({ kind: 'unset', name, text: '' }, () => listUnread(viewpoint, name, true));
      return undefined;
    },
  });
}

/** The names of hosts, groups and folders are no secrets, and so no inputs. */
function findMagic(
  engine: Engine,
  { step, host }: Viewpoint,
  name: string,
  value: Value | undefined,
): Raw | undefined {
  const { hosts, sharing } = step.run.interpreter;
  const listGroups = (): readonly string[] =>
    name === 'group_names' && engine.isCompared
      ? [sharing.ask((one) => hosts.listGroups(one).join(), host)]
      : [];
  if (name === 'groups') return openGroups(engine, step);
  const node = value && nodeOf(value);
  if (value?.kind === 'known') return node && rawOfNode(node);
  return (
    value &&
    holeOf(engine, 'a play may add the host to groups', [
      decisive(name, name + (value.kind === 'unknown' ? listGroups().join() : keyOf(value))),
    ])
  );
}

function holeOf(engine: Engine, reason: string, inputs: Inputs): Raw {
  return deferred(() => {
    engine.note(inputs);
    return stopAt(unknownFor('run-time', reason));
  });
}

const managed = { type: 'string', env: [], ini: ['defaults.ansible_managed'] } as const;

/** What Ansible gives a name that nothing sets. */
function findDefault(engine: Engine, viewpoint: Viewpoint, name: string): Raw | undefined {
  const { step } = viewpoint;
  const { project } = step.run.interpreter;
  if (name === 'ansible_host')
    return textOf(readDefault(viewpoint, name)) ?? unknownFor('run-time', 'only a run sets it');
  if (name === 'ansible_managed') {
    const text = project.files.all.config().get(managed)?.value ?? 'Ansible managed';
    return /[{%]/.test(text)
      ? holeOf(engine, 'it has the time or place of the run', [decisive(name, text)])
      : text;
  }
  if (!namesPlayHosts(name)) return undefined;
  return holeOf(engine, 'only a run knows the hosts of the play', [
    decisive(name, [name, ...step.run.listHosts()].join()),
  ]);
}

function openGroups(engine: Engine, step: Step): Raw {
  const inventory = step.run.interpreter.hosts.read();
  const isOpen = step.run.state.joins.length > 0;
  return lazyDict(
    (group) => {
      const hosts = inventory.groups.has(group) ? inventory.membersOf(group) : undefined;
      return isOpen && mayHaveGained(step, group)
        ? holeOf(engine, 'a play may add hosts to the group', [
            decisive(`groups.${group}`, [group, hosts].join()),
          ])
        : hosts && list(hosts);
    },
    () => {
      if (!isOpen) return [...inventory.groups.keys()];
      engine.note(
        decisive(
          'groups',
          [...inventory.groups.keys()].map((group) => [group, inventory.membersOf(group)]).join(),
        ),
      );
      return stopAt(unknownFor('run-time', 'a play may add groups'));
    },
  );
}

/** All hosts that run a step see the same in `hostvars`. */
const hostvarsOf = oncePerObject((_engine: Engine) => new Map<Step, Raw>());

function openHostvars(context: Context, step: Step): Raw {
  const { hosts } = step.run.interpreter.hosts.read();
  const mayAdd = step.run.state.joins.some(({ written }) =>
    written.some(({ kind }) => kind === 'host'),
  );
  const byHost = new Map<string, Raw>();
  return lazyDict(
    (host) => {
      if (hosts.has(host)) return memo(byHost, host, () => openOtherHost(context, { step, host }));
      const isAtRunTime = mayAdd || controllerNames.has(host);
      return isAtRunTime ? unknownFor('run-time', 'only a run has this host') : undefined;
    },
    () => [...hosts],
  );
}

/** A host in `hostvars` has the variables of the inventory, and those that tasks have set. */
function openOtherHost({ engine, scopes, finderOf }: Context, viewpoint: Viewpoint): Raw {
  const { step, host } = viewpoint;
  const findRaw = (name: string): Raw | undefined => {
    const magic = findMagic(engine, viewpoint, name, readMagicOfHost(step, host, name));
    if (magic !== undefined) return magic;
    const fact = listGivenFacts(step).get(name);
    const value = fact ? knownValue(fact) : readOfHost({ step }, host, name);
    if (value.kind !== 'known') return scopes.readUndecided(viewpoint, name, value);
    return value.node && engine.convert(value.node, ['hostvars', host, name], scope);
  };
  const raws = new Map<string, Raw | undefined>();
  const getRaw = (name: string): Raw | undefined => {
    const raw = memo(raws, name, findRaw);
    if (raw !== undefined) return raw;
    engine.noteUnset({ kind: 'unset', name, text: host }, () => listUnread(viewpoint, name, false));
    const obstacle = findRunTimeObstacle(name, undefined);
    return obstacle && unknownBecause(obstacle);
  };
  const scope = {
    ...engine.openScope(host, {
      get: () => undefined,
      getRaw,
      openFinder: finderOf(outsideRoles(step)),
    }),
    isTask: false,
  };
  return lazyDict(getRaw, () => {
    engine.note([anything, decisive('', host)]);
    return stopAt(unknownFor('run-time', 'the variables of a host include its facts'));
  });
}
