/**
 * A random project whose one role lets the operating system choose its variables and templates, as Galaxy roles do.
 * Nothing else in it reads what the edits change, so no other task can cover for a missed one.
 */
import { startDraft, type Data, type Draft } from '../law/draft.js';
import type { Edit } from './edits.js';
import type { Project } from './project.js';

const systems = ['Debian', 'RedHat'];
const family = 'ansible_facts.os_family';

function buildDefaults({ pick }: Draft): Data[] {
  const file = `{{ ${family} }}.yml`;
  const files = [`{{ ${family} }}-site.yml`, file];
  const name = 'os_vars';
  return [
    pick<Data>([
      { include_vars: { file, name } },
      { include_vars: { file: '{{ item }}', name }, with_first_found: [{ files, skip: true }] },
      {
        include_vars: { file: "{{ lookup('first_found', search) }}", name },
        vars: { search: { files, paths: ['vars'] } },
      },
    ]),
    {
      set_fact: { '{{ item.key }}': '{{ item.value }}' },
      ...pick<Data>([{ with_dict: '{{ os_vars }}' }, { loop: '{{ os_vars | dict2items }}' }]),
      ...pick<Data>([
        { when: "not lookup('varnames', '^' + item.key + '$')" },
        { when: "not lookup('varnames', '^' + item.key + '$')" },
        { when: "lookup('vars', item.key, default='') == ''" },
        {},
      ]),
    },
  ];
}

function buildTemplate({ pick }: Draft): Data[] {
  const write = (src: string): Data => ({ template: { src, dest: 'etc/store.conf' } });
  const choose = (system: string): Data => ({
    set_fact: { chosen: `${system}/store.j2` },
    when: `${family} == '${system}'`,
  });
  return pick([
    [write('{{ source }}')],
    [write('{{ os_vars.source }}')],
    [...systems.map(choose), write('{{ chosen }}')],
    [
      { set_fact: { chosen: '{{ source }}' }, when: 'chosen is not defined' },
      write('{{ chosen | trim }}'),
    ],
    [write(`{{ 'Debian/store.j2' if ${family} == 'Debian' else 'RedHat/store.j2' }}`)],
    [write(`{{ sources[${family}] }}`)],
    [{ ...write('{{ item }}'), with_fileglob: `../templates/{{ ${family} }}/*` }],
    [{ command: `echo {{ ${family} }}` }, write(`{{ [${family}, 'store'] | join('/') }}.j2`)],
  ]);
}

export function buildSystemRole(seed: number): Project {
  const draft = startDraft(seed, false);
  const { documents } = draft;
  const texts = new Map([
    ['roles/system/templates/part.txt', ['part\n']],
    ['roles/system/templates/spare.j2', ['spare\n']],
  ]);
  for (const system of systems) {
    documents.set(`roles/system/vars/${system}.yml`, {
      daemon: draft.unique('daemon'),
      socket: '/run/{{ label }}',
      source: `${system}/store.j2`,
      umask: draft.unique('mask'),
    });
    texts.set(`roles/system/templates/${system}/store.j2`, [
      `${system}\n`,
      system === 'Debian' ? '{{ port }}\n' : "{% include 'part.txt' %}\n",
    ]);
  }
  documents.set('group_vars/all.yml', {
    label: 'a',
    port: 1,
    sources: { Debian: 'Debian/store.j2', RedHat: 'RedHat/store.j2' },
  });
  documents.set('group_vars/web.yml', { umask: 'strict' });
  documents.set('roles/system/tasks/main.yml', [
    ...buildDefaults(draft),
    { command: 'start {{ daemon }}' },
    { command: `listen {{ ${draft.pick(['socket', 'os_vars.socket'])} }}` },
    { command: "mask {{ umask | default('none') }} {{ flags | default('') }}" },
    ...buildTemplate(draft),
  ]);
  documents.set('site.yml', [
    { hosts: 'all', gather_facts: false, pre_tasks: [{ setup: {} }], roles: ['system'] },
  ]);
  return { seed, draft, texts, isTangled: false, groups: { web: ['h1', 'h2'], db: ['h3'] } };
}

const ofGroup = ({ draft }: Project, group: string): Data =>
  draft.documents.get(`group_vars/${group}.yml`) as Data;
const ofSystem = ({ draft }: Project): Data =>
  draft.documents.get(`roles/system/vars/${draft.pick(systems)}.yml`) as Data;

export const systemEdits: Readonly<Record<string, Edit>> = {
  'a value of one system': (project) => (ofSystem(project).daemon = 'other'),
  'a new key of one system': (project) => (ofSystem(project).flags = '-v'),
  'a removed key of one system': (project) => delete ofSystem(project).umask,
  'the source of one system': (project) => (ofSystem(project).source = 'spare.j2'),
  'a file that is found first': (project) => {
    const { umask: _umask, ...rest } = project.draft.documents.get(
      'roles/system/vars/Debian.yml',
    ) as Data;
    project.draft.documents.set('roles/system/vars/Debian-site.yml', rest);
  },
  'a variable that the systems read': (project) => (ofGroup(project, 'all').label = 'b'),
  'a variable that one template reads': (project) => (ofGroup(project, 'all').port = 2),
  'a new override': (project) => (ofGroup(project, 'web').daemon = 'own'),
  'a changed override': (project) => (ofGroup(project, 'web').umask = 'loose'),
  'a removed override': (project) => delete ofGroup(project, 'web').umask,
  'an override of the source': (project) =>
    Object.assign(ofGroup(project, 'web'), { source: 'spare.j2', chosen: 'spare.j2' }),
  'the map of sources': (project) =>
    (ofGroup(project, 'all').sources = { Debian: 'RedHat/store.j2', RedHat: 'Debian/store.j2' }),
  'the template of one system': ({ draft, texts }) =>
    texts.get(`roles/system/templates/${draft.pick(systems)}/store.j2`)?.push('more\n'),
  'a file that one template includes': ({ texts }) =>
    texts.get('roles/system/templates/part.txt')?.push('more\n'),
  'the condition of the defaults': ({ draft }) => {
    const [, task = {}] = draft.documents.get('roles/system/tasks/main.yml') as Data[];
    task.when = "item.key != 'umask'";
  },
};
