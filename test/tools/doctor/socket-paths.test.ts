/** What `doctor` reports about the length of the ssh sockets of hosts behind a jump. */
import { expect } from 'chai';
import { maxSocketPath } from '../../../src/base/platform/socket-limit.js';
import { findingsIn } from '../../support/tools/doctor.js';
import { writeFolder } from '../../support/plugin.js';

const inventory = `plugin: inventory-script
hosts:
  - {name: gw}
  - {name: web1, transport: {port: 60022, proxy_jump: "{{ 'gw' }}"}}
`;

/** The characters that the home folder and the user may have together. */
const room = maxSocketPath - 49;
const homeOf = (length: number): string => '/home/'.padEnd(length, 'h');
const user = '[defaults]\nremote_user = deploy\n';
const inConfig = '`control_path_dir` in the section `[ssh_connection]` of ansible.cfg';
const longFolder = homeOf(80);

type Texts = Readonly<Record<string, string>>;

async function warningsIn(files: Texts, env: Texts) {
  const folder = writeFolder({ 'inventory.yaml': inventory, 'ansible.cfg': user, ...files });
  const findings = await findingsIn(folder, { env: { HOME: homeOf(room - 6), ...env } });
  return findings.filter(({ message }) => message.includes('socket'));
}

describe('doctor, about the socket of a host behind a jump,', () => {
  const oneMore = { HOME: homeOf(room - 5) };

  it('says how long the path is, and how long its folder may be', async () => {
    expect(await warningsIn({}, oneMore)).to.deep.equal([
      {
        subject: 'ansible-settings',
        level: 'warning',
        message: `ssh cannot reach host \`web1\` behind a jump: the path of the control socket needs ${maxSocketPath + 1} bytes, but this machine allows ${maxSocketPath}`,
        remedy: `set ${inConfig} to a private folder whose whole path has at most ${maxSocketPath - 43} characters`,
      },
    ]);
  });

  const fixed = { 'inventory.yaml': inventory.replace(`"{{ 'gw' }}"`, 'gw') };

  it('says that a fixed route shares no connection if its folder does not fit', async () => {
    expect(await warningsIn(fixed, { HOME: homeOf(room) })).to.deep.equal([]);
    const [warning] = await warningsIn(fixed, { HOME: homeOf(room + 1) });
    expect(warning).to.include({
      message: `ssh connects anew for each task on host \`web1\` behind a jump: the path of the control socket needs ${maxSocketPath + 1} bytes, but this machine allows ${maxSocketPath}`,
      remedy: `set ${inConfig} to a private folder whose whole path has at most ${maxSocketPath - 37} characters`,
    });
  });

  it('measures a path of `host_vars` in the folder of a route', async () => {
    const files = { ...fixed, 'host_vars/web1.yml': 'ansible_control_path: "%(directory)s/%%C"' };
    const [warning] = await warningsIn(files, { HOME: homeOf(30) });
    expect(warning?.message).to.include('cannot reach host `web1`').and.include('109 bytes');
  });

  const inHostVars = (text: string): Texts => ({ 'host_vars/web1.yml': text });
  const inSsh = (line: string): Texts => ({ 'ansible.cfg': `${user}[ssh_connection]\n${line}\n` });
  const rows: readonly (readonly [title: string, files: Texts, env: Texts, cure?: string])[] = [
    ['accepts a path that just fits', {}, {}],
    ['counts the user of `host_vars`', inHostVars('ansible_user: deployer'), {}, inConfig],
    ['counts bytes', inHostVars('ansible_user: déploy'), {}, inConfig],
    [
      'does not guess a user that is a template',
      inHostVars('ansible_user: "{{ a_long_name }}"'),
      {},
    ],
    ['accepts the cure', inSsh('control_path_dir = /run/ssh'), oneMore],
    ['ignores connections that are not shared', inSsh('ssh_args = -C'), oneMore],
    [
      'ignores a path that the owner chooses',
      inHostVars('ansible_control_path: /run/%%C'),
      oneMore,
    ],
    [
      'names the variable that sets the folder',
      inHostVars(`ansible_control_path_dir: ${longFolder}`),
      {},
      'the variable `ansible_control_path_dir`',
    ],
    [
      'names the environment variable',
      {},
      { ANSIBLE_SSH_CONTROL_PATH_DIR: longFolder },
      'ANSIBLE_SSH_CONTROL_PATH_DIR',
    ],
  ];
  for (const [title, files, env, cure] of rows)
    it(title, async () => {
      const cures = (await warningsIn(files, env)).map(
        ({ remedy = '' }) => /^set (.*) to /.exec(remedy)?.[1],
      );
      expect(cures).to.deep.equal(cure === undefined ? [] : [cure]);
    });
});
