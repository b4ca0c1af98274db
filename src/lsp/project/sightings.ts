/** What a variable is in some steps, for each group of hosts that see the same. */
import {
  explainLeaves,
  foldValue,
  type Contribution,
  type Leaf,
} from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import { isOwnName } from '../../ansible/layers/own-names.js';
import { findSpellings } from '../../ansible/layers/spellings.js';
import type { Gap } from '../../ansible/playbooks/project-files.js';
import { templateAt } from '../../ansible/playbooks/nodes.js';
import { withOwnLayer } from '../../ansible/analysis/plays/hidden-values.js';
import { narrowTo } from '../../ansible/analysis/plays/open-plays.js';
import {
  findUncertainty,
  layersAt,
  type PossibleValue,
} from '../../ansible/analysis/plays/possible-values.js';
import type { Step } from '../../ansible/analysis/plays/steps.js';
import { viewHost } from '../../ansible/analysis/plays/values.js';
import { withTasks, type Task } from '../../ansible/analysis/plays/with-tasks.js';
import { containsTemplate } from '../../ansible/templates/convert-value.js';
import { evaluateValue } from '../../ansible/templates/evaluate-value.js';
import type { ResultNote } from '../../ansible/templates/notes.js';
import { findRunTimeObstacle } from '../../ansible/templates/run-time-names.js';
import type { Obstacle } from '../../ansible/templates/template-inventory.js';
import { memo } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import { noKeyring } from './no-keyring.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { hidingResults } from '../../ansible/templates/hide-results.js';
import type { OpenEnvironment } from './open-environment.js';
import { findPlaces, type Places } from './places-of-file.js';
import type { VariableAt } from './variable-at.js';

/** Where a value comes from. Hosts with the same layers share one. */
export interface Origin {
  /** The merged value as it is written; undefined if nothing sets it. */
  readonly written: Node | undefined;
  /** Highest first. Each has its whole value at the keys. */
  readonly winners: readonly Contribution[];
  readonly losers: readonly Contribution[];
  /** The files that could not be read, and would win. */
  readonly rivals: readonly Layer[];
  readonly possible: readonly PossibleValue[];
  readonly gaps: readonly Gap[];
}

export interface Sighting {
  readonly host: string;
  /** Undefined in the inventory. */
  readonly step: Step | undefined;
  /** False if the play only may run on the host. */
  readonly isCertain: boolean;
  readonly origin: Origin;
  /** With its templates evaluated; undefined for `omit`, and for a key that the value lacks. */
  readonly result: Node | undefined;
  /** Why the result, or a part of it, is not known. */
  readonly obstacle?: Obstacle | undefined;
  /** What could make a run see another result. */
  readonly notes: readonly ResultNote[];
}

export interface Seen extends Pick<Places, 'reach'> {
  readonly sightings: readonly Sighting[];
}

/** The server has no password. */
/** In the steps that read a variable at its place; for a definition, in all that read it. */
export async function seeVariable(opened: OpenEnvironment, variable: VariableAt): Promise<Seen> {
  const { keys, span } = variable;
  const places = findPlaces(opened, span.source, variable);
  return {
    sightings: await listSightings(opened, places, keys, span),
    reach: places.reach,
  };
}

export function listSightings(
  { inventory, playbookDir }: OpenEnvironment,
  places: Places,
  keys: readonly [string, ...string[]],
  span: Span,
): Promise<readonly Sighting[]> {
  const [name, ...below] = keys;
  const options = { playbooks: [], playbookDir, openKeyring: () => noKeyring };
  const plays = narrowTo(places.plays, name);
  const key = findSpellings(places.shown.inventory).nameInInventory(name);
  const describeUnset = unsetDescriber(keys, span);
  return withTasks(inventory, places.shown, options, (listTasks, openStep) =>
    [...places.hostsByStep].flatMap(([step, hosts]) => {
      const view = step ? plays.view(step, hosts).value : { ...places.shown, hosts };
      const [origins, numbers] = [
        new Map<string, Origin & { readonly whole: Node | undefined }>(),
        new Map<unknown, number>(),
      ];
      return view.hosts.map((host: ResolvedHost): Sighting => {
        const all = step ? layersAt(plays, step, host) : layersOf(host, view.inventory);
        const layers = all.filter(
          ({ vars, isUnread }) => isUnread === true || findEntry(vars, key),
        );
        const parts = [
          ...layers.map(({ vars }) => vars),
          step && plays.listLayers(step, host.host.name),
          step && viewHost(step, host.host.name).viewJoinable(),
        ];
        const origin = memo(
          origins,
          parts.map((part) => memo(numbers, part, () => numbers.size)).join(),
          () => {
            const own = step ? withOwnLayer(inventory, layers, name, step) : layers;
            const { values = [], gaps = [] } = step ? findUncertainty(plays, step, host, key) : {};
            return { ...describeLeaves(own, [key, ...below]), possible: values, gaps };
          },
        );
        const openTask = (): Task | undefined => (step ? openStep(step, host) : listTasks(host)[0]);
        const isCertain = step === undefined || step.run.appliesTo(host.host.name) === 'yes';
        return {
          host: host.host.name,
          step,
          isCertain,
          origin,
          ...(origin.whole ? evaluate(origin.whole, keys, openTask) : describeUnset(openTask)),
        };
      });
    }),
  );
}

