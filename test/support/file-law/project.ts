/**
 * A random project whose roles write files. A text is a list of pieces, and an encrypted value is `vault:TEXT`,
 * until `renderProject` writes them for one world: a set of facts and secrets.
 */
import { stringify } from 'yaml';
import { memo } from '../../../src/base/data/memo.js';
import { startDraft, type Data, type Draft } from '../law/draft.js';
import { vaultText } from '../vault.js';
import { buildPiece, buildSecret, buildTemplate } from './templates.js';

export const hostNames = ['h1', 'h2', 'h3'];
export const roleNames = ['app', 'base'];
export const worlds = [0, 1];
export const modes = ['0600', '0640', '0644', '0755'];

const password = 'open sesame';

export interface Project {
  readonly seed: number;
  readonly draft: Draft;
  /** True if facts also decide variables whose names do not say so. */
  readonly isTangled: boolean;
  readonly groups: Readonly<Record<'web' | 'db', string[]>>;
  /** Path → pieces. A file with `sealed` in its name is encrypted. */
  readonly texts: Map<string, string[]>;
}

export const values: Readonly<Record<string, (draft: Draft) => unknown>> = {
  port: ({ below }) => 1 + below(999),
  size: ({ below }) => 1 + below(999),
  label: ({ unique }) => unique('label'),
  extra: ({ unique }) => unique('extra'),
  is_on: ({ chance }) => chance(50),
  peers: ({ below, unique }) => Array.from({ length: below(3) }, () => unique('peer')),
  limits: ({ below, pick }) => ({ soft: below(99), [pick(['hard', 'core'])]: below(99) }),
};

function addSite(draft: Draft, path: string, vars: Data = {}): Data {
  for (const [name, build] of Object.entries(values))
    if (draft.chance(18)) vars[name] = build(draft);
  draft.sites.push({ path, idiom: '', vars });
  return vars;
}

export function buildCondition(draft: Draft): string {
  const decided = ['is_on', 'not is_on', 'port > 400', '"web" in group_names', 'extra is defined'];
  const open = [
    'ansible_os_family == "Debian"',
    'ansible_facts.memtotal_mb > port * 8',
    'run_probe.stdout == "yes"',
    'run_tier is defined',
  ];
  return draft.pick(!draft.isDecided && draft.chance(50) ? open : decided);
}

function addVariables(draft: Draft): void {
  const names = ['port', 'label', 'is_on', 'peers', 'limits'];
  const user = (name: string): Data => ({
    name,
    uid: draft.below(999),
    pin: `${draft.chance(30) ? 'vault:' : ''}${buildSecret(draft)}`,
    shells: ['sh', 'zsh'].slice(draft.below(2)),
  });
  const files: Record<string, Data> = {
    'group_vars/all/main.yml': {
      ...Object.fromEntries(names.map((name) => [name, values[name]?.(draft)])),
      users: ['ann', 'bob'].slice(draft.below(2)).map(user),
      url: 'http://{{ label }}:{{ port }}',
      run_url: 'tcp://{{ ansible_fqdn }}:{{ port }}',
      signing: buildSecret(draft),
      db_password: buildSecret(draft),
      api_key: '{{ vault_key }}',
      sealed: `vault:${buildSecret(draft)}`,
    },
    'group_vars/web.yml': {},
    'group_vars/db.yml': {},
    'host_vars/h1.yml': {},
    'host_vars/h3.yml': draft.chance(50) ? { sealed: `vault:${buildSecret(draft)}` } : {},
  };
  for (const role of roleNames)
    files[`roles/${role}/defaults/main.yml`] = { size: 1 + draft.below(999) };
  for (const [path, vars] of Object.entries(files))
    draft.documents.set(path, addSite(draft, path, vars));
}

