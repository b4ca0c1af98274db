/** On a terminal, `lint` shows source lines. Those of an overridden value and of its winner hide the values. */
import { stripVTControlCharacters } from 'node:util';
import { expect } from 'chai';
import { tool } from '../support/ansible.js';
import { writeFolder } from '../support/plugin.js';
import { runOnTerminal } from '../support/terminal.js';

it('lint prints neither an overridden value nor that of the typed inventory', async () => {
  const folder = writeFolder({
    'inventory.yaml':
      'plugin: inventory-script\nvars:\n  motto: zqv1\n  crest: {a: zqv2}\nhosts: [{name: w1}]\n',
    'group_vars/all.yml': 'motto: zqv3\ncrest: {a: zqv4}\n',
  });
  const { shown } = await runOnTerminal(tool, ['lint', '-i', 'inventory.yaml'], { cwd: folder });
  const text = stripVTControlCharacters(shown);
  expect(text, text).to.include('| motto: ').and.include('| crest: ').and.not.include('zqv');
});
