/** Reviews a commit of an ordinary project, whose inventories real Ansible reads. */
import { overlay, type System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../command-line.js';
import { importServers } from '../import.js';
import { testRepository, type Files } from '../repository.js';

const [server] = await importServers(1);

/** Runs `diff` on two commits, and counts how often Ansible is started. */
export async function diffCommits(files: Files, edit: Files, line: string, hasAnsible = true) {
  const { root, commit, system: plain } = testRepository(files);
  commit(edit);
  const real = hasAnsible ? server.systemIn(root) : plain();
  let starts = 0;
  const system: System = overlay(real, {
    env: { ...real.env, ANSIBLE_CONFIG: undefined },
    kindOf(path) {
      if (!path.endsWith('/ansible-inventory')) return real.kindOf(path);
      return hasAnsible ? 'file' : undefined;
    },
    run(program, args, options) {
      if (program === 'git') return real.run(program, args, options);
      starts++;
      return real.run(
        hasAnsible ? program : '/missing/ansible-inventory',
        hasAnsible ? args : [],
        options,
      );
    },
  });
  return { ...(await runCommandLine(system, ['diff', ...line.split(' ')])), starts };
}
