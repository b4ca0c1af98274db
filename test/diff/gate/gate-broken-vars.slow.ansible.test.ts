/** The gate on files of `group_vars` and `host_vars` at which Ansible gives up on an ordinary inventory. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { reviewWith } from '../../support/diff/review-project.js';
import { greets, play } from './gate-projects.js';

const [server] = await importServers(1);
const { runIn } = reviewWith(server);

const project = {
  'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
  'hosts.ini': '[web]\nweb1\n',
  'site.yml': play(greets),
};
const broken = 'port: [80\n';

interface Row {
  readonly title: string;
  readonly files: Files;
  readonly edit: Files;
  readonly flags?: readonly string[];
  readonly exitCode: number;
  readonly says: string;
}

const rows: readonly Row[] = [
  {
    title: 'fails for a new syntax error',
    files: {},
    edit: { 'host_vars/web1.yml': broken },
    exitCode: 1,
    says: 'x `host_vars/web1.yml` has an error in line 1',
  },
  {
    title: 'fails without hosts',
    files: { 'hosts.ini': undefined, 'group_vars/db.yml': 'port: 80\n' },
    edit: { 'group_vars/db.yml': broken },
    flags: ['--without-hosts'],
    exitCode: 1,
    says: 'x `group_vars/db.yml` has an error in line 1',
  },
  {
    title: 'fails for a list behind a link',
    files: { 'group_vars/web.yml': { linkTo: '../shared.yml' }, 'shared.yml': 'port: 80\n' },
    edit: { 'shared.yml': '- port: 80\n' },
    exitCode: 1,
    says: 'x `shared.yml` is not a map of variables',
  },
  {
    title: 'passes for the commit that mends the file',
    files: { 'group_vars/web.yml': broken },
    edit: { 'group_vars/web.yml': 'port: 80\n' },
    exitCode: 0,
    says: 'The gate passes',
  },
  {
    title: 'does not pass if a host joins a group whose file was broken before',
    files: { 'group_vars/db.yml': broken },
    edit: { 'hosts.ini': '[db]\nweb1\n' },
    exitCode: 2,
    says: 'has errors',
  },
];

describe('the gate, with a broken file of variables beside an ordinary inventory', () => {
  for (const { title, files, edit, flags = [], exitCode, says } of rows)
    it(title, async () => {
      const { root, write } = testRepository({ ...project, ...files });
      write(edit);
      const run = await runIn(root, `--tasks --fail-on failure ${flags.join(' ')}`);
      expect(run.stdout + run.stderr).to.include(says);
      expect(run.exitCode).to.equal(exitCode);
    });
});