function describeLeaves(
  layers: readonly Layer[],
  [key = '', ...below]: readonly string[],
): Omit<Origin, 'possible' | 'gaps'> & { readonly whole: Node | undefined } {
  const whole = foldValue(layers, key);
  const inner = explainLeaves(layers, [key, ...below]);
  const leaves = inner.some(({ winners }) => winners.length > 0)
    ? inner
    : explainLeaves(layers, [key]);
  const list = (pick: (leaf: Leaf) => readonly Contribution[]): readonly Contribution[] => {
    const byLayer = new Map(
      leaves
        .flatMap(pick)
        .reverse()
        .map((own) => [own.layer, own]),
    );
    return layers.toReversed().flatMap((layer) => {
      const [own, value] = [byLayer.get(layer), findEntry(layer.vars, key)?.value];
      const node = (value && descend(value, below)) ?? value;
      return own && node
        ? { ...own, node, span: node.source === own.span.source ? node : own.span }
        : [];
    });
  };
  const winners = list((leaf) => leaf.winners);
  const losers = list((leaf) => leaf.losers).filter(
    ({ layer }) => !winners.some((own) => own.layer === layer),
  );
  const rivals = [...new Set(leaves.flatMap((leaf) => leaf.rivals ?? []))];
  const unread = whole ? rivals : layers.filter(({ isUnread }) => isUnread);
  return {
    whole,
    written: whole && (descend(whole, below) ?? whole),
    winners,
    losers,
    rivals: unread,
  };
}

/** A secret, or a value that is not known, stands for all its keys. */
export function descend(node: Node, keys: readonly string[]): Node | undefined {
  const [key, ...rest] = keys;
  if (key === undefined || isSensitive(node) || node.kind === 'unknown' || node.kind === 'vault')
    return node;
  const item = node.kind === 'list' ? node.items[Number(key)] : undefined;
  const child = node.kind === 'map' ? findEntry(node, key)?.value : item;
  return child && descend(child, rest);
}

type Evaluated = Pick<Sighting, 'result' | 'obstacle' | 'notes'>;

/** Only Ansible's own variables have a value without being set. */
function unsetDescriber(
  [name, ...below]: readonly [string, ...string[]],
  span: Span,
): (openTask: () => Task | undefined) => Evaluated {
  const obstacle = findRunTimeObstacle(name, { get: () => undefined }) ?? {
    kind: 'undefined',
    message: '',
  };
  const subscripts = below.map((key) => (/^\d+$/.test(key) ? `[${key}]` : `['${key}']`));
  const template = templateAt(span, `{{ ${name}${subscripts.join('')} }}`);
  if (isOwnName(name) || name === 'ansible_host')
    return (openTask) => evaluate(template, [name], openTask);
  return () => ({ result: undefined, obstacle, notes: [] });
}

function evaluate(
  whole: Node,
  [name = '', ...below]: readonly string[],
  openTask: () => Task | undefined,
): Evaluated {
  const part = descend(whole, below);
  const task = containsTemplate(part ?? whole) ? openTask() : undefined;
  if (task === undefined) return { result: part, notes: [] };
  const start = part ? { node: part, path: [name, ...below] } : { node: whole, path: [name] };
  const { value, notes, obstacles } = evaluateValue(
    hidingResults(task.evaluator),
    task.scope,
    start,
  );
  return {
    result: value && (part ? value : descend(value, below)),
    obstacle: obstacles[0],
    notes: notes.filter(({ kind }) => kind !== 'gap'),
  };
}
