/** `diff` shows no part of an untouched secret, whichever tasks pass it on to a file, and it shows the harmless value beside it. */
import { expect } from 'chai';
import fc from 'fast-check';
import { diffFolders } from '../../support/diff/diff-edits.js';

const secrets = [
  'db_password',
  'account.token',
  'dsn',
  "lookup('file', '.pgpass')",
  'hostvars.web1.db_password',
  'api_token',
  'admin_password',
  'report_login',
];
const changes = ['X', 'X | upper', 'X[1:]', "X.split('/') | join", '[X] | to_json'];

/** Each gives the value of `code` the name `name`, around the tasks that read it. */
const ways: Record<
  string,
  (name: string, code: string, inner: object[], files: Record<string, string>) => object[]
> = {
  fact: (name, code, inner) => [{ set_fact: { [name]: `{{ ${code} }}` } }, ...inner],
  vars: (name, code, inner) => [{ block: inner, vars: { [name]: `{{ ${code} }}` } }],
  item: (name, code, inner) => [
    { set_fact: { [name]: '{{ item }}' }, loop: [`{{ ${code} }}`] },
    ...inner,
  ],
  key: (name, code, inner) => [
    { set_fact: { [name]: '{{ item.key }}' }, with_dict: `{{ {${code}: 1} }}` },
    ...inner,
  ],
  collected: (name, code, inner) => [
    {
      set_fact: { [`${name}s`]: `{{ ${name}s | default([]) + [item] }}` },
      loop: `{{ [${code}, 1] }}`,
    },
    { block: inner, vars: { [name]: `{{ ${name}s[0] }}` } },
  ],
  part: (name, code, inner) => [
    { set_fact: { [`${name}s`]: { a: `{{ ${code} }}`, b: '{{ ansible_fqdn }}' } } },
    { set_fact: { [name]: `{{ ${name}s.a }}` } },
    ...inner,
  ],
  include(name, code, inner, files) {
    files[`${name}.yml`] = JSON.stringify(inner);
    return [
      { include_tasks: `${name}.yml`, loop: [`{{ ${code} }}`], loop_control: { loop_var: name } },
    ];
  },
};

const variables = (pool: number, tree: string) => ({
  'group_vars/all.yml': `db_password: 1zebra
account: {token: 3zebra}
dsn: pg://app:4zebra@db/a
api_token: "{{ vault_api | default('6zebra') }}"
admin_password: "{{ spare }}"
spare: "{{ '7zebra' if pool > 0 else '8zebra' }}"
report_login: 9zebra
pool: ${pool}
tree: ${tree}
`,
});

const pgpass = { template: { src: 'client.j2', dest: '/root/.pgpass' } };

it('diff shows nothing of a secret that passes through set_fact, vars or a loop', async () => {
  const steps = fc.array(
    fc.tuple(fc.constantFrom(...Object.keys(ways)), fc.constantFrom(...changes)),
    { minLength: 1, maxLength: 3 },
  );
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...secrets), steps, async (secret, chain) => {
      const files: Record<string, string> = {
        'inventory.yaml': 'hosts: [{name: web1}]',
        'files/.pgpass': '5zebra',
        'templates/client.j2': 'db:5432:*:app:{{ report_login }}\n',
      };
      const tasks = chain.reduceRight<object[]>(
        (inner, [way, change], index) =>
          ways[way]?.(
            `v${index + 1}`,
            change.replace('X', index === 0 ? `(${secret} ~ pool)` : `v${index}`),
            inner,
            files,
          ) ?? [],
        [{ copy: { dest: '/etc/a', content: `a {{ v${chain.length} }}\ntree {{ tree }}\n` } }],
      );
      const site = { 'site.yml': `- hosts: all\n  tasks: ${JSON.stringify([...tasks, pgpass])}\n` };
      const { stdout, stderr } = await diffFolders(
        { ...files, ...variables(1, 'maple'), ...site },
        variables(2, 'birch'),
        ['--files', '--all-playbooks'],
      );
      expect(stdout).to.match(/^[~?] \/etc\/a\s/m);
      expect(stdout).to.include('"maple" → "birch"');
      expect(stdout + stderr).not.to.match(/ebra/i);
    }),
    { numRuns: Number(process.env.SECRET_RUNS ?? 12) },
  );
});

/** Each puts a text into a project: the secret in plain text, a reference to it, or a harmless word. */
const places: Record<string, (name: string, text: string) => Parts> = {
  variable: (name, text) => ({ vars: `${name}: "${text}"\n` }),
  'part of a variable': (name, text) => ({ vars: `${name}: {mode: fast, word: "use ${text}"}\n` }),
  line: (name, text) => ({ line: `${name} ${text}\n` }),
  command: (name, text) => ({ task: { name, command: `${name} ${text}` } }),
  argument: (name, text) => ({ task: { name, lineinfile: { path: `/etc/${name}`, line: text } } }),
};

interface Parts {
  readonly vars?: string;
  readonly line?: string;
  readonly task?: object;
}

/** A line that stays the same keeps the edits apart. */
function assemble(parts: readonly Parts[]): Record<string, string> {
  const tasks = [
    { template: { src: 'a.j2', dest: '/etc/a' } },
    ...parts.flatMap(({ task }) => task ?? []),
  ];
  return {
    'inventory.yaml': 'hosts: [{name: web1}]',
    'group_vars/all/vault.yml': 'vault_word: !vault "6162"\n',
    'group_vars/all/main.yml': parts
      .map(({ vars = '' }, index) => `${vars}same${index}: 1\n`)
      .join(''),
    'templates/a.j2': parts.map(({ line = '' }, index) => `${line}same ${index}\n`).join(''),
    'site.yml': `- hosts: all\n  tasks: ${JSON.stringify(tasks)}\n`,
  };
}

it('diff hides each copy of what a reference to a secret replaces, and shows the other edits', async () => {
  const place = fc.constantFrom(...Object.keys(places));
  const put = (where: string, name: string, text: string): Parts =>
    places[where]?.(name, text) ?? {};
  await fc.assert(
    fc.asyncProperty(
      place,
      place,
      place,
      fc.boolean(),
      async (secret, copy, harmless, isUndone) => {
        // All old lines of a file that gains a secret are hidden.
        fc.pre(secret !== 'line' || harmless !== 'line');
        const plain = assemble([
          put(secret, 'enter', 'zebra7'),
          put(copy, 'note', 'zebra7'),
          put(harmless, 'tree', 'maple'),
        ]);
        const withReference = assemble([
          put(secret, 'enter', '{{ vault_word }}'),
          {},
          put(harmless, 'tree', 'birch'),
        ]);
        const [before, after] = isUndone ? [withReference, plain] : [plain, withReference];
        const { stdout, stderr } = await diffFolders(before, after, ['--tasks']);
        expect(stdout + stderr, stdout)
          .to.include('maple')
          .and.include('birch')
          .and.not.match(/ebra/i);
      },
    ),
    { numRuns: Number(process.env.SECRET_RUNS ?? 12) },
  );
});
