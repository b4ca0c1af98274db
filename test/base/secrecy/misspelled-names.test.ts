/** A slip in the name of a secret does not make its value public, and a word that is merely near one hides nothing. */
import { expect } from 'chai';
import { respell } from '../../../src/base/secrecy/misspelled-names.js';
import { classifyName, nameHint } from '../../../src/base/secrecy/secret-names.js';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders } from '../../support/diff/diff-edits.js';
import { memorySystem } from '../../support/memory-system.js';

describe('a misspelled name', () => {
  const slips = {
    password: 'pasword passwrod pssword psasword paswrd PGPASWORD dbPasword url-pasword pasword2',
    passwords: 'paswords db_passowrds',
    other: 'paswd pasphrase client_secert api_tokne api_toekn api_kye ansible_become_pas',
  };
  for (const [meant, names] of Object.entries(slips))
    for (const name of names.split(' '))
      it(`${name} names a secret`, () => {
        expect(classifyName(name)).to.equal(meant === 'passwords' ? 'secrets' : 'secret');
      });

  const others = `passed checks_passed taken woken secretary secrete passport passive keyword broken
    apt_key db_path db_parts ssh_port tokenizer pasword_file tokn_ttl tokens_per_second`;
  for (const name of others.split(/\s+/))
    it(`${name} names none`, () => {
      expect(classifyName(name)).to.equal(undefined);
    });

  it('is never overlooked by the quick search of a text', () => {
    const names =
      'password passphrase passwd secret token apikey credential api_key private_key access_key become_pass ssh_pass db_pass';
    const twins = names.split(' ').flatMap((name) =>
      Array.from(name, (letter, at) => {
        const [before, after] = [name.slice(0, at), name.slice(at + 1)];
        const swapped = after.charAt(0) + letter + after.slice(1);
        return [after, `x${after}`, `x${letter}${after}`, swapped].map((rest) => before + rest);
      }).flat(),
    );
    const corrected = twins.filter((twin) => respell(twin) !== twin);
    expect(corrected.length).to.be.above(300);
    expect(corrected.filter((twin) => !nameHint.test(twin))).to.deep.equal([]);
  });
});

describe('the value of a misspelled secret', () => {
  const play = (task: string): string => `- hosts: all\n  tasks:\n    - ${task}\n`;
  const base = { 'inventory.yaml': 'hosts: [{name: web1}]\n', 'site.yml': play('ping: {}') };
  const ofVariable = (vars: string, code: string): Record<string, string> => ({
    'group_vars/all.yml': `${vars}\n`,
    'site.yml': play(`copy: {dest: /etc/app, content: "seen {{ ${code} }}"}`),
  });
  const rows: Record<string, Record<string, string>> = {
    'an argument': { 'site.yml': play('user: {name: seen, pasword: hush1}') },
    'an argument in the short form': { 'site.yml': play('user: name=seen passwrod=hush1') },
    'an argument that is cut short': { 'site.yml': play('user: {name: seen, passw: hush1}') },
    'a flag': { 'site.yml': play('command: seen --pasword hush1') },
    'the environment': { 'site.yml': play('{command: seen, environment: {PGPASWORD: hush1}}') },
    'a line of a file': { 'site.yml': play('copy: {dest: /seen, content: "secert = hush1"}') },
    'a variable': ofVariable('db_pasword: hush1', 'db_pasword'),
    'a variable that nothing reads': ofVariable('db_pasword: hush1', "db_password | default('')"),
    'a key of a variable': ofVariable('db: {api_tokne: hush1}', 'db.api_tokne'),
    'a map of secrets': ofVariable('paswords: {ann: hush1}', 'paswords.ann'),
  };
  for (const [title, edit] of Object.entries(rows))
    it(`is hidden in ${title}`, async () => {
      const outputs = [];
      for (const format of ['text', 'markdown'])
        outputs.push(
          await diffFolders(base, edit, ['--tasks', '--fail-on', 'warning', '--format', format]),
        );
      const files = Object.entries({ ...base, ...edit }).map(
        ([path, text]) => [`/fleet/${path}`, text] as const,
      );
      const run = (line: string) =>
        runCommandLine(memorySystem(Object.fromEntries(files), { cwd: '/fleet' }), line.split(' '));
      outputs.push(await run('tasks web1'));
      for (const { stdout } of outputs) expect(stdout).to.match(/seen|\/etc\/app/);
      for (const line of ['render web1', 'lint', 'report -o -']) outputs.push(await run(line));
      for (const { stdout, stderr, exitCode } of outputs) {
        expect(exitCode, stderr).to.be.below(3);
        expect(stdout + stderr).to.not.include('hush');
      }
    });

  it('is shown if it is a well-known setting', async () => {
    const edit = { 'site.yml': play('user: {name: ann, update_pasword: on_create}') };
    expect((await diffFolders(base, edit, ['--tasks'])).stdout).to.include('on_create');
  });
});
