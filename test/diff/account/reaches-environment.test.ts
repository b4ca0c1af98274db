/** Which changed files make `diff --recursive` read an environment whose own files are the same. */
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { reachesEnvironment } from '../../../src/diff/account/reaches-environment.js';
import { mapBoth } from '../../../src/diff/model/both.js';
import { snapshotOfDisk } from '../../../src/diff/sides/snapshots.js';
import { memorySystem } from '../../support/memory-system.js';

const project: Readonly<Record<string, string>> = {
  'ansible.cfg': '[defaults]\nroles_path = lib\n',
  'site.yml': '- {hosts: all, roles: [app]}\n',
  'lib/app/files/a': '',
  'plain/hosts': 'web1 key=keys/plain.pub\n',
  'plain/hosts.orig': 'web1 key=keys/unused.pub\n',
  'typed/inventory.yaml':
    'include: [../shared/part.inc]\nservices: {app: {file: ../shared/app.inc}}\n',
  'shared/app.inc': 'order: 1\nvars: {key: keys/service.pub}\n',
  'keys/service.pub': '',
  'typed/notes': 'key: keys/unused.pub\n',
  'files/unused': '',
  'shared/part.inc': 'hosts: [{name: web1, vars: {key: keys/typed.pub}}]\n',
  'keys/plain.pub': '',
  'keys/typed.pub': '',
  'keys/unused.pub': '',
  'README.md': '',
};

/** The files that only the old side has, or has with another text. */
const earlier: typeof project = { 'lib/app/files/removed': '', 'former.yml': '- {hosts: all}\n' };

const later: typeof project = { 'former.yml': 'a: 1\n' };

const rows: readonly (readonly [environment: string, changed: string, isReached: boolean])[] = [
  ['plain', 'lib/app/files/a', true],
  ['plain', 'README.md lib/app/files/removed', true],
  ['plain', 'former.yml', true],
  ['plain', 'README.md keys/plain.pub', true],
  ['plain', 'README.md keys/typed.pub keys/unused.pub lib/app/files/never', false],
  ['typed', 'keys/typed.pub', true],
  ['typed', 'keys/service.pub', true],
  ['typed', 'keys/plain.pub keys/unused.pub', false],
  ['plain', 'files/unused', false],
];

describe('a changed file', () => {
  for (const [name, changed, isReached] of rows)
    it(`${isReached ? 'reaches' : 'does not reach'} ${name}: ${changed}`, () => {
      const systems = mapBoth({ old: earlier, new: later }, (own) => {
        const entries = Object.entries({ ...project, ...own });
        return memorySystem(
          Object.fromEntries(entries.map(([path, text]) => [`/p/${path}`, text])),
        );
      });
      const target = `/p/${name}`;
      const typed = name === 'typed' ? [`${target}/inventory.yaml`] : [];
      const origins = mapBoth(systems, (system) => ({
        ...snapshotOfDisk({ system, analysis: openAnalysis(system) }, 'working tree'),
        target,
        environment: {
          sources: [target],
          typed,
          origin: 'found' as const,
          config: '/p/ansible.cfg',
        },
      }));
      const paths = changed.split(' ').map((path) => `/p/${path}`);
      expect(reachesEnvironment(systems.new, origins, paths)).to.equal(isReached);
    });
});

describe('a changed role of a project outside the working directory', () => {
  for (const [settings, folder, config, env] of [
    ['no settings', 'roles', undefined, {}],
    ['its own settings', 'lib', '/p/settings/prod.cfg', {}],
    [
      'the settings of ANSIBLE_CONFIG',
      'lib',
      undefined,
      { ANSIBLE_CONFIG: '/p/settings/prod.cfg' },
    ],
  ] as const)
    it(`reaches an environment with ${settings}`, () => {
      const changed = `/p/${folder}/app/files/a`;
      const system = memorySystem(
        {
          '/p/.git': { folder: true },
          '/p/settings/prod.cfg': '[defaults]\nroles_path = ../lib\n',
          '/p/site.yml': '- {hosts: all, roles: [app]}\n',
          '/p/prod/hosts': 'web1\n',
          [changed]: '',
        },
        { cwd: '/elsewhere', env },
      );
      const origin = {
        ...snapshotOfDisk({ system, analysis: openAnalysis(system) }, 'working tree'),
        target: '/p/prod',
        environment: { sources: ['/p/prod'], typed: [], origin: 'found' as const, config },
      };
      expect(reachesEnvironment(system, { old: origin, new: origin }, [changed])).to.equal(true);
    });
});
