/** Real Ansible confirms the rows of `unloadable-rows.ts`. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect } from 'chai';
import { ansibleVersions, type Ansible } from '../support/ansible.js';
import { createProject } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { base, lines, main, play, site, tasks } from './task-rows.js';
import {
  latin1Text,
  loadedFiles,
  lostKeys,
  rendered,
  templatePlaces,
  yamlTexts,
} from './unloadable-rows.js';

async function run(ansible: Ansible, files: Files): Promise<{ code: unknown; output: string }> {
  const cwd = createProject({ ...base, ...files });
  const args = ['-i', 'web1,', '-c', 'local', '--check', 'site.yml'];
  const env = { ANSIBLE_GATHERING: 'explicit' };
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd, env });
  return { code, output: stdout + stderr };
}

/** Runs the tasks in the role `app`, and returns what Ansible prints for each. */
async function runEach(ansible: Ansible, items: readonly string[], files: Files = {}) {
  const marked = items.flatMap((item) => ['{name: next row, meta: noop}', item]);
  const { code, output } = await run(ansible, {
    ...files,
    ...site(play('roles: [app], ignore_errors: true')),
    [main]: lines(...marked),
  });
  expect(code, output).to.equal(0);
  const parts = output.replace(/^PLAY RECAP.*/ms, '').split(/^TASK \[app : next row\].*/m);
  expect(parts).to.have.length(items.length + 1);
  return parts.slice(1);
}

for (const ansible of await ansibleVersions())
  describe(`files that cannot be loaded, in ${ansible.label}`, () => {
    it('refuses the texts that get a warning, and no others', async () => {
      const texts = [...yamlTexts, [latin1Text, 'not UTF-8'] as const];
      const cwd = createProject({});
      const paths = texts.map((_, index) => join(cwd, `${index}.yml`));
      for (const [index, [text]] of texts.entries()) writeFileSync(paths[index] ?? '', text);
      // The loader of all files is called directly, since `include_vars` also walks through the values.
      const script = `import sys
from ansible.parsing.dataloader import DataLoader
for path in sys.argv[1:]:
    try: DataLoader().load_from_file(path); print('loaded')
    except Exception: print('refused')`;
      const { stdout } = await promisify(execFile)(ansible.interpreter, ['-c', script, ...paths], {
        cwd,
        env: ansible.environment,
      });
      expect(stdout.trim().split('\n')).to.deep.equal(
        texts.map(([, finding]) => (finding === undefined ? 'loaded' : 'refused')),
      );
    });

    for (const [path, text, others] of loadedFiles)
      it(`fails on ${path}`, async () => {
        const quiet = tasks('meta: noop');
        const { code, output } = await run(ansible, { ...quiet, ...others, [path]: text });
        expect(code).not.to.equal(0);
        expect(output).to.match(/YAML parsing failed|Syntax Error while loading YAML/);
      });

    it('runs beside a broken file that is only rendered, or lies in a skeleton', async () => {
      const files = { ...rendered, 'roles/_template/defaults/main.yml': 'a: [\n' };
      const { code, output } = await run(ansible, files);
      expect(code, output).to.equal(0);
    });

    it('keeps only the last of two keys', async () => {
      const items = lostKeys.map(([task]) => task);
      for (const output of await runEach(ansible, items))
        expect(output).to.include('kept').and.not.include('lost');
    });

    it('finds a template in files/ only by a path that names that folder', async () => {
      const outputs = await runEach(
        ansible,
        templatePlaces.map(([src]) => `template: {src: ${src}, dest: ./out}`),
        Object.fromEntries(templatePlaces.map(([, path]) => [path, ''])),
      );
      expect(outputs.map((output) => output.includes('Could not find'))).to.deep.equal(
        templatePlaces.map(([, , finding]) => finding !== undefined),
      );
    });
  });
