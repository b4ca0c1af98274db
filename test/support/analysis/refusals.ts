/** Asks both `ansible-playbook --syntax-check` and `tasks` whether `site.yml` can start. */
import { nodeSystem } from '../../../src/base/platform/system.js';
import { oncePerObject } from '../../../src/base/data/memo.js';
import { temporaryFolder, type Ansible } from '../ansible.js';
import { listCalls } from '../file-law/judge-tasks.js';
import { describeMachine } from '../file-law/machine.js';
import { writeFiles, type Files } from '../repository.js';

export interface Verdicts {
  /** Ansible's error, if it refuses the playbook. */
  readonly error: string | undefined;
  /** `unread`: we name a file that is no valid YAML, or is of the wrong kind. */
  readonly ours: 'refused' | 'unread' | 'accepted';
  readonly reasons: readonly string[];
}

const machineOf = oncePerObject(describeMachine);

/** The inventory must have the host `web1`. */
export async function askBoth(ansible: Ansible, files: Files): Promise<Verdicts> {
  const cwd = temporaryFolder('refusal');
  writeFiles(cwd, files);
  const flags = ['--syntax-check', '-i', 'web1,', 'site.yml'];
  const { code, stderr } = await ansible.run('ansible-playbook', flags, { cwd });
  const tasks = await listCalls({ ...nodeSystem, cwd, env: machineOf(ansible) }, 'web1', []);
  const refused = tasks.filter(({ module }) => module === 'playbook');
  const unread = tasks.filter(
    ({ status, reason }) =>
      status === 'unknown' && /has an error|is not a |without/.test(reason ?? ''),
  );
  const ours = unread.length > 0 ? 'unread' : 'accepted';
  return {
    error: code === 0 ? undefined : stderr,
    ours: refused.length > 0 ? 'refused' : ours,
    reasons: [...refused, ...unread].map(({ reason }) => reason ?? ''),
  };
}
