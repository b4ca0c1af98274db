/** Following any advice of `doctor` to remove something changes nothing that real plays see. `DOCTOR_PROJECTS` sets the number of projects. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { acceptLosses } from '../../support/tools/accept-losses.js';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { findingsIn } from '../../support/tools/doctor.js';
import { writeFiles } from '../../support/repository.js';
import { runPlays } from '../../support/seen-values.js';

const count = Number(process.env.DOCTOR_PROJECTS ?? 12);
type Files = Record<string, string>;

// Few distinct values, so that files often repeat the inventory or each other.
const variables = fc.record(
  {
    a: fc.constantFrom(1, 1, 2),
    m: fc.constantFrom({ p: 1 }, { p: 1, q: 2 }, { p: 1, q: 2 }, { q: 2 }, 3),
  },
  { requiredKeys: [] },
);
const flow = variables.map((values) => JSON.stringify(values));
const paths = ['all.yml', 'web.yml', 'web.json', 'eu/a.yml', 'eu/b.yml']
  .map((name) => `group_vars/${name}`)
  .concat('host_vars/h1.yml', 'host_vars/h2.yml', 'host_vars/localhost.yml');
const project = fc
  .record({
    mode: fc.constantFrom('variables: hosts', 'variables: groups', 'group_variables: true'),
    layers: fc.tuple(flow, flow, flow, flow),
    files: fc.dictionary(fc.constantFrom(...paths), variables, { minKeys: 3 }),
  })
  .map(({ mode, layers: [all, web, eu, own], files }): Files => {
    const lines = (values: object) =>
      Object.entries(values).map(([name, value]) => `${name}: ${JSON.stringify(value)}\n`);
    return {
      ...Object.fromEntries(
        Object.entries(files).map(([path, each]) => [path, lines(each).join('')]),
      ),
      'inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {${mode}, ${acceptLosses}}
vars: ${all}
tags: {web: {order: 1, vars: ${web}}, eu: {order: 2, vars: ${eu}}}
hosts: [{name: h1, tags: [web, eu]}, {name: h2, tags: [web], vars: ${own}}, {name: h3, tags: [web, eu]}]
`,
      'site.yml': `- hosts: all:localhost
  gather_facts: false
  tasks:
    - debug: {msg: "SAW {{ inventory_hostname }} {{ [a | default('unset'), m | default('unset')] | to_json | b64encode }}"}
`,
    };
  });

function write(files: Files): string {
  const folder = temporaryFolder('project');
  writeFiles(folder, files);
  chmodSync(join(folder, 'inventory.yaml'), 0o755);
  return folder;
}

/** Each piece of advice to remove something: a file, and a variable unless the whole file goes. */
async function listAdvice(files: Files, env: Files) {
  const findings = await findingsIn(write(files), { env });
  return findings
    .filter(({ subject, remedy = '' }) => subject.endsWith('-vars') && /\bremove\b/.test(remedy))
    .flatMap(({ message, remedy = '' }): { path: string; name?: string }[] => {
      const whole = /: rm (.*)/.exec(remedy)?.[1];
      if (whole !== undefined) return whole.split(' ').map((path) => ({ path }));
      const path = paths.find((each) => message.includes(each)) ?? expect.fail(message);
      return [...message.matchAll(/`([am])`/g)].map(([, name = '']) => ({ path, name }));
    });
}

function follow(files: Files, advice: Awaited<ReturnType<typeof listAdvice>>): Files {
  const changed = new Map(Object.entries(files));
  for (const { path, name } of advice)
    if (name === undefined) changed.delete(path);
    else changed.set(path, changed.get(path)?.replace(new RegExp(`^${name}:.*\n`, 'm'), '') ?? '');
  return Object.fromEntries(changed);
}

it('doctor keeps a merged map that hides a number in the same folder', async () => {
  const files = {
    'inventory.yaml': `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {variables: groups}
tags: {eu: {vars: {a: 1, m: {p: 1}}}}
hosts: [{name: "h[1:3]", tags: [eu]}]
`,
    'group_vars/eu/b.yml': 'm: {p: 1}\n',
  };
  const env = { ANSIBLE_HASH_BEHAVIOUR: 'merge' };
  expect(await listAdvice(files, env)).to.deep.equal([{ path: 'group_vars/eu/b.yml' }]);
  expect(await listAdvice({ ...files, 'group_vars/eu/a.yml': 'm: 3\n' }, env)).to.deep.equal([]);
});

describe('the advice of doctor to remove values changes nothing that plays see,', function () {
  this.timeout(60_000 + count * 10_000);

  for (const behaviour of ['replace', 'merge'])
    it(`with hash_behaviour = ${behaviour}`, async () => {
      const env = { ANSIBLE_HASH_BEHAVIOUR: behaviour };
      const trials: Files[] = [];
      for (const files of fc.sample(project, count * 4)) {
        const advice = await listAdvice(files, env);
        if (advice.length === 0 || trials.length >= (count / 2) * 3) continue;
        const [some = []] = fc.sample(fc.subarray(advice, { minLength: 1 }), 1);
        trials.push(files, follow(files, advice), follow(files, some));
      }
      expect(trials).to.not.be.empty;
      const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');
      const plays = await runPlays(
        ansible,
        trials.map(write),
        ['-i', 'inventory.yaml', 'site.yml'],
        env,
      );
      for (const [index, { seen, output }] of plays.entries()) {
        const original = index - (index % 3);
        const label = JSON.stringify([trials[original], trials[index], output], null, 1);
        expect(seen, label).to.have.keys('h1', 'h2', 'h3', 'localhost');
        expect(seen, label).to.deep.equal(plays[original]?.seen);
      }
    });
});
