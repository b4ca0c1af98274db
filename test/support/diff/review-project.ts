/** A small project with one role, for the tests of which inventory `diff` compares. */
import { join } from 'node:path';
import { overlay } from '../../../src/base/platform/system.js';
import { runCommandLine, type CommandOutput } from '../command-line.js';
import type { AnsibleServer } from '../ansible-server.js';
import { testRepository, type Files } from '../repository.js';

export const setting = (sources: string): Files => ({
  'ansible.cfg': `[defaults]\ninventory = ${sources}\n`,
});
export const task = (verb: string): Files => ({
  'roles/app/tasks/main.yml': `- {name: Register, command: "${verb} {{ size }}", when: site is defined}\n`,
});
export const plays = { 'site.yml': '- {hosts: web, roles: [app]}\n', ...task('register') };
export const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`${folder}/${path}`, text]));

export function reviewWith(server: AnsibleServer) {
  function runIn(folder: string, line: string): Promise<CommandOutput> {
    const system = server.systemIn(folder);
    const env = { ...system.env, ANSIBLE_CONFIG: undefined };
    return runCommandLine(overlay(system, { env }), ['diff', ...line.split(' ').filter(Boolean)]);
  }

  /** A project with the plays and two commits. `diff` compares their tasks, in the root or a folder of it. */
  function project(files: Files, edit: Files = task('enrol')) {
    const repository = testRepository({ ...plays, ...files });
    repository.commit(edit);
    const diff = (flags = '', folder = '.'): Promise<CommandOutput> =>
      runIn(join(repository.root, folder), `main~1 main --tasks ${flags}`);
    return { ...repository, diff };
  }

  return { runIn, project };
}
