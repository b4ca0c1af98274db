/** A repository that is itself the role that its playbook names. */
import { expect } from 'chai';
import { join } from 'node:path';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';
import { below } from '../../support/diff/review-project.js';

const meta = (fields: string): Files => ({ 'meta/main.yml': `galaxy_info: {${fields}}\n` });

/** Reviews an edit of the role in `folder`, which its playbook calls `name`. */
async function review(folder: string, name: string, files: Files) {
  const repository = testRepository(
    below(folder, {
      'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
      'site.yml': `- {hosts: all, roles: [${name}]}\n`,
      'tasks/main.yml': '- command: start\n',
      ...files,
    }),
  );
  repository.write(below(folder, { 'tasks/main.yml': '- command: stop\n' }));
  const system = repository.system();
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const inFolder = overlay(system, { env, cwd: join(repository.root, folder) });
  return (await runCommandLine(inFolder, ['diff', '--tasks', '-v'])).stdout;
}

type Row = readonly [folder: string, name: string, files: Files];

describe('the role that holds its playbook', () => {
  const guessed: readonly Row[] = [
    ['.', 'kiln', meta('role_name: kiln')],
    ['.', 'acme.kiln', meta('role_name: kiln, namespace: acme')],
    ['.', 'ansible-role-kiln', meta('role_name: kiln')],
    ['.', 'GAS-KILN', meta('role_name: gas_kiln')],
    ['ansible-role-kiln', 'kiln', {}],
    ['ansible-role-kiln', 'acme.kiln', {}],
    ['acme.kiln', 'kiln', {}],
  ];
  for (const [folder, name, files] of guessed)
    it(`is read as ${name} in ${folder}`, async () => {
      expect(await review(folder, name, files))
        .to.include('start → stop')
        .and.include(`link the folder . as ${name} in a folder of roles_path`);
    });

  const missing: readonly Row[] = [
    ['.', 'oven', meta('role_name: kiln')],
    ['.', 'rival.kiln', meta('role_name: kiln, namespace: acme')],
    ['.', 'kiln', { ...meta('role_name: kiln'), 'requirements.yml': '- kiln\n' }],
  ];
  for (const [folder, name, files] of missing)
    it(`is not read as ${name}, and the review names the remedy`, async () => {
      expect(await review(folder, name, files))
        .to.match(/if it is the role that has this file, link the folder .* in a folder of/)
        .and.not.include('start → stop');
    });

  it('yields to another role of that name', async () => {
    const files = { ...meta('role_name: kiln'), 'lib/kiln/tasks/main.yml': '- command: idle\n' };
    expect(await review('.', 'kiln', files))
      .to.include('add lib to roles_path')
      .and.not.include('start → stop');
  });
});
