/** What a file is, by its path within the project. */
import { posix } from 'node:path';
import { expect } from 'chai';
import { classifyPath, isTemplateFile } from '../../../src/ansible/files/path-kind.js';
import { memorySystem } from '../../support/memory-system.js';

const root = '/tests/templates/roles/p';

const rows: readonly (readonly [path: string, answer: string])[] = [
  ['site.yml', 'other'],
  ['tasks/backup.yml', 'tasks'],
  ['tasks/files/a.yml', 'tasks'],
  ['templates/tasks/main.yml', 'templates'],
  ['inventories/test/group_vars/all/a.yml', 'group_vars'],
  ['test/site.yml', 'other, test'],
  ['roles/web/README.md', 'other'],
  ['roles/web/handlers/main.yml', 'handlers of roles/web'],
  ['roles/web/library/a.py', 'plugins of roles/web'],
  ['roles/web/templates/group_vars/all.yml', 'templates of roles/web'],
  ['roles/web/molecule/default/converge.yml', 'other, test'],
  ['roles/templates/vars/a.yml', 'vars of roles/templates'],
  ['roles/base/files/tasks/main.yml', 'tasks of roles/base/files'],
  ['shared/db/tasks/main.yml', 'tasks of shared/db'],
  ['../installed/defaults/main.yml', 'defaults of ../installed'],
  ['../beside.yml', 'other'],
];

describe('the kind of a file', () => {
  const toPath = (name: string): string => posix.join(root, name);
  const texts = Object.fromEntries(rows.map(([name]) => [toPath(name), '']));
  const project = { root, files: { system: memorySystem(texts, { cwd: root }) } };

  for (const [name, answer] of rows)
    it(`${name}: ${answer}`, () => {
      const { kind, role, isTest } = classifyPath(project, toPath(name));
      const ofRole = role === undefined ? '' : ` of ${posix.relative(root, role)}`;
      expect(`${kind}${ofRole}${isTest ? ', test' : ''}`).to.equal(answer);
    });

  it('is a template in `templates`, or with another extension than those of YAML', () => {
    const templates = ['templates/a.yml', 'roles/a/templates/b', 'a.yml.j2', 'a.d/b.c'];
    const others = ['a.yml', 'a.json.sample', 'a.d/main', 'roles/templates/vars/a.yml'];
    const all = [...templates, ...others];
    expect(all.filter((name) => isTemplateFile(project, toPath(name)))).to.deep.equal(templates);
  });
});
