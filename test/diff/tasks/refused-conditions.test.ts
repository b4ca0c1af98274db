/** A condition that gives no boolean, in `diff --tasks` and `tasks`, with the versions that refuse it and those that do not. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { systemWithSides } from '../../support/diff/diff-edits.js';

const variables = '{full: [a], empty: [], word: "true", flag: true}';

/** `«old→new»` in the tasks gives both sides. */
function run(line: string, tasks: string, version = '2.19.0', settings = '') {
  const side = (part: string) => ({
    'inventory.yaml': `hosts: [{name: web1, vars: ${variables}}]\n`,
    'ansible.cfg': `[defaults]\n${settings}\n`,
    'site.yml': `- hosts: all\n  tasks: [${tasks.replaceAll(/«([^→]*)→([^»]*)»/g, part)}]\n`,
  });
  const system = systemWithSides(side('$1'), side('$2'), version);
  return runCommandLine(system, line.split(' '));
}

const diff = 'diff /old /new --tasks';
const edit = '{command: go, when: full« | length > 0→»}';

describe('a condition that gives no boolean', () => {
  const failing = {
    'for a list': [edit, '`full` gives a list'],
    'for an empty list': ['{command: go, when: empty« | length > 0→»}', '`empty` gives a list'],
    'for a string': ['{command: go, when: word« | bool→»}', '`word` gives a string'],
    'for a number': ['{command: go, when: full | length« > 0→»}', 'gives a number'],
    'after `and`': ['{command: go, when: «full and flag→flag and full»}', 'gives a list'],
    'for an item': ['{command: go, loop: [a], when: item« is truthy→»}', '`item` gives a string'],
    'on a block': ['{block: [command: a, command: b], when: full« is truthy→»}', 'gives a list'],
    'on `set_fact`': ['{set_fact: {a: 1}, when: full« is truthy→»}', 'gives a list'],
    'on `copy`': ['{copy: {dest: /a, content: a}, when: full« is truthy→»}', 'gives a list'],
    'in `changed_when`': ['{command: go, changed_when: full« is truthy→»}', 'gives a list'],
  } as const;
  for (const [title, [tasks, reason]] of Object.entries(failing))
    it(`newly fails ${title}`, async () => {
      const { stdout, exitCode } = await run(diff, tasks);
      expect(stdout).to.match(/^x /m).and.include(reason).and.not.include('no effect was found');
      expect(exitCode).to.equal(1);
    });

  for (const name of ['full', 'empty'])
    it(`is a change when it is repaired for the ${name} list`, async () => {
      const { stdout } = await run(diff, `{command: go, when: ${name}«→ | length > 0»}`);
      expect(stdout)
        .to.include('Changes 1 of 1 host')
        .and.include(`\`${name}\` gave a list`)
        .and.not.include('no effect was found');
      // With the empty list, the task no longer fails, and is now skipped.
      expect(stdout.includes('every host skips it')).to.equal(name === 'empty');
    });

  const harmless = {
    'with an old version': [edit, '2.18.6', ''],
    'with allow_broken_conditionals': [edit, '2.19.0', 'allow_broken_conditionals = true'],
    'after a false one': ['{command: go, when: [not flag, full« is truthy→»]}', '2.19.0', ''],
    'without items': ['{command: go, loop: "{{ empty }}", when: empty« is truthy→»}', '2.19.0', ''],
    'if both sides have it': ['{command: «a→b», when: empty}', '2.19.0', ''],
  } as const;
  for (const [title, [tasks, version, settings]] of Object.entries(harmless))
    it(`is no change ${title}`, async () => {
      const { stdout, exitCode } = await run(diff, tasks, version, settings);
      expect(exitCode, stdout).to.equal(0);
    });

  it('leaves a task that both sides refuse to the usual comparison', async () => {
    const { stdout } = await run(diff, '{name: Go, command: go, when: «empty→full»}');
    expect(stdout).to.include('+ Go  command');
  });

  it('fails in `tasks`, but only with a version that refuses it', async () => {
    const tasks = '{command: a, when: full}, {command: b, when: empty}, {command: c, when: flag}';
    const countFailures = async (version: string) =>
      (await run('tasks web1', tasks, version)).stdout.split(/fails: in `\w+`, a condition gives/)
        .length - 1;
    expect([await countFailures('2.19.0'), await countFailures('2.18.6')]).to.deep.equal([2, 0]);
  });
});
