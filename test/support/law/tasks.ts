/** Random tasks and roles. No action starts a module, and no task fails without a `rescue`. */
import {
  buildValue,
  buildVars,
  sizes,
  variableNames,
  writeVars,
  type Data,
  type Draft,
} from './draft.js';

export const collectionFolder = 'collections/ansible_collections/acme/web/';

/** Where tasks are written. Folders are empty or end with a slash. */
export interface Place {
  readonly draft: Draft;
  readonly path: string;
  readonly playbookFolder: string;
  readonly roleFolder?: string;
  /** The number of blocks, includes and roles around the tasks. */
  readonly depth: number;
  /** Templates that give one of `sizes` when a task runs. */
  readonly selectors: readonly string[];
  readonly handlers: Data[];
}

type Step = (place: Place) => Data[];

const conditions = [
  "'web' in group_names",
  "size == 'small'",
  "picked.msg == 'small'",
  "picked.msg == 'large'",
  'v0 is defined',
  'ansible_os_family is not defined',
  false,
];

/** Prints `SAW TASK PLAY HOST BASE64`, and is written on one line. */
export function buildProbe({ unique }: Draft): Data {
  const values = variableNames.map((name) => `'${name}': ${name} | default(none)`).join(', ');
  const subject = `${unique('task')} {{ ansible_play_name }} {{ inventory_hostname }}`;
  return { debug: { msg: `SAW ${subject} {{ {${values}} | to_json | b64encode }}` } };
}

/** One step that sets variables or groups, and prints nothing. */
export function buildSetter(place: Place): Data[] {
  return place.draft.pick([setFact, includeVars, includeVars, groupBy])(place);
}

/** Random steps; after a setter, a task prints what it sees. */
export function buildSteps(place: Place, count: number): Data[] {
  const { draft, depth, path } = place;
  const simple = [setFact, stateLoop, includeVars, includeVars, groupBy, addHost].map(withProbe);
  const nested = [block, taskFile, taskFile, taskFile, callRole, callRole, callRole];
  const undecided = [
    rescue,
    rescue,
    guardedBlock,
    notify,
    runOnce,
    register,
    endHost,
    ignoreFailure,
  ];
  const steps = [
    ...simple,
    taskWithVars,
    ...(depth < 2 ? nested : []),
    ...(draft.isDecided ? [] : undecided.map(withProbe)),
  ];
  const tasks = Array.from({ length: count }, () => {
    const [first = {}, ...rest] = draft.pick(steps)(place);
    const when = !draft.isDecided && draft.chance(30) && { when: draft.pick(conditions) };
    return [{ ...first, ...when }, ...rest];
  }).flat();
  draft.taskLists.push({ path, tasks });
  return tasks;
}

/**
 * Whether other hosts may run another file in place of this one. Ansible runs such files in any
 * order, so they must change nothing for other hosts.
 */
export function isAlternative({ path }: Pick<Place, 'path'>): boolean {
  return sizes.some((size) => path.includes(`_${size}`));
}

function withProbe(step: Step): Step {
  return (place) => [...step(place), buildProbe(place.draft)];
}

/** The content of a block or file: it prints at least once. */
function buildBody(place: Place, path = place.path): Data[] {
  const inner = { ...place, path, depth: place.depth + 1 };
  const tasks = buildSteps(inner, place.draft.chance(45) ? 1 : 0);
  tasks.unshift(buildProbe(place.draft));
  return tasks;
}

function maybeVars({ draft, path }: Place, idiom: string, percent = 50): Data {
  return draft.chance(percent) ? { vars: buildVars(draft, path, idiom) } : {};
}

/** Calls `write` for each name that the returned one can stand for. */
function buildName(place: Place, stem: string, write: (name: string) => void): string {
  const { draft, selectors } = place;
  if (selectors.length === 0 || draft.chance(35)) {
    write(stem);
    return stem;
  }
  for (const size of sizes) write(`${stem}_${size}`);
  return `${stem}_{{ ${draft.pick(selectors)} }}`;
}