/** The tasks that learn something in a run, before the roles. */
function buildProbes({ draft, isTangled }: Project): Data[] {
  const settle = { set_fact: addSite(draft, 'site.yml', { extra: draft.unique('extra') }) };
  const first = draft.chance(40) ? [{ ...settle, when: '"db" in group_names' }] : [];
  if (draft.isDecided) return first;
  const tangle = (path: string, vars: Data): Data =>
    isTangled ? addSite(draft, path, vars) : vars;
  for (const path of ['vars/Debian.yml', 'vars/RedHat.yml']) {
    const vars = { run_package: draft.unique('package') };
    draft.sites.push({ path, idiom: '', vars });
    draft.documents.set(path, tangle(path, vars));
  }
  return [
    ...first,
    { command: 'cat probe.txt', register: 'run_probe' },
    { include_vars: 'vars/{{ ansible_os_family }}.yml' },
    {
      set_fact: tangle('site.yml', { run_tier: 'tier-{{ url }}' }),
      when: 'ansible_facts.memtotal_mb > 4000',
    },
  ];
}

/** Each has the keyword, the part of the destination, and a line that reads the item. */
const loops: readonly (readonly [Data, string, string])[] = [
  [{ loop: '{{ peers }}' }, '{{ item }}', 'item {{ item }} {{ port }}\n'],
  [{ with_items: '{{ users }}' }, '{{ item.name }}', 'item {{ item.uid }} {{ item.pin }}\n'],
  [{ with_dict: '{{ limits }}' }, '{{ item.key }}', 'item {{ item.value }}\n'],
  [
    { with_subelements: ['{{ users }}', 'shells'] },
    '{{ item.0.name }}-{{ item.1 }}',
    'item {{ item.0.uid }} {{ item.1 }}\n',
  ],
];

/** With `rival`, it writes the same destination as another task. */
export function buildTask({ draft, texts }: Project, role: string, rival?: string): Data {
  const name = draft.unique('file');
  const [loop, part = '', line = ''] =
    rival === undefined && draft.chance(25) ? draft.pick(loops) : [];
  const args: Data = { dest: rival ?? `etc/${name}${part && '-'}${part}.conf` };
  const kind = draft.pick(['template', 'template', 'template', 'content', 'src']);
  if (kind === 'template') {
    args.src = `${name}.j2`;
    texts.set(`roles/${role}/templates/${name}.j2`, [
      ...buildTemplate(draft, rival !== undefined),
      line,
    ]);
  } else if (kind === 'src') {
    args.src = `${name}${draft.chance(30) ? '-sealed' : ''}.txt`;
    texts.set(`roles/${role}/files/${String(args.src)}`, [`${buildSecret(draft)}\n`, 'copied 1\n']);
  } else
    args.content = `written 1\n${line}${buildPiece(draft)}`.replace(/^.*(?:\.j2|managed)[^]*/m, '');
  if (draft.chance(50)) args.mode = draft.pick(modes);
  return {
    name,
    [kind === 'template' ? kind : 'copy']: args,
    ...loop,
    ...(draft.chance(rival === undefined ? 25 : 70) && { when: buildCondition(draft) }),
    ...(draft.chance(12) && { vars: addSite(draft, `roles/${role}/tasks/main.yml`) }),
    ...(draft.chance(8) && { no_log: true }),
  };
}

export function buildProject(seed: number): Project {
  const draft = startDraft(seed, seed % 3 === 0);
  const project: Project = {
    seed,
    draft,
    isTangled: !draft.isDecided && draft.chance(35),
    groups: { web: ['h1', 'h2'].slice(draft.below(2)), db: ['h3'] },
    texts: new Map([
      ['group_vars/all/sealed.yml', [`vault_key: ${buildSecret(draft)}\n`]],
      ['files/key.txt', [`${buildSecret(draft)}\n`]],
      ['templates/part.j2', ['part 1 {{ label }}\n']],
      ['templates/macros.j2', ['{% macro listen(at) %}listen 1 {{ at }}{% endmacro %}\n']],
    ]),
  };
  addVariables(draft);
  const probes = buildProbes(project);
  const hasRivals = draft.chance(50);
  for (const role of roleNames) {
    const tasks = Array.from({ length: 1 + draft.below(2) }, () => buildTask(project, role));
    if (hasRivals) tasks.push(buildTask(project, role, 'etc/shared.conf'));
    draft.taskLists.push({ path: `roles/${role}/tasks/main.yml`, tasks });
    draft.documents.set(`roles/${role}/tasks/main.yml`, tasks);
  }
  const play = {
    hosts: 'all',
    gather_facts: !draft.isDecided,
    ...(draft.chance(25) && { vars: addSite(draft, 'site.yml') }),
    pre_tasks: probes,
    roles: [draft.chance(30) ? { role: 'app', when: buildCondition(draft) } : 'app', 'base'],
  };
  draft.plays.push({ path: 'site.yml', play });
  draft.documents.set('site.yml', [play]);
  return project;
}

