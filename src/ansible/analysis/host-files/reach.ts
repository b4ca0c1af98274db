/**
 * Tells without evaluating a template that an edit cannot reach a task: no variable that the task names is
 * edited, nor any that these name in turn. It may say yes too often, and says the same on both sides.
 */
import { oncePerObject } from '../../../base/data/memo.js';
import type { Source } from '../../../base/source/source.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { findEntry, type Node } from '../../../formats/yaml/node.js';
import { stringsIn, textOf } from '../../playbooks/fields.js';
import { locate } from '../../playbooks/locate-files.js';
import { isTemplated } from '../../playbooks/name-pattern.js';
import { optionsOf } from '../../playbooks/value.js';
import type { ByHost } from '../../plays/by-host.js';
import { placeOf } from '../../plays/find-files.js';
import { noHost } from '../../plays/hosts.js';
import { noMembership } from '../../plays/joins.js';
import { askView } from '../../plays/magic.js';
import { listWrittenLayers, read } from '../../plays/read.js';
import type { PlayRun, State, Step, Viewpoint } from '../../plays/trace.js';
import { containsTemplate } from '../../templates/convert-value.js';

/** A change that leaves the hosts, the groups, the tasks and the set of files as they are. */
export interface Edits {
  /** The variables that a file sets differently. */
  readonly names: ReadonlySet<string>;
  /** The real paths of the edited files. */
  readonly paths: readonly string[];
}

/** Returns a function for the runs of a project, in their order. It gives the test for their steps. */
export function createReachTest(edits: Edits): (run: PlayRun) => (step: Step) => ByHost<boolean> {
  const steered = new Set<State>();
  const testOf = (step: Step): ByHost<boolean> =>
    step.run.interpreter.keep(step, edits, () =>
      step.run.interpreter.sharing.share((host) => reaches(edits, { step, host })),
    );
  return (run) => {
    // These tasks decide which variables and groups all later ones have.
    const steers = (step: Step): boolean =>
      /^(?:include_vars|group_by|add_host|meta|\w+_role)$/.test(step.task?.action ?? '') &&
      [...run.listHosts()].some(testOf(step));
    if (steered.has(run.state) || run.steps.some(steers)) steered.add(run.state);
    return steered.has(run.state) ? () => () => true : testOf;
  };
}

/** The code of some templates. */
interface Code {
  readonly names: readonly string[];
  /** The variables that it reads from `hostvars` by a fixed name. */
  readonly ofOthers: readonly string[];
  /** True if it may read any variable or file, as a lookup or an include does. */
  readonly isOpen: boolean;
}

function reaches(edits: Edits, { step: start, host }: Viewpoint): boolean {
  const steps = new Set([start]);
  // Iterating over a set includes the items that are added meanwhile.
  for (const step of steps) {
    const own = listCode(edits, step);
    if (own === undefined) return true;
    const [codes, seen] = [new Set(own), new Set<string>()];
    for (const { names, ofOthers, isOpen } of codes) {
      if (isOpen || ofOthers.some((name) => reachesOtherHost(edits, step, name))) return true;
      for (const name of names.filter((one) => seen.size < seen.add(one).size)) {
        const writes = step.run.state.facts.find([name]);
        if (edits.names.has(name) || writes.some(({ isShared }) => isShared)) return true;
        for (const write of writes) steps.add(write.step);
        for (const node of listValues({ step, host }, name)) codes.add(codeOfValue(node));
      }
    }
  }
  return false;
}

/** It looks no further than a value that the inventory gives without a template. */
function reachesOtherHost(edits: Edits, { run, play }: Step, name: string): boolean {
  const { facts, loaded, joins } = run.state;
  const { hosts, keep } = run.interpreter;
  const isComputed = (host: string): boolean => {
    const node = hosts.see(play.folder, host, noMembership).get(name);
    return node !== undefined && containsTemplate(node);
  };
  return (
    edits.names.has(name) ||
    joins.length + facts.find([name]).length > 0 ||
    loaded
      .find([name])
      .some(({ guesses }) => guesses(noHost).some((stack) => stack([name]).length > 0)) ||
    keep(play.folder, `computed ${name}`, () => hosts.listAll().some(isComputed))
  );
}

