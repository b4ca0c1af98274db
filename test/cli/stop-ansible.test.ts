/** Which callers get the answer that stops Ansible, and which keep the failure. */
import { expect } from 'chai';
import { overlay } from '../../src/base/platform/system.js';
import { stopAnsible } from '../../src/cli/ansible/stop-ansible.js';
import { memorySystem } from '../support/memory-system.js';

const failure = { exitCode: 1, stdout: '', stderr: 'the cause\n' } as const;
const play = '/venv/bin/python3.12 /venv/bin/ansible-playbook site.yml';

function answer(line: string, parent: string | undefined, mayPipeInput = false) {
  const base = memorySystem({ '/a.yaml': '#!/usr/bin/env -S inventory-script --tag ${TAG}\n' });
  const describeParent = () =>
    parent === undefined ? undefined : { command: parent.split(' '), mayPipeInput };
  const system = overlay(base, { machine: () => ({ ...base.machine(), describeParent }) });
  return stopAnsible(system, line.split(' '), failure);
}

describe('a failed --list', () => {
  for (const [line, parent] of [
    ['--list', play],
    ['/a.yaml --list', play],
    ['--tag web /a.yaml --list', play],
    ['--list', '/usr/libexec/platform-python -sP /usr/bin/ansible all -m ping'],
    ['--list', '/Python.app/Contents/MacOS/Python -X utf8 -Wignore /bin/ansible-inventory --list'],
    ['--list', 'python3 -Im ansible playbook site.yml'],
    ['--list', 'python3 -mansible console'],
  ] as const)
    it(`stops the loader: \`${line}\` from \`${parent}\``, () => {
      const { exitCode, stdout, stderr } = answer(line, parent);
      expect([exitCode, stderr.split('\n')[0]]).to.deep.equal([0, 'the cause']);
      expect(stdout).to.include('{"children":["all"]}');
    });

  for (const [line, parent, mayPipeInput] of [
    ['--list', play, true],
    ['--list', undefined],
    ['/a.yaml --list --plugin-format=2', play],
    ['-i /a.yaml --list', play],
    ['--compact --list', play],
    ['--list', 'sh /bin/ansible-playbook'],
    ['--list', 'python3'],
    ['--list', 'python3 -c ansible'],
    ['--list', 'python3 - ansible'],
    ['--list', 'python3 report.py ansible'],
    ['--list', 'python3 /bin/ansible-lint'],
    ['--list', 'python3 -E /tmp/driver/ansible.py'],
    ['--list', 'python3 /bin/ansible-inventory --version'],
  ] as const)
    it(`stays a failure: \`${line}\` from \`${parent}\`${mayPipeInput ? ' with a pipe' : ''}`, () => {
      expect(answer(line, parent, mayPipeInput)).to.equal(failure);
    });
});
