/** Whatever happens to the files and settings of a project, the answers with and without the cache are equal. */
import { expect } from 'chai';
import fc from 'fast-check';
import { importServers } from '../../support/import.js';
import { cachedProject } from '../../support/cache/reply-cache.js';

const [server] = await importServers(1);
const runs = Number(process.env.CACHE_RUNS ?? 4);

const config = (line: string): string => `[defaults]\ninventory = inventory\n${line}\n`;
const start = {
  'ansible.cfg': config(''),
  'inventory/hosts': '[web-a]\nh1\nh2 m="{\'i\': 1}"\n',
  'group_vars/all.yml': 'm: {a: 1}\n',
};

const edit = fc.oneof(
  fc.tuple(
    fc.constantFrom(
      'group_vars/all.yml',
      'group_vars/all/a.yml',
      'group_vars/web-a.yaml',
      'inventory/group_vars/web-a.yml',
      'host_vars/h1.yml',
      'inventory/host_vars/h2.yml',
    ),
    fc.constantFrom('m: {a: 2}\n', 'm: {b: 3}\n', 'm: 1\nm: 2\n', '[1]\n', undefined),
  ),
  fc.tuple(
    fc.constantFrom('inventory/more', 'inventory/more.bak'),
    fc.constantFrom('[db]\nh1 m=4\nh3\n', '[db]\nh2\n[db:vars]\nm=5\n', undefined),
  ),
  fc.tuple(
    fc.constant('ansible.cfg'),
    fc
      .constantFrom(
        '',
        'hash_behaviour = merge',
        'force_valid_group_names = always',
        'yaml_valid_extensions = .yml',
        'inventory_ignore_extensions = .old',
        'playbook_dir = inventory',
      )
      .map(config),
  ),
);
const question = fc.constantFrom('explain h1 --json', 'explain h2 --json', 'hosts --vars', 'lint');
const step = fc.tuple(fc.option(edit, { freq: 3 }), question);

describe("the cache of Ansible's replies", () => {
  it('changes no answer', async function () {
    let hits = 0;
    await fc.assert(
      fc.asyncProperty(fc.array(step, { minLength: 6, maxLength: 6 }), async (steps) => {
        const project = cachedProject((cwd) => server.realSystemIn(cwd), start);
        await project.run('hosts');
        for (const [change, line] of [[null, 'explain h2 --json'] as const, ...steps]) {
          if (change !== null) project.write({ [change[0]]: change[1] });
          const [cached, fresh] = await Promise.all([
            project.run(line),
            project.run(`${line} --no-cache`),
          ]);
          expect(cached.output).to.deep.equal(fresh.output);
          hits += fresh.starts - cached.starts;
        }
      }),
      { numRuns: runs, endOnFailure: true },
    );
    expect(hits).to.be.greaterThan(0);
  });
});