function setFact({ draft, path }: Place): Data[] {
  const vars = buildVars(draft, path, 'set_fact');
  if (draft.chance(35))
    vars[draft.pick(['v0', 'v2'])] =
      `${draft.unique('set_fact.template#')}({{ v1 | default('-') }})`;
  return [{ [draft.pick(['set_fact', 'ansible.builtin.set_fact'])]: vars }];
}

/** Each round reads what the one before has set, directly or through a helper variable. */
function stateLoop({ draft }: Place): Data[] {
  const name = draft.pick(['v0', 'v1']);
  const [label, helper] = [draft.unique('set_fact.loop#'), draft.unique('helper')];
  const state = `({{ ${name} | default('-') }}{{ round }})`;
  const loop = { loop: ['a', 'b', 'c'].slice(draft.below(3)), loop_control: { loop_var: 'round' } };
  return draft.chance(50)
    ? [{ set_fact: { [name]: label + state }, ...loop }]
    : [{ set_fact: { [name]: `${label}{{ ${helper} }}` }, vars: { [helper]: state }, ...loop }];
}

/** Ansible checks the condition of a block again at each task, so the block can end itself. */
function guardedBlock(place: Place): Data[] {
  const when = place.draft.pick([...conditions, 'v0 is not defined', 'v1 is not defined']);
  return [{ block: [...setFact(place), ...buildBody(place), ...setFact(place)], when }];
}

function includeVars(place: Place): Data[] {
  const { draft, roleFolder, playbookFolder, selectors } = place;
  const folder = `${roleFolder ?? playbookFolder}vars/`;
  const stem = draft.unique('f');
  const form = draft.pick(['plain', 'file', 'dir', 'name', 'loop', 'with_first_found', 'lookup']);
  const write = (name: string): void => {
    writeVars(draft, `${folder}${name}.yml`, `include_vars.${form}`);
  };
  if (form === 'plain') return [{ include_vars: `${buildName(place, stem, write)}.yml` }];
  if (form === 'file') return [{ include_vars: { file: `${buildName(place, stem, write)}.yml` } }];
  if (form === 'dir') {
    const name = buildName(place, stem, (own) => {
      for (const file of ['a', 'b']) write(`${own}/${file}`);
    });
    return [{ include_vars: { dir: roleFolder ? name : `{{ playbook_dir }}/vars/${name}` } }];
  }
  if (form === 'name') {
    const name = buildName(place, stem, (own) => {
      draft.documents.set(`${folder}${own}.yml`, buildValue(draft, 'include_vars.name', 'm0'));
    });
    return [{ include_vars: { file: `${name}.yml`, name: 'm0' } }];
  }
  if (form === 'loop') {
    const loop = [buildName(place, stem, write), buildName(place, draft.unique('f'), write)];
    return [{ include_vars: '{{ item }}.yml', loop }];
  }
  write(`${stem}_${draft.pick(sizes)}`);
  write(`${stem}_default`);
  const files = [`${stem}_{{ ${draft.pick(selectors)} }}.yml`, `${stem}_default.yml`];
  if (form === 'with_first_found') return [{ include_vars: '{{ item }}', with_first_found: files }];
  const vars = { search: { files, paths: ['vars'] } };
  return [{ include_vars: "{{ lookup('first_found', search) }}", vars }];
}

function groupBy(place: Place): Data[] {
  const { draft, selectors } = place;
  const form = draft.pick(['declared', 'template', 'template', 'loop']);
  const parents = draft.chance(30) && !isAlternative(place) && { parents: ['outer'] };
  if (parents) draft.filledGroups.push('outer');
  if (form !== 'template') draft.filledGroups.push('late');
  if (form === 'declared') return [{ group_by: { key: 'late', ...parents } }];
  draft.filledGroups.push('g_small', 'g_large');
  const key = `g_{{ ${draft.pick(selectors)} }}`;
  if (form === 'template') return [{ group_by: { key, ...parents } }];
  const group = { key: '{{ item }}', ...parents };
  return [{ group_by: group, loop: '{{ wanted }}', vars: { wanted: ['late', key] } }];
}

