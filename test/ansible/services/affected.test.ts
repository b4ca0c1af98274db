/** The files of services that `affected` follows. */
import { expect } from 'chai';
import { openFiles } from '../../../src/ansible/files/files.js';
import { affectedEnvironments } from '../../../src/analysis/discover/affected-environments.js';
import { memorySystem } from '../../support/memory-system.js';

const files = {
  '/p/inventory.yaml': 'hosts: []\nservices: {app: {order: 1, file: services/app.yaml}}\n',
  '/p/services/app.yaml': `pre_tasks: pre.yml
post_tasks: removed.yml
roles: [web, removed]
configs:
  a: {path: /a, copy: {file: a.bin}}
  b: {path: /b, template: {inline: "{% include 'head.j2' %}"}}
`,
  '/p/services/a.bin': '',
  '/p/services/templates/head.j2': '',
  '/p/services/pre.yml': '- import_tasks: inner.yml\n',
  '/p/services/inner.yml': `- copy: {src: key.pub, dest: /key}
- copy: {src: banner, dest: /banner}
- template: {src: motd, dest: /motd}
`,
  '/p/services/files/banner': '',
  '/p/services/files/motd': '',
  '/p/services/templates/motd': '',
  '/p/services/key.pub': '',
  '/p/roles/web/meta/main.yml': 'dependencies: [base]\n',
  '/p/roles/base/files/motd': '',
  '/p/roles/unused/tasks/main.yml': '',
};

describe('an inventory with services', () => {
  for (const [file, isAffected] of [
    ['services/a.bin', true],
    ['services/templates/head.j2', true],
    ['services/pre.yml', true],
    ['services/inner.yml', true],
    ['services/key.pub', true],
    ['services/files/banner', true],
    ['services/templates/motd', true],
    ['services/files/motd', false],
    ['services/removed.yml', true],
    ['roles/base/files/motd', true],
    ['roles/removed/tasks/main.yml', true],
    ['roles/unused/tasks/main.yml', false],
  ] as const)
    it(`is ${isAffected ? '' : 'not '}affected by ${file}`, () => {
      const typed = ['/p/inventory.yaml'];
      const environment = { sources: typed, typed, origin: 'named', config: undefined } as const;
      const project = openFiles(memorySystem(files, { cwd: '/p' }));
      const affected = affectedEnvironments(project, [environment], [`/p/${file}`]);
      expect(affected.has(environment)).to.equal(isAffected);
    });
});
