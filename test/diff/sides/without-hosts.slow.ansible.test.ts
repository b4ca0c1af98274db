/** The transcript of reviews without hosts. Ansible reads the sources beside the stand-ins, so it needs real repositories. */
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';
import { describeTranscripts, withoutHosts } from '../../support/transcripts.js';

const [server] = await importServers(1);

describeTranscripts(withoutHosts, async (files, edit, flags) => {
  // A title without lines gives an empty `inventory.yaml`.
  const { root, write } = testRepository({ ...files, 'inventory.yaml': undefined });
  write({ ...edit, 'inventory.yaml': undefined });
  const system = server.systemIn(root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const output = await runCommandLine({ ...system, env }, ['diff', ...flags]);
  return { ...output, stdout: output.stdout.replaceAll(`${root}/`, '') };
});
