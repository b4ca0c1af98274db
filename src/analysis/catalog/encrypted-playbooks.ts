/**
 * Finds the encrypted files that may be playbooks, which the search for playbooks cannot recognize by their text: the
 * YAML files beside a playbook that no play loads. With the password, such a file counts if it is a list. Without it,
 * it counts unless its name suggests variables, as `vault.yml` does.
 */
import { basename, dirname, join } from 'node:path';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import { isEncrypted, type Gap } from '../playbooks/project-files.js';
import { listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { findDirectUse } from '../file-users/loaded-places.js';
import type { Plays } from '../traces/open-plays.js';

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
    .flatMap((folder) => files.listNames(folder).map((name) => join(folder, name)))
    .filter((path) => /\.ya?ml$/.test(path) && !knownPaths.has(path) && isEncrypted(files, path))
    .filter((path) => findDirectUse(project, path) === undefined)
    .flatMap((path): Gap | [] => {
      const content = files.parseIf(path).root;
      if (content ? content.kind !== 'list' : namesVariables.test(basename(path))) return [];
      const name = displayName(files.system, path);
      const message = `\`${name}\` is encrypted, and may be a playbook`;
      return { kind: 'encrypted', name, span: startOf({ path, name, text: '' }), message };
    });
}