/** Runs once for all hosts, so its values do not depend on the host. */
function addHost(place: Place): Data[] {
  if (isAlternative(place)) return setFact(place);
  const { draft } = place;
  const groups = draft.pick(['added', 'late']);
  draft.filledGroups.push(groups);
  const name = draft.pick(['v0', 'v1']);
  const args = { groups, ...(draft.chance(60) && { [name]: draft.unique('add_host#') }) };
  return draft.chance(30)
    ? [{ add_host: { name: '{{ item }}', ...args }, loop: "{{ groups['db'] }}" }]
    : [{ add_host: { name: draft.pick(['new1', 'h1', 'h3']), ...args } }];
}

function taskWithVars(place: Place): Data[] {
  return [{ ...buildProbe(place.draft), ...maybeVars(place, 'task.vars', 100) }];
}

function block(place: Place): Data[] {
  return [{ block: buildBody(place), ...maybeVars(place, 'block.vars', 90) }];
}

/** A loop whose variable is one of those that tasks print. */
function maybeLoop({ draft }: Place): Data {
  if (!draft.chance(20)) return {};
  const loop = Array.from({ length: 1 + draft.below(2) }, () => draft.unique('loop_var#'));
  return { loop, loop_control: { loop_var: draft.pick(['v0', 'v1']) } };
}

function maybeApply(place: Place, idiom: string): Data {
  return place.draft.chance(25) ? { apply: maybeVars(place, `${idiom}.apply`, 100) } : {};
}

function taskFile(place: Place): Data[] {
  const { draft, roleFolder, playbookFolder } = place;
  const write = (name: string): void => {
    const path = `${roleFolder ?? playbookFolder}tasks/${name}.yml`;
    draft.documents.set(path, buildBody(place, path));
  };
  const [prefix, stem] = [roleFolder ? '' : 'tasks/', draft.unique('t')];
  // Old cores refuse an import below an include whose name reads the inventory.
  if (draft.chance(30) && !isAlternative(place)) {
    write(stem);
    return [{ import_tasks: `${prefix}${stem}.yml`, ...maybeVars(place, 'import_tasks.vars', 70) }];
  }
  const file = `${prefix}${buildName(place, stem, write)}.yml`;
  const apply = maybeApply(place, 'include_tasks');
  return [
    {
      include_tasks: 'apply' in apply ? { file, ...apply } : file,
      ...maybeVars(place, 'include_tasks.vars'),
      ...maybeLoop(place),
    },
  ];
}

/** Writes a role that nothing else uses, and returns the place of its tasks. */
function writeRole(place: Place, name: string): Place {
  const { draft, playbookFolder, depth } = place;
  const isInCollection = playbookFolder.startsWith(collectionFolder);
  const roleFolder = `${isInCollection ? collectionFolder : ''}roles/${name}/`;
  const inner = { ...place, roleFolder, path: `${roleFolder}tasks/main.yml` };
  writeVars(draft, `${roleFolder}defaults/main.yml`, 'role.defaults');
  if (draft.chance(30)) writeVars(draft, `${roleFolder}vars/main.yml`, 'role.vars');
  if (isInCollection) writeVars(draft, `roles/${name}/defaults/main.yml`, 'namesake.defaults');
  if (depth === 0 && draft.chance(25)) {
    const path = `${roleFolder}meta/main.yml`;
    const dependency = buildRoleEntry({ ...inner, path, depth: 1 }, []);
    draft.documents.set(path, { dependencies: [dependency] });
  }
  draft.documents.set(inner.path, buildBody(inner));
  return inner;
}

