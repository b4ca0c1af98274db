/**
 * The names of the folders above a project change no answer. `ALL_TRANSCRIPTS=1` replays more than the sample. Four of those
 * then differ because they depend on the absolute path itself: in a digest, the width of a column, or a `roles_path`.
 */
import { readdirSync } from 'node:fs';
import { fixtureFolder } from './support/golden.js';
import { describeTranscriptsBelow, withoutHosts } from './support/transcripts.js';

const sample = [
  'diff-ledger.txt',
  'diff-file-secrets.txt',
  'host-tasks.txt',
  'reached-files.txt',
  'refused-playbooks.txt',
  'render.txt',
  'whole-project.txt',
];
const all = readdirSync(fixtureFolder('transcripts')).filter((name) => name !== withoutHosts);

for (const name of process.env.ALL_TRANSCRIPTS === '1' ? all : sample)
  describeTranscriptsBelow(
    '/tests/group_vars/files/meta/tasks/handlers/templates/vars/roles',
    name,
  );
