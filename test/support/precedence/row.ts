/**
 * Small projects in which several places set `x` for the host `h`. Each value names its place.
 * `SHOW` stands for the one task that reads `x`.
 */
export interface PrecedenceRow {
  readonly title: string;
  readonly files: Readonly<Record<string, string>>;
  /**
   * What `explain` says where `SHOW` is: the winner or `UNSET`, then after `or` each possible value.
   * `?` is a value that is not written down, and `UNREAD` stands for what could not be read.
   */
  readonly says: string;
  /** What the task sees, the last time that it runs, on the oldest and on the newest core. */
  readonly sees: readonly [oldest: string, newest: string];
  readonly env: Readonly<Record<string, string>>;
  readonly playbook: string;
  readonly inventory: string;
  /** The role that has `SHOW`, if any. */
  readonly role: string | undefined;
}

export type Part = PrecedenceRow['files'];

const show = `{debug: {msg: "SAW {{ inventory_hostname }} {{ x | default('UNSET') | to_json | b64encode }}"}}`;

/** `answer` is `says`, followed by `: SEEN` or `: OLDEST, NEWEST` if it has several values. */
export function row(title: string, answer: string, ...parts: readonly Part[]): PrecedenceRow {
  const [says = '', seen = says] = answer.split(': ');
  const [oldest = '', newest = oldest] = seen.split(', ');
  const written = Object.assign({}, play('tasks: [SHOW]'), ...parts) as Part;
  const all = 'inventory/hosts' in written ? written : { ...typed(''), ...written };
  const find = (test: (path: string) => boolean): string => Object.keys(all).findLast(test) ?? '';
  const texts = Object.entries(all).map(([path, text]) => [
    path,
    `${text.replace('SHOW', show)}\n`,
  ]);
  return {
    title,
    says,
    sees: [oldest, newest],
    files: Object.fromEntries(texts) as Part,
    env: {},
    playbook: find((path) => path.endsWith('site.yml')),
    inventory: find((path) => /^inventory\/(?:hosts|inventory\.yaml)$/.test(path)),
    role: /^roles\/(\w+)/.exec(find((path) => all[path]?.includes('SHOW') === true))?.[1],
  };
}

export function typed(sections: string, hostFields = ''): Part {
  return {
    'inventory/inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
${sections.includes('tags:') ? '' : 'tags: {g: {}}'}
${sections}
hosts: [{name: h, tags: [g], ${hostFields}}]`,
  };
}

export const ini = (text: string): Part => ({ 'inventory/hosts': text });
export const playsIn = (path: string, ...list: readonly string[]): Part => ({
  [path]: list.map((keys) => `- {hosts: all, gather_facts: false, ${keys}}`).join('\n'),
});
export const play = (...list: readonly string[]): Part => playsIn('site.yml', ...list);
export const file = (name: string): Part => ({ [`${name}.yml`]: `x: ${name}` });
export const defaults = (role: string): Part => ({
  [`roles/${role}/defaults/main.yml`]: `x: ${role}/defaults`,
});
export const vars = (role: string): Part => ({
  [`roles/${role}/vars/main.yml`]: `x: ${role}/vars`,
});
export const tasks = (role: string, list = 'SHOW'): Part => ({
  [`roles/${role}/tasks/main.yml`]: `[${list}]`,
});
export const needs = (role: string, list: string): Part => ({
  [`roles/${role}/meta/main.yml`]: `dependencies: [${list}]`,
});
export const setFact = '{set_fact: {x: fact}}';
export const onHost = typed('', 'vars: {x: host}');

export const set = (value: string, keys = ''): string => `{set_fact: {x: "${value}"}, ${keys}}`;
/** One play with these tasks, and then `SHOW`. */
export const after = (list: string, keys = ''): Part =>
  play(`${keys === '' ? '' : `${keys}, `}tasks: [${list}, SHOW]`);
/** These plays, and then one for all hosts that has `SHOW`. */
export const afterPlays = (...list: readonly string[]): Part => ({
  'site.yml': [...list, 'hosts: all, tasks: [SHOW]']
    .map(
      (keys) => `- {${/gather_|import_playbook/.test(keys) ? '' : 'gather_facts: false, '}${keys}}`,
    )
    .join('\n'),
});
/** A play that gathers facts. `ansible_system` is `Linux`. */
export const withFacts = (list: string, keys = ''): Part =>
  afterPlays(`hosts: all, gather_subset: [min], tasks: [${list}], ${keys}`);
export const files = (names: string): Part =>
  Object.fromEntries(names.split(' ').map((name) => [`${name}.yml`, `x: ${name}`]));
/** Conditions that only a run decides, since `-e` may set the variable. */
export const [mayHold, mayFail] = ['when: flag is undefined', 'when: flag is defined'];
/** The host `first` comes before `h`. Each has its name in `y`. */
export const twoHosts: Part = {
  'inventory/inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
tags: {g: {}, other: {}}
hosts: [{name: first, tags: [other], vars: {y: first}}, {name: h, tags: [g], vars: {y: h}}]`,
};
/** The file `t.yml` and the role `a` each have `setFact`. */
export const inFile = { 't.yml': `[${setFact}]` };
export const inRole = tasks('a', setFact);
export const isOn = typed('', 'vars: {active: true, word: text}');
export const hostY = typed('', 'vars: {y: a}');
/** The value of `y` for `h`, written so that only a run decides it. */
export const open = '{{ (ansible_facts.peers | default(hostvars)).h.y }}';
export const merging = (own: PrecedenceRow): PrecedenceRow => ({
  ...own,
  env: { ANSIBLE_HASH_BEHAVIOUR: 'merge' },
});

/** The same row for the `defaults/` and the `vars/` of roles. `PART` stands for either. */
export function forBoth(
  title: string,
  answer: string,
  roles: string,
  ...parts: readonly Part[]
): PrecedenceRow[] {
  return Object.entries({ defaults, vars }).map(([part, write]) =>
    row(
      `${title} (${part})`,
      answer.replaceAll('PART', part),
      ...roles.split(' ').map(write),
      ...parts,
    ),
  );
}