const ciphertexts = new Map<string, string>();

/** Equal texts get the same ciphertext. */
export function encrypt(text: string): string {
  return memo(ciphertexts, text, () => vaultText(text, password));
}

/** The files before anything is encrypted. They are the same in each run of the test. */
export function listPlainFiles({ seed, draft, groups, texts }: Project): Record<string, string> {
  const yaml = (data: unknown): string =>
    stringify(data, { lineWidth: 0, aliasDuplicateObjects: false, version: '1.1' });
  const sections = Object.entries(groups).flatMap(([name, hosts]) => [`[${name}]`, ...hosts]);
  const tagsOf = (host: string): string[] =>
    Object.entries(groups).flatMap(([name, hosts]) => (hosts.includes(host) ? name : []));
  const hosts = hostNames.map((name) => ({ name, tags: tagsOf(name) }));
  // Ansible always reads the INI file. We mostly read a typed inventory, for which we start no program.
  const isTyped = seed % 10 !== 0;
  // Only under this heading do the hosts keep their order whatever their groups are, as in the typed inventory.
  const heading = isTyped ? ['[all]'] : [];
  return {
    'ansible.cfg': `[defaults]\ninventory = ${isTyped ? 'inventory.yaml' : 'hosts.ini'}\n`,
    '.gitignore': `password.txt\n${isTyped ? 'hosts.ini\n' : ''}`,
    ...(isTyped && { 'inventory.yaml': yaml({ tags: { web: {}, db: {} }, hosts }) }),
    'password.txt': password,
    'hosts.ini': `${[...heading, ...hostNames, ...sections].join('\n')}\n`,
    ...Object.fromEntries([...draft.documents].map(([path, data]) => [path, yaml(data)])),
    ...Object.fromEntries([...texts].map(([path, pieces]) => [path, pieces.join('')])),
  };
}

/** Each world after the first has other texts in all that is encrypted. */
export function renderProject(project: Project, world: number): Record<string, string> {
  const seal = (text: string): string => {
    const own = world === 0 ? text : text.replaceAll(/hush\d+x/g, `$&${world}`);
    return encrypt(own);
  };
  const sealValues = (text: string): string =>
    text.replaceAll(
      /^( *)(\w+): vault:(.*)$/gm,
      (_all, indent: string, key: string, plain: string) =>
        [`${indent}${key}: !vault |`, ...seal(plain).trimEnd().split('\n')].join(`\n${indent}  `),
    );
  return Object.fromEntries(
    Object.entries(listPlainFiles(project)).map(([path, text]) => [
      path,
      path.includes('sealed') ? seal(text) : sealValues(text),
    ]),
  );
}

/** The disks before a run. Each host has the opposite facts in the next world. */
export function renderHosts(world: number): Record<string, string> {
  const entries = hostNames.flatMap((host, index) => {
    const isEven = (index + world) % 2 === 0;
    const facts = {
      ansible_fqdn: `${host}.world${world}.example`,
      ansible_os_family: isEven ? 'Debian' : 'RedHat',
      ansible_memtotal_mb: (world === 0) === index < 2 ? 8000 : 500,
      ansible_disks: ['sda', 'sdb'].slice((index + world) % 3),
    };
    return [
      [`hosts/${host}/facts.json`, JSON.stringify(facts)],
      [`hosts/${host}/probe.txt`, world === 0 ? 'yes' : 'no'],
      [`hosts/${host}/etc/.keep`, ''],
    ] as const;
  });
  return Object.fromEntries(entries);
}
