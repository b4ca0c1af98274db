/** Without hosts, each edited group is compared in every play that reads its variables, up to a limit. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import type { Files } from '../../support/repository.js';
import { reviewWith, setting } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { project } = reviewWith(server);

const letters = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
const ports = (first: number): Files =>
  Object.fromEntries(
    letters.map((letter, index) => [`group_vars/site_${letter}.yml`, `port: ${first + index}\n`]),
  );
const lastPlaybook = (verb: string): Files => ({
  'verify.yml': `- {hosts: db, tasks: [{command: ${verb}}]}\n`,
});

/** A site costs 1,920 calls: 8 plays with 120 items, on two sides. The sixth exceeds the limit. */
const files: Files = {
  ...setting('aws_ec2.yml'),
  ...ports(80),
  ...lastPlaybook('check'),
  'aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n',
  'real.ini': letters.map((name) => `[web_${name}]\n${name}1\n[site_${name}]\n${name}1\n`).join(''),
  'site.yml': letters.map((letter) => `- {hosts: web_${letter}, roles: [app]}\n`).join(''),
  'roles/app/tasks/main.yml':
    '- {command: "open {{ item }} {{ port }}", loop: "{{ range(120) | list }}"}\n',
};
const edit: Files = { ...ports(90), ...lastPlaybook('probe') };

describe('diff with many edited groups and many plays', function () {
  it('names the groups that it leaves out, and still compares their variables and the groups of plays', async () => {
    const { stdout, exitCode } = await project(files, edit).diff('--without-hosts -v');
    expect(exitCode).to.equal(1);
    expect(stdout).to.match(
      /^\? too many .* real hosts with -i.* on a host of site_g or site_h\b/m,
    );
    expect(stdout).to.include('port  87 → 97').and.include('check → probe');
  });

  it('compares all groups with the real hosts, as it advises', async () => {
    const { stdout } = await project(files, edit).diff('-i real.ini -v');
    expect(stdout).to.include('open 0 87 → open 0 97').and.not.include('too many');
  });
});