/** An item of `roles` or `dependencies`. Its name can use the `selectors`, which no host changes. */
export function buildRoleEntry(place: Place, selectors: readonly string[]): Data {
  const { draft, path } = place;
  const role = buildName({ ...place, selectors }, draft.unique('r'), (name) => {
    writeRole(place, name);
  });
  const entry = draft.chance(50) ? buildVars(draft, path, 'role.parameter') : {};
  if (!draft.isDecided) {
    Object.assign(entry, maybeVars(place, 'role.entry.vars', 25));
    if (draft.chance(25)) entry.when = draft.pick(conditions);
  }
  return Object.assign(entry, { role });
}

function callRole(place: Place): Data[] {
  const { draft, playbookFolder } = place;
  const action = draft.chance(35) ? 'import_role' : 'include_role';
  const isDynamic = action === 'include_role';
  const naming = isDynamic ? place : { ...place, selectors: [] };
  const part = draft.pick(['name', 'name', 'tasks', 'vars', 'defaults']);
  const stem = draft.unique('r');
  const args: Data = { name: stem };
  if (part === 'name') args.name = buildName(naming, stem, (name) => void writeRole(place, name));
  else {
    const inner = writeRole(place, stem);
    args[`${part}_from`] = buildName(naming, 'other', (name) => {
      const path = `${inner.roleFolder ?? ''}${part}/${name}.yml`;
      if (part === 'tasks') draft.documents.set(path, buildBody(inner, path));
      else writeVars(draft, path, `role.${part}_from`);
    });
  }
  if (isDynamic && playbookFolder.startsWith(collectionFolder))
    args.name = `acme.web.${String(args.name)}`;
  // A public role reaches all hosts.
  const isSameForAll = !isAlternative(place) && !JSON.stringify(args).includes('{{');
  if (isDynamic && draft.chance(45)) args.public = draft.chance(70) && isSameForAll;
  const call = {
    [action]: { ...args, ...(isDynamic && maybeApply(place, action)) },
    ...maybeVars(place, `${action}.vars`),
    ...(isDynamic && maybeLoop(place)),
  };
  return [call, buildProbe(draft)];
}

function rescue(place: Place): Data[] {
  const { draft } = place;
  const condition = draft.pick(conditions);
  const failing = draft.pick([
    () => ({ fail: { msg: 'on purpose' }, when: condition }),
    () => ({ debug: { msg: 'on purpose' }, failed_when: condition }),
    () => ({ ...setFact(place)[0], failed_when: condition }),
  ])();
  const always = draft.chance(30) && { always: buildSetter(place) };
  return [{ block: [failing, ...buildSetter(place)], rescue: buildSetter(place), ...always }];
}

function ignoreFailure(place: Place): Data[] {
  const [task] = setFact(place);
  return [{ ...task, failed_when: place.draft.pick(conditions), ignore_errors: true }];
}

function notify(place: Place): Data[] {
  const { draft, handlers } = place;
  const listen = draft.unique('handler');
  const fact = { [draft.pick(['v0', 'v1'])]: draft.unique('handler#') };
  handlers.push({ set_fact: fact, listen }, { ...buildProbe(draft), listen });
  const task = { debug: { msg: 'notify' }, changed_when: draft.pick(conditions), notify: listen };
  return [task, ...(draft.chance(40) && place.depth === 0 ? [{ meta: 'flush_handlers' }] : [])];
}

function runOnce(place: Place): Data[] {
  if (isAlternative(place)) return setFact(place);
  return place.draft
    .pick([setFact, includeVars])(place)
    .map((task) => ({ ...task, run_once: true }));
}

function register(): Data[] {
  return [{ debug: { msg: 'result' }, register: 'v2' }];
}

function endHost(place: Place): Data[] {
  return [{ meta: 'end_host', when: place.draft.pick(conditions) }, ...buildSetter(place)];
}
