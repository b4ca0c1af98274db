/** `diff` shows no part of an untouched secret, whichever tasks pass it on to a file. */
import { expect } from 'chai';
import fc from 'fast-check';
import { diffFolders } from '../../support/diff-edits.js';

const secrets = [
  'db_password',
  'motto',
  'account.token',
  'dsn',
  "lookup('file', 'word')",
  'hostvars.web1.db_password',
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

const variables = (pool: number) => ({
  'group_vars/all.yml': `db_password: 1zebra\nmotto: 2zebra\naccount: {token: 3zebra}\ndsn: pg://app:4zebra@db/a\npool: ${pool}\n`,
});

it('diff shows nothing of a secret that passes through set_fact, vars or a loop', async () => {
  const steps = fc.array(
    fc.tuple(fc.constantFrom(...Object.keys(ways)), fc.constantFrom(...changes)),
    { minLength: 1, maxLength: 3 },
  );
  await fc.assert(
    fc.asyncProperty(fc.constantFrom(...secrets), steps, async (secret, chain) => {
      const files: Record<string, string> = {
        'inventory.yaml': 'hosts: [{name: web1}]',
        'files/word': '5zebra',
      };
      const tasks = chain.reduceRight<object[]>(
        (inner, [way, change], index) =>
          ways[way]?.(
            `v${index + 1}`,
            change.replace('X', index === 0 ? `(${secret} ~ pool)` : `v${index}`),
            inner,
            files,
          ) ?? [],
        [{ copy: { dest: '/etc/a', content: `a {{ v${chain.length} }}\n` } }],
      );
      const site = { 'site.yml': `- hosts: all\n  tasks: ${JSON.stringify(tasks)}\n` };
      const { stdout, stderr } = await diffFolders(
        { ...files, ...variables(1), ...site },
        variables(2),
        ['--files', '--all-playbooks'],
      );
      expect(stdout).to.match(/^[~?] \/etc\/a\s/m);
      expect(stdout + stderr).not.to.match(/ebra/i);
    }),
    { numRuns: Number(process.env.SECRET_RUNS ?? 12) },
  );
});
