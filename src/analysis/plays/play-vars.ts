/**
 * Gives the variables that a play has from its start: `vars`, `vars_prompt`, `vars_files`, those of its roles, and
 * those of `-e`. Most functions take some `names`, and return the *layers* (maps of variables) that set one of them,
 * lowest precedence first. With `vars_files: [common.yml, "{{ stage }}.yml"]`, `port` may have one layer from each
 * file.
 *
 * `layers.stack(sources)` makes a `Stack`, the function from names to the layers of these sources.
 * `keep(owner, key, compute)` is a cache. Where the key is a function, it only serves as a unique name.
 */
import { pushAll } from '../../base/data/arrays.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { isReplaceable } from '../../ansible/layers/own-names.js';
import { entriesIn, itemsAt, itemsOf, mapsOf, stringAt, textOf } from '../playbooks/fields.js';
import { locateResolved, noteUnlocated, startOfPlay } from '../playbooks/locate-files.js';
import { mapAt, undecidedAt } from '../playbooks/nodes.js';
import type { Gap } from '../playbooks/project-files.js';
import { resolveName } from '../playbooks/resolve-name.js';
import {
  dropRepeats,
  type VarsSource,
  listExposed,
  type RoleSources,
} from '../playbooks/role-order.js';
import { unknownValue } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { nameOfFact } from '../templates/fact-keys.js';
import { isFact } from '../templates/run-time-names.js';
import { findExtraValue, listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { chooseValue, type Rank } from './choose-value.js';
import { noHost } from './hosts.js';
import { askView, membershipAt } from './membership.js';
import { readAnsibleValue } from './situation.js';
import type { PlayRun, Step, Viewpoint } from './trace.js';
import { type Names, type PlayLayer, type Stack, listVarsOf, mayApply } from './written-layers.js';

/** A question about some variables of a host at a step. */
interface NamesAt extends Viewpoint {
  readonly names: Names;
}

/** The `vars` of the play, and of the `import_playbook` entries that lead to it. */
export function listPlayVars({ play, interpreter }: PlayRun, names: Names): readonly PlayLayer[] {
  return interpreter.keep(play, listPlayVars, () =>
    interpreter.layers.stack([
      ...listVarsOf(play.node, 'play_vars'),
      ...play.importVars.map((from): VarsSource => ({ kind: 'import_vars', from })),
    ]),
  )(names);
}

/** The defaults or `vars/` of the roles that Ansible loads with the play, which all its tasks see. */
export function listLoadedRoleVars(
  { play, interpreter }: PlayRun,
  part: keyof RoleSources,
  names: Names,
): readonly PlayLayer[] {
  const { project, layers, keep } = interpreter;
  const stacks = keep(play, listExposed, () => {
    const { defaults, vars } = listExposed(project, play);
    return { defaults: layers.stack(defaults), vars: layers.stack(vars) };
  });
  return stacks[part](names);
}

/** The variables of `vars_prompt`, whose values only a run knows. */
export function listPrompts({ step, names }: NamesAt): readonly PlayLayer[] {
  const { play, interpreter } = step.run;
  const toSource = (prompt: Node): VarsSource => ({
    kind: 'vars_prompt',
    from: mapAt(prompt, [[stringAt(prompt, 'name') ?? '', undecidedAt(prompt)]]),
    condition: mayApply,
    result: unknownValue('input', prompt),
  });
  const sources = interpreter.keep(play, listPrompts, () =>
    mapsOf(nodeAt(play.node, 'vars_prompt')).map(toSource),
  );
  return interpreter.layers.load(sources, names);
}

/** The variables of `-e`. */
export function listGivenVars({ step, names }: NamesAt): readonly PlayLayer[] {
  const { project, layers, keep } = step.run.interpreter;

  return keep(project, listGivenVars, () =>
    layers.stack(listExtraVars(project.files.all).map((from) => ({ kind: 'extra_vars', from }))),
  )(names);
}

/** The facts in `-e`, in either spelling: `ansible_os_family`, or `os_family` in `ansible_facts`. */
export function listGivenFacts({ run }: Step): ReadonlyMap<string, Node> {
  const { project, keep } = run.interpreter;
  return keep(project, listGivenFacts, () => {
    const entries = listExtraVars(project.files.all).flatMap((vars) =>
      typeof vars === 'string' ? [] : vars.entries,
    );
    const named = entries.flatMap(({ key, value }) =>
      key === 'ansible_facts'
        ? entriesIn(value).map((fact) => [nameOfFact(fact.key), fact.value] as const)
        : [[key, value] as const],
    );
    return new Map(named.filter(([name]) => isFact(name) && name !== 'ansible_facts'));
  });
}

/**
 * The variables of `vars_files`. Ansible evaluates the names of these files again at each task, so a group that the
 * host joins can change them.
 */
export function listVarsFiles(viewpoint: Viewpoint, names: Names): readonly PlayLayer[] {
  const { step, host } = viewpoint;
  const { run, play } = step;
  if (nodeAt(play.node, 'vars_files') === undefined) return [];
  const { keep, sharing, layers } = run.interpreter;
  const stackOf = (askedHost: string): Stack => {
    // The names belong to the play, so they are evaluated without the role that the step is in (its `use`).
    const sources = findVarsFiles({
      ...viewpoint,
      step: { ...step, use: undefined },
      host: askedHost,
    });
    // Hosts that name the same files under the same conditions get the same stack.
    const key = JSON.stringify(
      sources.map(({ from, gap, condition }) => [gap?.message ?? from, condition]),
    );
    return keep(play, key, () => layers.stack(sources));
  };
  // `noHost` stands for Ansible while it loads the play, which gives one stack for the whole run.
  if (host === noHost) return keep(run, listVarsFiles, () => stackOf(host))(names);
  // The names of the files see no variable that a task sets, so they depend on the step only through the host's groups.
  // `membershipAt` is one object for all steps that see the same `group_by` and `add_host` tasks. `sharing.share`
  // searches once for all hosts that are alike.
  const stackOfHost = keep(membershipAt(viewpoint), run, () => sharing.share(stackOf));
  return stackOfHost(host)(names);
}

/**
 * The files for one host. Their names see the variables of the inventory, of the play and of the earlier files, but none
 * that tasks set.
 */
function findVarsFiles(viewpoint: Viewpoint): readonly VarsSource[] {
  const { step, host } = viewpoint;
  const { run, play } = step;
  const { project, templates, layers } = run.interpreter;
  const sources: VarsSource[] = [];
  // What the name of a file can read, lowest precedence first: the defaults of roles, the inventory, `vars`, prompts,
  // the earlier files, and `-e`. `sources` grows in the loop below.
  const ranks: readonly Rank<NamesAt & { readonly name: string }>[] = [
    ({ names }) => listLoadedRoleVars(run, 'defaults', names),
    ({ name }) => (host === noHost ? [] : askView(viewpoint, (view) => view.listLayers(name))),
    ({ names }) => listPlayVars(run, names),
    listPrompts,
    ({ names }) => layers.load(sources, names).filter(({ isUnread }) => isUnread !== true),
    listGivenVars,
  ];
  const variables = templates.open({
    read: (name) => chooseValue(ranks, { step, host, name, names: [name] }, name),
    // The variables that Ansible sets itself. `-e` can replace some of them.
    readMagic: (name) =>
      isReplaceable(name) && findExtraValue(project.files.all, name)
        ? undefined
        : readAnsibleValue(viewpoint, name),
    facts: listGivenFacts(step),
  });
  for (const entry of itemsAt(play.node, 'vars_files'))
    pushAll(sources, findFirstOf(run, variables, itemsOf(entry)));
  // A source with a `gap` stands for a file that could not be read. While Ansible loads a play, it skips the files
  // whose names need a host, so those are no gaps.
  const gaps = sources.filter(({ gap }) => gap && (host !== noHost || gap.kind !== 'templated'));
  return [...dropRepeats(sources.filter(({ gap }) => !gap)), ...gaps];
}

/**
 * The files for one entry of `vars_files`. Of a nested list, Ansible loads the first file that exists. From the first
 * name that only a run decides, each file gets a `condition`, since it only may be that first one:
 *
 *     - - "{{ stage }}.yml"    # if only a run knows `stage`: each file that fits, with a condition
 *       - default.yml          # gets that condition too; it certainly exists, and so ends the search
 *       - other.yml            # is not tried
 */
function findFirstOf(
  { play, interpreter: { project, keep } }: PlayRun,
  variables: Variables,
  nodes: readonly Node[],
): readonly VarsSource[] {
  const place = startOfPlay(project, play);
  const sources: VarsSource[] = [];
  let condition: string | undefined;
  // A *gap* notes that a file was not read, and at most one is returned. A name that may lead to more files than were
  // listed always leaves one (`openGap`). A missing file leaves one only if it is the last that was tried (`lastGap`).
  let openGap: Gap | undefined;
  let lastGap: Gap | undefined;
  for (const node of nodes) {
    const written = textOf(node) ?? '';
    // A template gives several names if a variable has several possible values.
    const names = resolveName(variables, written, node);
    const results = names.map((name) => {
      const located = keep(play, `${name.reach} ${name.text}`, () =>
        locateResolved(place, 'vars', name),
      );
      // The gap is undefined unless the name leads to nothing readable, or to more than was found.
      lastGap = noteUnlocated(project, located, { ...name, written }, node);
      // `open` means that a part of the name may be any path, and `isCut` that too many files fit it.
      if (name.reach === 'open' || located.isCut === true) openGap ??= lastGap;
      return located;
    });
    if (names.length > 1 || results.some(({ isKnown }) => !isKnown))
      condition ??= `depending on \`${written}\``;
    for (const from of results.flatMap(({ paths }) => paths))
      sources.push({ kind: 'vars_files', from, condition });
    // A file that lies where this tool may not read (`isOutside`) ends Ansible's search too.
    const certainlyExists = results.every(
      (result) => result.isKnown && (result.paths.length > 0 || result.isOutside === true),
    );
    if (certainlyExists) break;
  }
  const gap = openGap ?? lastGap;
  return gap === undefined ? sources : [...sources, { kind: 'vars_files', from: play.node, gap }];
}
