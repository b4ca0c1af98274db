/** `lint/misspelled-path`, in `lint` and in the gate. One mistake gives one finding. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { expectFindings, listFindings, systemWith } from '../support/lint-findings.js';
import { testRepository } from '../support/repository.js';
import { misspelledPaths } from './path-rows.js';
import { base, lines, main, tasks } from './task-rows.js';

describe('lint/misspelled-path', () => {
  for (const [title, files, expected, args] of misspelledPaths)
    it(`${expected.join().includes('warning') ? 'is reported' : 'is silent'} for ${title}`, async () => {
      const system = systemWith({ ...base, ...files });
      const findings = await listFindings(system, args?.split(' ') ?? []);
      expect(findings.filter(({ severity }) => severity === 'error')).to.deep.equal([]);
      expectFindings(
        findings.filter(({ code }) => /misspelled-path|missing-file|not-checked/.test(code)),
        expected,
      );
    });

  for (const [noun, task, wrong, right] of [
    ['file', 'copy: {src: NAME, dest: /out}', 'bannre.txt', 'banner.txt'],
    ['template', `debug: {msg: "{{ lookup('template', 'NAME') }}"}`, 'mtod.j2', 'motd.j2'],
    ['role', 'include_role: {name: NAME}', 'prxoy', 'proxy'],
  ] as const)
    it(`stops the gate once for a new task with a misspelled ${noun}`, async () => {
      const { write, system } = testRepository({
        ...base,
        'roles/app/files/banner.txt': '',
        'roles/app/templates/motd.j2': '',
        'roles/proxy/tasks/main.yml': lines('ping:'),
      });
      write(
        tasks('ping:', `{${task.replace('NAME', wrong)}, when: ansible_os_family == "Debian"}`),
      );
      const args = ['diff', 'HEAD', '--tasks', '--fail-on', 'warning'];
      const { stdout, exitCode } = await runCommandLine(system(), args);
      const text = stdout.replaceAll(/\s+/g, ' ');
      expect(exitCode, stdout).to.equal(1);
      expect(text.match(/lint\/[\w-]+/g), stdout).to.deep.equal(['lint/misspelled-path']);
      for (const part of [
        `${wrong} (did you mean ${right}?) ${main}:2`,
        `The ${noun} does not exist`,
      ])
        expect(text).to.include(part);
    });

  it('yields to the failure of a task that worked, which has the suggestion too', async () => {
    const { write, system } = testRepository({
      ...base,
      ...tasks('copy: {src: banner.txt, dest: /out}'),
      'roles/app/files/banner.txt': '',
    });
    write(tasks('copy: {src: bannre.txt, dest: /out}'));
    const args = ['diff', 'HEAD', '--tasks', '--fail-on', 'warning'];
    const { stdout, exitCode } = await runCommandLine(system(), args);
    expect(exitCode, stdout).to.equal(1);
    expect(stdout)
      .to.include('`bannre.txt` does not exist; did you mean `banner.txt`?')
      .and.not.include('lint/');
  });
});
