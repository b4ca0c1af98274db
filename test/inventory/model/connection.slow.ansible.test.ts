/** The table of connection plugins agrees with what each ansible-core documents. */
import { expect } from 'chai';
import {
  connectionPlugins,
  type PluginVariables,
} from '../../../src/inventory/model/connection.js';
import { ansibleVersions, moreAnsibleVersions } from '../../support/ansible.js';

const settings = new Map(
  Object.entries({
    host: 'address',
    remote_addr: 'address',
    port: 'port',
    remote_user: 'user',
    password: 'password',
    remote_password: 'password',
    private_key_file: 'keyFile',
    private_key: 'key',
    host_key_checking: 'hostKeyChecking',
    timeout: 'timeout',
    ssh_executable: 'executable',
    ssh_args: 'sshArgs',
    ssh_common_args: 'commonArgs',
    ssh_extra_args: 'extraArgs',
    control_path: 'controlPath',
    control_path_dir: 'controlPathDir',
  }),
);

type Docs = Record<string, { doc: { options?: Record<string, { vars?: { name: string }[] }> } }>;

const versions = [...(await ansibleVersions()), ...(await moreAnsibleVersions(['2.18']))];

describe('the variables of connection plugins', () => {
  it('are those of `ansible-doc`, in its order, in every version that has the setting', async () => {
    // `local` documents no address.
    const { local, ...table }: Record<string, PluginVariables> = connectionPlugins;
    const documented: Record<string, Record<string, string[]>> = {};
    for (const ansible of versions) {
      const args = ['-t', 'connection', '--json', ...Object.keys(table)];
      const { stdout } = await ansible.run('ansible-doc', args);
      for (const [plugin, { doc }] of Object.entries(JSON.parse(stdout) as Docs))
        for (const [option, { vars = [] }] of Object.entries(doc.options ?? {})) {
          const setting = settings.get(option);
          const names = vars.map(({ name }) => name).filter((name) => name.startsWith('ansible_'));
          if (setting === undefined || names.length === 0) continue;
          expect(table[plugin], ansible.label).to.have.deep.property(setting, names);
          (documented[plugin] ??= {})[setting] = names;
        }
    }
    expect(documented).to.deep.equal(table);
    expect(local).to.have.all.keys('address');
  });
});
