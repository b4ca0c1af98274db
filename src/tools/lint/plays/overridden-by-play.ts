/**
 * Finds values of a host or group that a play reads, but replaces first with its own or a role's. Only
 * what is certain counts. `set_fact`, encrypted files and missing roles are ignored: they may change
 * which value wins, but not that this one loses.
 */
import type { FileUse } from '../../../ansible/file-use/file-use.js';
import { describeLayer } from '../../../ansible/layers/host-layers.js';
import { foldValue } from '../../../ansible/layers/fold.js';
import { readBack } from '../../../ansible/output/read-back.js';
import { rankGroups } from '../../../ansible/vars-files/precedence.js';
import { everything } from '../../../inventory/resolve/select.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listPossibleVars } from './possible-vars.js';
import { matchPlays, type PlayMatches } from '../../../ansible/playbooks/match-plays.js';
import {
  describePlay,
  type Play,
  type Project,
  type TaskScope,
} from '../../../ansible/playbooks/model.js';
import { playVarsReader, type PlayVars } from '../../../ansible/playbooks/play-vars.js';
import { findReads } from '../../../ansible/playbooks/reads.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { spanOf, textAt, type Span } from '../../../base/source/source.js';
import { agreeing, someNames } from '../../../base/text/some-names.js';
import { findEntry, type Entry, type Node } from '../../../formats/yaml/node.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { HostLayers, PlayViews } from '../play-views.js';
import { asHint, unlessRefuted } from '../seriousness.js';
import { identifyEntry, listVariables, type Variable } from './inventory-variables.js';
import { isFileLayer, isLink } from '../../../ansible/file-use/other-uses.js';

interface PlayContext {
  readonly project: Project;
  readonly views: PlayViews;
  readonly matches: PlayMatches;
  readonly listGroups: (host: string) => readonly string[];
  readonly mergesMaps: boolean;
}

interface Loss {
  readonly play: Play;
  readonly winner: Entry;
  readonly source: PlayVars;
  readonly read: Span;
}

/** What the plays that read a value do with it. */
interface ValueInPlays {
  readonly variable: Variable;
  loss: Loss | undefined;
  readonly hosts: Set<string>;
  isUsedByAPlay: boolean;
}

const winningKinds: Readonly<Partial<Record<PlayVars['kind'], string>>> = {
  play_vars: 'play `vars` win',
  vars_files: '`vars_files` win',
  role_vars: "a role's `vars/` win",
  role_params: 'role parameters win',
};

export function findOverriddenByPlay(
  files: LintedFiles,
  hosts: LintedHosts,
  project: Project,
): readonly Foldable[] {
  const [{ use }, { inventory, views }] = [files, hosts];
  const rank = rankGroups(inventory.listGroups());
  const context = {
    project,
    views,
    matches: matchPlays(project, readBack(inventory.select(everything).value)),
    listGroups: (host: string) => rank(host).map(({ name }) => name),
    mergesMaps: inventory.readSettings(undefined).mergesMaps,
  };
  const unread = inventory.unreadSources.length === 0 ? undefined : hosts.unread;
  const specific = listVariables(files, hosts).filter(
    ({ layer }) => layer.kind !== 'inventory' && layer.name !== 'all',
  );
  const maps = new Set(listPossibleVars(project).above.map(({ vars }) => vars));
  const names = new Set([...maps].flatMap(({ entries }) => entries).map(({ key }) => key));
  const byName = groupedBy(specific, ({ name }) => (names.has(name) ? name : undefined));
  const lost = [...byName]
    .flatMap(([name, places]) => followVariable(context, name, places))
    .filter(({ loss, variable }) => loss !== undefined && !isLoadedAgain(use, variable));
  const uses = use.text.findUses(new Set(lost.map(({ variable }) => variable.name)));
  return lost.flatMap((inPlays) => {
    const isReadElsewhere = uses
      .get(inPlays.variable.name)
      ?.some(({ line }) => textAt(line).includes('hostvars'));
    return inPlays.loss === undefined
      ? []
      : unlessRefuted(
          report(
            inPlays,
            inPlays.loss,
            inPlays.isUsedByAPlay || isReadElsewhere === true || isLinked(use, inPlays.variable),
          ),
          unread,
        );
  });
}

function isLoadedAgain(use: FileUse, { layer, entry }: Variable): boolean {
  return layer.kind.endsWith('_vars') && use.findReader(entry.source.path)?.span !== undefined;
}

/** Other hosts may get the value through the other name of its file. */
function isLinked(use: FileUse, { layer, entry }: Variable): boolean {
  return (
    isFileLayer(layer) && (isLink(layer, use) || use.findReader(entry.source.path) !== undefined)
  );
}