function listValues(viewpoint: Viewpoint, name: string): readonly Node[] {
  const { step, host } = viewpoint;
  const value = step.run.state.facts.find([name]).length === 0 ? read(viewpoint, name) : undefined;
  if (value !== undefined && value.kind !== 'unknown')
    return optionsOf(value).flatMap((node) => node ?? []);
  const { below, above } = listWrittenLayers(step, host, [name]).possible;
  const loaded = step.run.state.loaded
    .find([name])
    .flatMap(({ guesses }) => guesses(host).flatMap((stack) => stack([name])));
  const layers = [
    ...below,
    ...askView(viewpoint, (view) => view.listLayers(name)),
    ...above,
    ...loaded,
  ];
  return layers.flatMap(({ vars }) => findEntry(vars, name)?.value ?? []);
}

/** The code in a task, around it, and in its template. Undefined if its source is edited, or not known. */
function listCode({ paths }: Edits, step: Step): readonly Code[] | undefined {
  const nodes = new Set(step.scope.keywords);
  for (let outer: Step | undefined = step; outer !== undefined; outer = outer.parent)
    nodes.add(outer.node);
  const codes = Array.from(nodes, codeOfTask);
  const { action, args } = step.task ?? {};
  const name = action === 'template' || action === 'copy' ? textOf(nodeAt(args, 'src')) : undefined;
  if (name === undefined) return codes;
  if (isTemplated(name)) return undefined;
  const { files } = step.run.interpreter.project;
  const [path] = locate(placeOf(step), action === 'copy' ? 'files' : 'templates', name).paths;
  if (path === undefined || (action === 'copy' && files.system.kindOf(path) !== 'file'))
    return undefined;
  if (paths.includes(files.system.realPath(path))) return undefined;
  const source = action === 'template' ? files.readIf(path, () => true) : undefined;
  return source === undefined ? codes : [...codes, codeOfFile(source)];
}

const codeOfFile = oncePerObject(({ text }: Source) => toCode(codeIn(text)));

const codeOfValue = oncePerObject((node: Node) =>
  toCode(stringsIn([node], true).map(codeIn).join('\n')),
);

/** Also for a block, a role's entry or a play, without what is inside them. */
const codeOfTask = oncePerObject((node: Node): Code => {
  const entries = node.kind === 'map' ? node.entries : [{ key: '', value: node }];
  const texts = entries.flatMap(({ key, value }) => {
    if (/^(?:vars|block|rescue|always|(?:pre_|post_)?tasks|handlers|roles)$/.test(key)) return [];
    if (/^with_(?!items|dict|list|nested|subelements|flattened|indexed)/.test(key))
      return 'lookup(';
    return stringsIn([value], true).map((text) =>
      /(?:when|until|apply)$|^(?:include|import)_/.test(key) || key.includes('.include_')
        ? text
        : codeIn(text),
    );
  });
  return toCode(texts.join('\n'));
});

function codeIn(text: string): string {
  const start = text.search(/\{[{%]/);
  const parts =
    start < 0
      ? []
      : text
          .slice(start)
          .split(/(?=\{[{%])/)
          .map(
            (part) =>
              part.slice(0, Math.max(part.lastIndexOf('}}'), part.lastIndexOf('%}')) + 1) || part,
          );
  return parts.join('\n');
}

/** `hostvars[host].name`, `hostvars[host]['name']` or `map('extract', hostvars, 'name')`. */
const ofOtherHost =
  /\bhostvars(?:\[(?:[^[\]]|\[[^[\]]{0,99}\]){1,99}\](?:\.(\w+)\b(?!\()|\[["'](\w+)["']\])|, *["'](\w+)["'](?= *[,)]))/g;

function toCode(code: string): Code {
  const rest = code.replaceAll(ofOtherHost, (read) => read.slice('hostvars'.length));
  return {
    names: [...new Set(rest.match(/(?<![\w.])[A-Za-z_]\w*/g))],
    ofOthers: Array.from(code.matchAll(ofOtherHost), (match) => match.slice(1).join('')),
    isOpen:
      /\bhostvars\b|\bvars\b(?! *:)|\b(?:lookup|query|q) *\(|\{%[-+]?\s*(?:include|import|from|extends)\b/.test(
        rest,
      ),
  };
}
