/**
 * Finds the encrypted files that may be playbooks, which the search for playbooks cannot recognize by their text: the
 * YAML files beside a playbook that no play loads. With the password, such a file counts if it is a list. Without it,
 * it counts unless its name suggests variables, as `vault.yml` does.
 */
import { basename, dirname } from 'node:path';
import { isEncrypted, type Gap, gapOfFile } from '../playbooks/project-files.js';
import { listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { findDirectUse } from '../file-users/loaded-places.js';
import type { Plays } from '../traces/open-plays.js';
import { listVisible } from '../playbooks/collections.js';

const namesVariables = /vault|secret|pass|cred|var|token|key|private|crypt/i;

export function listEncryptedPlaybooks({ project, inventory }: Plays): readonly Gap[] {
  if (project.isNamed) return [];
  const { files, root, playbooks, gaps } = project;
  const knownPaths = new Set([
    ...inventory.sourceFiles.map(({ path }) => path),
    ...listExtraVars(files.all),
    ...gaps.map(({ span }) => span.source.path),
  ]);
  const folders = playbooks.length === 0 ? [root] : playbooks.map(({ path }) => dirname(path));
  return [...new Set(folders)]
    .flatMap((folder) => listVisible(files.system, folder))
    .filter((path) => /\.ya?ml$/.test(path) && !knownPaths.has(path) && isEncrypted(files, path))
    .filter((path) => findDirectUse(project, path) === undefined)
    .flatMap((path): Gap | [] => {
      const content = files.parseIf(path).root;
      if (content ? content.kind !== 'list' : namesVariables.test(basename(path))) return [];
      return gapOfFile(files.system, 'encrypted', path, 'is encrypted, and may be a playbook');
    });
}
