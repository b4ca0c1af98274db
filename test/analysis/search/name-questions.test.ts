/** The other questions about a variable in a whole project, and the files of the inventory in them. */
import { join } from 'node:path';
import { expect } from 'chai';
import { findDefinitions, findSetFor } from '../../../src/analysis/search/definitions.js';
import { findUses, findWrittenUses, lineAround } from '../../../src/analysis/search/uses.js';
import { lineOf } from '../../../src/analysis/playbooks/model.js';
import type { Source } from '../../../src/base/source/source.js';
import { open, task, template } from '../../support/analysis/name-projects.js';

describe('a question about a variable', () => {
  it('searches the files of the inventory once, also outside the project', () => {
    const text = 'a app_port=1 url="{{ app_port }}"\n';
    const project = open({ hosts: text });
    const sources: readonly Source[] = [
      { path: join(project.root, 'hosts'), name: 'hosts', text },
      { path: '/etc/a.ini', name: 'a.ini', text },
      { path: '/etc/b.yml', name: 'b.yml', text: 'plugin: constructed\ncompose: {a: app_port}\n' },
      { path: '/etc/c.ini', name: 'c.ini', text: `a url="{{ vars[kind ~ '_port'] }}"\n` },
    ];
    const { definitions } = findDefinitions(project, 'app_port', sources);
    expect(definitions.map(({ span }) => lineOf(span))).to.deep.equal(['hosts:1', 'a.ini:1']);
    expect(
      findUses(project, 'app_port', sources).uses.map(({ span }) => lineOf(span)),
    ).to.deep.equal(['hosts:1', 'a.ini:1', 'b.yml:2', 'c.ini:1']);
  });

  it('lists a line once although a lookup in it may read anything', () => {
    const project = open(
      template(
        "{{ app_port ~ lookup('vars', a) }}\n{{ lookup('vars', a) }}\n{{ lookup('template', a) }}",
      ),
    );
    const lines = findUses(project, 'app_port').uses.map(
      ({ how, span }) => `${how} ${lineOf(span)}`,
    );
    expect(lines).to.deep.equal([
      'name roles/app/templates/a.j2:1',
      'computed roles/app/templates/a.j2:2',
    ]);
  });

  it('gives the line of each use without its break', () => {
    const project = open({ 'a.j2': 'a {{ app_port }}\r\nb {{ app_port }}\nc {{ app_port }}' });
    const lines = findUses(project, 'app_port').uses.map(({ span }) => lineAround(span));
    expect(lines.map(({ source, start, end }) => source.text.slice(start, end))).to.deep.equal(
      ['a', 'b', 'c'].map((word) => `${word} {{ app_port }}`),
    );
  });

  it('finds the written uses without the files that compute names', () => {
    const project = open({ ...template("{{ vars[kind ~ '_port'] }}"), ...task('when: app_port') });
    expect(findWrittenUses(project, 'app_port').map(({ how }) => how)).to.deep.equal(['name']);
  });

  it('finds the keys that may be meant for a host', () => {
    const paths = [
      'group_vars/db',
      'host_vars/a/b.yml',
      'host_vars/b.yml',
      'etc/a.yaml',
      'etc/a.yml.bak',
      'templates/a.yml',
    ];
    const project = open({
      ...Object.fromEntries(paths.map((path) => [path, 'app_port: 1\n'])),
      'etc/b.yml': 'a: 1\napp_port: 1\n',
      'etc/c.yml': 'a:\n  app_port: 1\n',
    });
    expect(findSetFor(project, 'app_port', 'a').map(lineOf)).to.deep.equal([
      'group_vars/db:1',
      'host_vars/a/b.yml:1',
      'etc/a.yaml:1',
      'etc/b.yml:2',
    ]);
  });
});