function followVariable(
  context: PlayContext,
  name: string,
  places: readonly Variable[],
): readonly ValueInPlays[] {
  const { project, views, matches, listGroups } = context;
  const readVars = playVarsReader(project, [name]);
  const byEntry = new Map(places.map((variable) => [identifyEntry(variable.entry), variable]));
  const keys = new Set(places.map(({ entry }) => entry.key));
  const followed = new Map<Variable, ValueInPlays>();
  const findWinning = ({ layers }: HostLayers): Variable | undefined => {
    const entry = layers
      .flatMap(({ vars }) => [...keys].flatMap((key) => findEntry(vars, key) ?? []))
      .at(-1);
    return entry && byEntry.get(identifyEntry(entry));
  };
  const winning = new Map<HostLayers, Variable | undefined>();
  for (const play of project.plays) {
    const hosts = views
      .of(play)
      .listHosts()
      .flatMap((host) => {
        const applies = matches.appliesTo(play, host.name);
        const variable = applies === 'no' ? undefined : memo(winning, host, findWinning);
        return variable === undefined ? [] : { ...host, variable, isCertain: applies === 'yes' };
      });
    for (const { scope, read } of hosts.length === 0 ? [] : listReaders(project, play, name))
      for (const { name: host, layers, variable, isCertain } of hosts) {
        const inPlays = memo(followed, variable, () => ({
          variable,
          loss: undefined,
          hosts: new Set<string>(),
          isUsedByAPlay: false,
        }));
        const lookUp = (key: string): Node | undefined => foldValue(layers, key);
        const { above } = readVars(scope, { name: host, groups: listGroups(host), lookUp });
        const winner = findWinner(above, variable, context.mergesMaps);
        if (winner === undefined) inPlays.isUsedByAPlay = true;
        if (winner === undefined || !isCertain) continue;
        inPlays.loss ??= { ...winner, play, read };
        if (inPlays.loss.play === play) inPlays.hosts.add(host);
      }
  }
  return [...followed.values()];
}

function listReaders(
  project: Project,
  play: Play,
  name: string,
): readonly { scope: TaskScope; read: Span }[] {
  return contentsOf(project, play).scopes.flatMap((scope) => {
    const [read] = findReads(project, scope, name);
    return read === undefined ? [] : { scope, read };
  });
}

/** Undefined if the scope sees the value, or an equal one, or may do so. */
function findWinner(
  above: readonly PlayVars[],
  { name, entry: { value } }: Variable,
  mergesMaps: boolean,
): Pick<Loss, 'winner' | 'source'> | undefined {
  const setters = above.flatMap((source) => {
    const winner = findEntry(source.vars, name);
    return winner === undefined ? [] : { source, winner };
  });
  const index = setters.findLastIndex(({ source }) => source.condition === undefined);
  const top = setters[index];
  if (top === undefined || winningKinds[top.source.kind] === undefined) return undefined;
  const keepsValue = ({ winner }: (typeof setters)[number]): boolean =>
    textAt(winner.value).split(/\W+/).includes(name) ||
    (mergesMaps && winner.value.kind === 'map' && value.kind === 'map') ||
    mayBeEqual(winner.value, value);
  return setters.slice(index).some(keepsValue) ? undefined : top;
}

/** Ignores spaces in templates, and the difference between `5432` and `'5432'`. */
function mayBeEqual(left: Node, right: Node | undefined): boolean {
  if (right === undefined) return false;
  if (right.kind === 'unknown' || right.kind === 'unset') return true;
  if (left.kind === 'map')
    return (
      right.kind === 'map' &&
      left.entries.length === right.entries.length &&
      left.entries.every(({ key, value }) => mayBeEqual(value, findEntry(right, key)?.value))
    );
  if (left.kind === 'list')
    return (
      right.kind === 'list' &&
      left.items.length === right.items.length &&
      left.items.every((item, index) => mayBeEqual(item, right.items[index]))
    );
  const describe = (node: Node): string => {
    const text = 'value' in node ? String(node.value) : node.kind;
    if (/^(?:true|yes|false|no)$/i.test(text)) return String(/^[ty]/i.test(text));
    return text.includes('{{') ? text.replace(/\s+/g, '') : text;
  };
  return describe(left) === describe(right);
}

function report(
  { variable, hosts }: ValueInPlays,
  { play, winner, source, read }: Loss,
  isUsedByAPlay: boolean,
): Foldable {
  const { name, layer, entry } = variable;
  const describe = (names: readonly string[], on: readonly string[]): string =>
    `${someNames(names)} in ${describeLayer(layer)} ${agreeing(names, 'is', 'are')} lost on ${someNames(on)}: ${describePlay(play)} reads ${agreeing(names, 'another value', 'other values')}`;
  const finding = diagnostic(
    'lint/overridden-by-play',
    spanOf(entry),
    describe([name], [...hosts]),
    {
      related: [
        { span: spanOf(winner), message: `${winningKinds[source.kind] ?? ''} over the inventory` },
        { span: spanOf(read), message: 'it is read here' },
      ],
      help: "move the winning value to where the inventory overrides it, such as a role's `defaults/`",
    },
  );
  const key = [
    entry.source.path,
    winner.source.path,
    describeLayer(layer),
    describePlay(play),
  ].join('\n');
  return {
    diagnostic: isUsedByAPlay ? asHint(finding) : finding,
    fold: { key, name, hosts: [...hosts], describe },
  };
}
