/** Hosts of an ordinary inventory that share an ssh control socket, but not their route. No connection is made. */
import { expect } from 'chai';
import { importServers } from '../support/import.js';
import { createProject, listFindings } from '../support/lint-findings.js';

const [oldest] = await importServers(1);

const jump = (gate: string): string => `ansible_ssh_common_args="-J ${gate}"`;
const viaA = jump('gate-a');
const viaB = jump('gate-b');
const viaGate = jump('{{ gate }}');

describe('ansible/shared-socket in an ordinary inventory', () => {
  for (const [title, first, second, count, settings = ''] of [
    ['different jumps', viaA, viaB, 1],
    ['the same jump', viaA, viaA, 0],
    ['one template with different values', `${viaGate} gate=a`, `${viaGate} gate=b`, 1],
    ['one template with the same value', `${viaGate} gate=a`, `${viaGate} gate=a`, 0],
    ['different users', `${viaA} ansible_user=a`, viaB, 0],
    ['a socket of its own', `${viaA} ansible_control_path=/tmp/a-%%C`, viaB, 0],
    ['settings that share no connection', viaA, viaB, 0, '[ssh_connection]\nssh_args = -C\n'],
  ] as const)
    it(`${count === 0 ? 'is silent' : 'warns'} for ${title}`, async () => {
      const files = {
        'ansible.cfg': `[defaults]\ninventory = hosts\n${settings}`,
        hosts: `a ansible_host=192.0.2.3 ${first}\nb ansible_host=192.0.2.3 ${second}\n`,
      };
      const system = oldest.systemIn(createProject(files));
      const env = { ...system.env, ANSIBLE_CONFIG: undefined };
      const findings = await listFindings({ ...system, env }, []);
      const shown = findings.filter(({ severity }) => severity !== 'hint');
      expect(shown.map(({ code, line }) => `${code} ${line}`)).to.deep.equal(
        count === 0 ? [] : ['ansible/shared-socket 2'],
      );
    });
});
