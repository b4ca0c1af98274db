/** What the templates of a task can read on a host: its variables, those of other hosts, and the groups. */
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Node } from '../../../formats/yaml/node.js';
import { lazyDict, list, stopAt, type Raw } from '../../../inventory/expr/expressions.js';
import { controllerNames } from '../../../base/text/ansible-names.js';
import { itemsOf, stringsIn, textOf } from '../../playbooks/fields.js';
import { keyOf, nodeOf } from '../../playbooks/value.js';
import { askView, readMagic } from '../../plays/magic.js';
import { mayHaveGained } from '../../plays/membership.js';
import { read } from '../../plays/read.js';
import type { Step, Viewpoint, Write } from '../../plays/trace.js';
import { isOutOfStep } from '../../plays/writes.js';
import { deferred } from '../../templates/convert-value.js';
import { findRunTimeObstacle } from '../../templates/run-time-names.js';
import type { TemplateScope } from '../../templates/scopes.js';
import { findExtraValue } from '../../vars-files/extra-vars.js';
import type { Engine } from './engine.js';
import { decisive, unknownFor, type Inputs } from './model.js';
import { createTracer, listWrites, type Tracer } from './undecided.js';
import { listUnread } from './unread.js';

/** Use them within one computation for one host, since they remember what they have read. */
export interface Scopes extends Tracer {
  /** `locals` beat all variables. */
  readonly open: (viewpoint: Viewpoint, locals?: ReadonlyMap<string, Raw>) => TemplateScope;
}

export function createScopes(engine: Engine): Scopes {
  const plain = new Map<Step, Map<string, TemplateScope>>();
  const open: Scopes['open'] = (viewpoint, locals) =>
    locals === undefined
      ? memo(
          memo(plain, viewpoint.step, () => new Map()),
          viewpoint.host,
          () => openTask(context, viewpoint, new Map()),
        )
      : openTask(context, viewpoint, locals);
  const context: Context = { engine, scopes: { ...createTracer(engine, open), open } };
  return context.scopes;
}

interface Context {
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
    if (name === 'hostvars') return openHostvars(context, viewpoint.step);
    const magic = findMagic(engine, viewpoint, name);
    if (magic !== undefined) return magic;
    const value = valueOf(name);
    if (value.kind !== 'known') return scopes.readUndecided(viewpoint, name, value);
    return value.node === undefined ? findDefault(engine, viewpoint, name) : undefined;
  };
  return engine.openScope('', {
    get: (name) => nodeOf(valueOf(name)),
    getRaw(name) {
      const raw = locals.has(name) ? locals.get(name) : memo(raws, name, findRaw);
      if (raw === undefined && nodeOf(valueOf(name)) === undefined)
        engine.noteUnset({ kind: 'unset', name, text: '' }, () =>
          listUnread(viewpoint, name, true),
        );
      return raw;
    },
  });
}

/** The names of hosts, groups and folders are no secrets, and so no inputs. */
function findMagic(engine: Engine, viewpoint: Viewpoint, name: string): Raw | undefined {
  if (name === 'groups') return openGroups(engine, viewpoint.step);
  const value = readMagic(viewpoint, name);
  const node = value && nodeOf(value);
  if (node !== undefined)
    return node.kind === 'list' ? list(stringsIn(itemsOf(node))) : textOf(node);
  return (
    value && holeOf(engine, 'a play may add the host to groups', [decisive(name, keyOf(value))])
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
  const { step, host } = viewpoint;
  const { sharing, project } = step.run.interpreter;
  if (name === 'ansible_host' && nodeOf(read(viewpoint, 'ansible_ssh_host')) === undefined)
    return sharing.ask(String, host);
  if (name === 'ansible_managed') {
    const text = project.files.all.config().get(managed)?.value ?? 'Ansible managed';
    return /[{%]/.test(text)
      ? holeOf(engine, 'it has the time or place of the run', [decisive(name, text)])
      : text;
  }
  if (!/^(?:ansible_play_(?:hosts(?:_all)?|batch)|play_hosts)$/.test(name)) return undefined;
  const [first, all] = [step.run.listFirstHosts(), step.run.listHosts()];
  return first.length === all.size && step.hasEnded === undefined
    ? list(first)
    : holeOf(engine, 'only a run knows the hosts of the play', [decisive(name, [...all].join())]);
}

function openGroups(engine: Engine, step: Step): Raw {
  const inventory = step.run.interpreter.hosts.read();
  const isOpen = step.run.state.joins.length > 0;
  return lazyDict(
    (group) => {
      const hosts = inventory.groups.has(group) ? inventory.membersOf(group) : undefined;
      return isOpen && mayHaveGained(step, group)
        ? holeOf(engine, 'a play may add hosts to the group', [
            decisive(`groups.${group}`, hosts?.join() ?? ''),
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
const otherHosts = oncePerObject((_engine: Engine) =>
  oncePerObject((_step: Step) => new Map<string, Raw>()),
);

function openHostvars(context: Context, step: Step): Raw {
  const { hosts } = step.run.interpreter.hosts.read();
  const mayAdd = step.run.state.joins.some(({ written }) =>
    written.some(({ kind }) => kind === 'host'),
  );
  const byHost = otherHosts(context.engine)(step);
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
function openOtherHost({ engine, scopes }: Context, viewpoint: Viewpoint): Raw {
  const { step, host } = viewpoint;
  const { facts, loaded, added } = step.run.state;
  const get = (name: string): Node | undefined =>
    findExtraValue(step.run.interpreter.project.files.all, name) ??
    askView(viewpoint, (view) => view.get(name));
  const findRaw = (name: string): Raw | undefined => {
    const magic = name.startsWith('role_') ? undefined : findMagic(engine, viewpoint, name);
    if (magic !== undefined) return magic;
    const isOfPlay = (write: Write<unknown>): boolean => write.step.run === step.run;
    if (
      isOutOfStep(step.play) &&
      [facts, loaded, added].some((log) => log.find([name]).some(isOfPlay))
    )
      return scopes.readUndecided(viewpoint, name, undefined);
    const isWritten = listWrites(viewpoint, name).length > 0;
    const isOpen = askView(viewpoint, (view) => view.listLayers(name)).some(
      ({ condition }) => condition !== undefined,
    );
    if (!isWritten && !isOpen) {
      const node = get(name);
      return node && engine.convert(node, ['hostvars', host, name], scope);
    }
    const value = read(viewpoint, name);
    if (value.kind !== 'known') return scopes.readUndecided(viewpoint, name, value);
    return value.node && engine.convert(value.node, ['hostvars', host, name], scope);
  };
  const raws = new Map<string, Raw | undefined>();
  const getRaw = (name: string): Raw | undefined => {
    const raw = memo(raws, name, findRaw);
    if (raw !== undefined) return raw;
    engine.noteUnset({ kind: 'unset', name, text: host }, () => listUnread(viewpoint, name, false));
    const obstacle = findRunTimeObstacle(name, undefined);
    return obstacle && unknownFor(obstacle.kind, obstacle.message);
  };
  const scope = { ...engine.openScope(host, { get: () => undefined, getRaw }), isTask: false };
  return lazyDict(getRaw, () =>
    stopAt(unknownFor('run-time', 'the variables of a host include its facts')),
  );
}
