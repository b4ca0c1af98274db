/** Random projects with the idioms that decide what a task sees. The seed decides everything. */
import { stringify } from 'yaml';
import { buildVars, sizes, startDraft, writeVars, type Data, type Draft } from './draft.js';
import {
  buildProbe,
  buildRoleEntry,
  buildSetter,
  buildSteps,
  collectionFolder,
  isAlternative,
  type Place,
} from './tasks.js';

export const hostNames = ['h1', 'h2', 'h3'];
export const hostPatterns = ['all', 'web', 'db', 'h1', 'web:!db', 'h1:h3', 'web:&db'];
export const typedInventory = 'inventory/inventory.yaml';
/** Ansible always reads this file. Beside a typed inventory, it is a copy that Git ignores. */
export const iniInventory = 'inventory/hosts.ini';

/** Ansible and each command get this file with `-e`. It is mostly empty. */
export const extraVarsFile = 'extra.yml';

export interface Project {
  readonly seed: number;
  readonly draft: Draft;
  readonly inventory: string;
  readonly hosts: readonly { name: string; tags: string[]; vars: { size?: string } }[];
  readonly settings: { mergesMaps: boolean };
  /** Each is run by itself. */
  readonly playbooks: readonly string[];
}

/** Even seeds give decided projects. */
export function buildProject(seed: number): Project {
  const draft = startDraft(seed, seed % 2 === 0);
  const { chance } = draft;
  const inventory = chance(10) ? iniInventory : typedInventory;
  const all = 'inventory/group_vars/all.yml';
  draft.documents.set(all, Object.assign(buildVars(draft, all, 'group_vars'), { size: 'small' }));
  for (const group of ['web', 'db', 'late', 'outer', 'added', 'g_small', 'g_large'])
    if (chance(70))
      writeVars(
        draft,
        `${chance(70) ? 'inventory/' : ''}group_vars/${group}.yml`,
        ['web', 'db'].includes(group) ? 'group_vars' : 'group_vars.filled',
      );
  if (chance(50)) writeVars(draft, 'inventory/host_vars/h2.yml', 'host_vars');
  if (chance(20)) writeVars(draft, extraVarsFile, 'extra_vars');
  else draft.documents.set(extraVarsFile, {});
  const playbooks = chance(20) ? ['site.yml', 'other.yml'] : ['site.yml'];
  for (const path of playbooks) {
    draft.filledGroups.length = 0;
    const length = path === 'site.yml' ? draft.pick([1, 2, 2, 3]) : 1;
    draft.documents.set(path, Array.from({ length }, () => buildEntries(draft, path)).flat());
  }
  const hosts = [
    { name: 'h1', tags: ['web'], vars: { size: 'small' } },
    { name: 'h2', tags: ['web', 'db'], vars: { size: 'large' } },
    { name: 'h3', tags: ['db'], vars: {} },
  ];
  const settings = { mergesMaps: chance(25) };
  const json = JSON.stringify([...draft.documents]);
  // The versions of Ansible disagree if the `_from` files of a role differ between its hosts.
  const isMixed = json.includes('_from":"other_{{ size');
  // A role that some hosts import reaches the others too, if those hosts take part in the run.
  const isShared = [...draft.documents].some(
    ([path, data]) => isAlternative({ path }) && JSON.stringify(data).includes('import_role'),
  );
  // A name in `vars_files` is not followed if a group that the play fills changes its variable.
  const isRenamed =
    /vars_files":[^}]*\{\{ size/.test(json) &&
    [...draft.documents].some(
      ([path, data]) =>
        /group_vars\/(?!all|web|db)/.test(path) && JSON.stringify(data).includes('"size"'),
    );
  // Only older versions expose the `vars` of a role's task to the play, so they may load other files.
  const isExposed = draft.sites.some(
    ({ idiom, vars }) => /^(?:import|include)_role\.vars$/.test(idiom) && 'size' in vars,
  );
  // The parent that one `group_by` gives a group is only possible for the hosts that another adds to that group.
  const groupings = json.match(/"group_by":\{"key":"[^"]*"(?:,"parents")?/g) ?? [];
  const isLinked = new Set(groupings.map((text) => text.endsWith('"parents"'))).size > 1;
  const isDecided =
    draft.isDecided && ![isMixed, isShared, isRenamed, isExposed, isLinked].includes(true);
  return { seed, draft: { ...draft, isDecided }, inventory, hosts, settings, playbooks };
}

/** Path → text. */
export function renderProject(project: Project): Record<string, string> {
  const { draft, inventory, hosts, settings } = project;
  const yaml = (data: unknown): string =>
    stringify(data, { lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });
  const groups = ['web', 'db', 'late'];
  const ini = [
    ...hosts.map(({ name, vars }) => (vars.size ? `${name} size=${vars.size}` : name)),
    ...groups.flatMap((group) => [
      `[${group}]`,
      ...hosts.filter(({ tags }) => tags.includes(group)).map(({ name }) => name),
    ]),
  ];
  const merge = settings.mergesMaps ? 'hash_behaviour = merge\n' : '';
  return {
    'ansible.cfg': `[defaults]\ninventory = ${inventory}\ncollections_path = collections\n${merge}`,
    [iniInventory]: `${ini.join('\n')}\n`,
    ...(inventory === typedInventory && {
      '.gitignore': `${iniInventory}\n`,
      [inventory]: yaml({ tags: Object.fromEntries(groups.map((name) => [name, {}])), hosts }),
    }),
    ...Object.fromEntries([...draft.documents].map(([path, data]) => [path, yaml(data)])),
  };
}

/** A play, or the imports of a playbook with one. */
function buildEntries(draft: Draft, path: string): Data[] {
  const { chance, pick, filledGroups, documents } = draft;
  const pattern = (): string =>
    pick(filledGroups.length > 0 && chance(65) ? filledGroups : hostPatterns);
  const hosts = pattern();
  if (chance(60)) return [buildPlay(draft, path, '', hosts)];
  const name = draft.unique('book');
  const importVars = (): Data => (chance(60) ? buildVars(draft, path, 'import_playbook.vars') : {});
  if (chance(35)) {
    const folder = `${collectionFolder}playbooks/`;
    const own = `${folder}${name}.yml`;
    const galaxy = { namespace: 'acme', name: 'web', version: '1.0.0' };
    documents.set(`${collectionFolder}galaxy.yml`, galaxy);
    documents.set(own, [buildPlay(draft, own, folder, hosts)]);
    return [{ import_playbook: chance(70) ? `acme.web.${name}` : own, vars: importVars() }];
  }
  const own = `${name}.yml`;
  const targets = chance(25) ? [hosts, pattern()] : [hosts];
  const hasDefault = chance(70);
  const template = hasDefault ? "{{ target | default('web') }}" : '{{ target }}';
  documents.set(own, [buildPlay(draft, own, '', template)]);
  return targets.map((target) => ({
    import_playbook: own,
    vars: Object.assign(importVars(), hasDefault && chance(20) ? {} : { target }),
  }));
}

function buildPlay(draft: Draft, path: string, playbookFolder: string, hosts: string): Data {
  const { chance, pick, below, isDecided } = draft;
  const name = draft.unique('play');
  const prompts = !isDecided && chance(30);
  const early = ['size', 'size', 'flavour', ...(prompts ? ['answer', 'answer'] : [])];
  const late = isDecided ? [] : ['picked.msg', "ansible_os_family | default('large')"];
  const selectors = [...early, ...late];
  const place: Place = { draft, path, playbookFolder, depth: 0, selectors, handlers: [] };
  const vars = chance(50) ? buildVars(draft, path, 'play.vars') : {};
  const play = {
    name,
    hosts,
    gather_facts: false,
    ...(!isDecided && chance(25) && { serial: pick([1, 2]) }),
    vars: Object.assign(vars, { flavour: pick(sizes) }),
    ...(prompts && {
      vars_prompt: [
        { name: 'answer', prompt: 'Size', default: pick(sizes) },
        ...(chance(50) ? [{ name: 'v1', prompt: 'Value', default: draft.unique('prompt#') }] : []),
      ],
    }),
    ...(chance(45) && { vars_files: buildVarsFiles({ ...place, selectors: early }) }),
    pre_tasks: [
      ...(isDecided ? [] : [{ debug: { msg: '{{ size }}' }, register: 'picked' }]),
      ...(chance(35) ? buildSetter(place) : []),
      buildProbe(draft),
    ],
    ...(chance(45) && { roles: buildRoles(place) }),
    tasks: buildSteps(place, below(3)),
    post_tasks: [buildProbe(draft)],
    ...(place.handlers.length > 0 && { handlers: place.handlers }),
  };
  draft.plays.push({ path, play });
  return play;
}

function buildRoles(place: Place): Data[] {
  const { draft, path } = place;
  const entry = buildRoleEntry(place, ['flavour']);
  if (draft.chance(70)) return [entry];
  if (draft.chance(50) || 'when' in entry) return [entry, buildRoleEntry(place, [])];
  return [entry, Object.assign(buildVars(draft, path, 'role.parameter'), { role: entry.role })];
}

function buildVarsFiles({ draft, playbookFolder, selectors }: Place): unknown[] {
  const stem = `vars/${draft.unique('f')}`;
  const template = `${stem}_{{ ${draft.pick(selectors)} }}.yml`;
  const hasFallback = draft.chance(30);
  for (const suffix of [...(hasFallback ? [draft.pick(sizes)] : sizes), 'default'])
    writeVars(draft, `${playbookFolder}${stem}_${suffix}.yml`, 'vars_files');
  const fixed = `${stem}_default.yml`;
  return hasFallback ? [[template, fixed]] : draft.pick([[template], [fixed, template], [fixed]]);
}
