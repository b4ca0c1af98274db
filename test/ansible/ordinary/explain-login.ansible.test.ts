/** `explain` on ordinary inventories: the aliases that a connection prefers, `-e`, and a host without variables. */
import { expect } from 'chai';
import { ansibleVersions, temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles } from '../../support/repository.js';

const [oldest] = await importServers(1);
const versions = await ansibleVersions();

const folder = temporaryFolder('logins');
writeFiles(folder, {
  hosts: `bare
[fleet]
linux ansible_user=deploy ansible_port=22 ansible_host=192.0.2.1 ansible_private_key_file=/new
windows ansible_connection=winrm ansible_user=deploy ansible_port=5985
[fleet:vars]
ansible_ssh_user=root
ansible_ssh_port=2222
ansible_ssh_host=192.0.2.2
ansible_ssh_private_key_file=/old
ansible_winrm_port=5986
`,
  'site.yml': '[]\n',
});

/** The host, its plugin, the plugin's option, the general variable, and the value that the plugin takes. */
const settings = [
  ['linux', 'ssh', 'remote_user', 'ansible_user', 'root'],
  ['linux', 'ssh', 'port', 'ansible_port', '2222'],
  ['linux', 'ssh', 'host', 'ansible_host', '192.0.2.2'],
  ['linux', 'ssh', 'private_key_file', 'ansible_private_key_file', '/old'],
  ['windows', 'winrm', 'port', 'ansible_port', '5986'],
  ['windows', 'winrm', 'remote_user', 'ansible_user', 'ann'],
] as const;

const extraVars = ['-e', 'ansible_user=ann'];

interface Explained {
  readonly leaves: readonly { readonly value: string | number }[];
  readonly preferred_aliases?: readonly { readonly value: string | number }[];
}

async function explain(...args: readonly string[]): Promise<string> {
  const line = ['-i', 'hosts', 'explain', ...args];
  const { exitCode, stdout, stderr } = await runCommandLine(oldest.systemIn(folder), line);
  expect(exitCode, stderr).to.equal(0);
  return stdout;
}

describe('explain, on the login of an ordinary inventory', function () {
  for (const [host, plugin, option, variable, expected] of settings)
    it(`says that ${plugin} takes ${expected} as its ${option}`, async () => {
      const text = await explain(host, variable, '--json', ...extraVars);
      const { leaves, preferred_aliases: aliases } = JSON.parse(text) as Explained;
      expect(String((aliases ?? leaves)[0]?.value)).to.equal(expected);
    });

  // The lookup asks the plugin for its option, and `assert` connects to nothing.
  for (const ansible of versions)
    it(`agrees with ${ansible.label}`, async () => {
      const tasks = settings.map(([host, plugin, option, , expected]) => {
        const lookup = `lookup('config', '${option}', plugin_type='connection', plugin_name='${plugin}')`;
        return {
          assert: { that: `${lookup} | string == '${expected}'` },
          when: `inventory_hostname == '${host}'`,
        };
      });
      const plays = temporaryFolder('plays');
      writeFiles(plays, {
        'check.yml': JSON.stringify([{ hosts: 'fleet', gather_facts: false, tasks }]),
      });
      const args = ['-i', 'hosts', `${plays}/check.yml`, ...extraVars];
      const { code, stdout, stderr } = await ansible.run('ansible-playbook', args, { cwd: folder });
      expect(code, stdout + stderr).to.equal(0);
      expect(stdout.match(/All assertions passed/g)).to.have.length(settings.length);
    });

  it('names the alias with its line, and the value that -e replaces once', async () => {
    expect(await explain('linux', 'ansible_user', ...extraVars)).to.include(
      `ansible_user = "ann"; ssh uses ansible_ssh_user = "root" instead
  wins       "ann"  -e:1:14  given with -e
  replaced   "deploy"  hosts:3:20  the host's vars
  beaten by  "root"  hosts:6:18  group fleet
`,
    );
  });

  for (const question of [['bare', 'release'], ['linux', 'vars'], ['release']])
    it(`invents no origin for a variable of -e in \`explain ${question.join(' ')}\``, async () => {
      const text = await explain(...question, '-e', 'release=beta', ...extraVars);
      expect(text).to.include('given with -e').and.not.include('cannot be determined');
    });

  it('says that a host has no variables', async () => {
    expect(await explain('bare')).to.match(/^bare has no variables\n/);
  });
});
