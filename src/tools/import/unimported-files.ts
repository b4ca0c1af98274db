/** Reports the variables files that an import omits, and whether something else may still read them. */
import type { AnsibleInventory } from '../../ansible/ask/ansible-document.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { VarsFiles } from '../../ansible/ask/source-files.js';
import { openVarsUse } from '../../analysis/vars-use/vars-use.js';
import { isNotForAnsible } from '../../analysis/vars-use/project-text.js';
import { findUnusedVarsFiles } from '../../analysis/vars-use/unused-vars-files.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { controllerNames } from '../../base/text/ansible-names.js';
import { openFiles } from '../../ansible/files/files.js';

/** `sources` are the absolute paths of the inventory's files. */
export function reportUnimportedFiles(
  system: System,
  {
    sources,
    folders,
  }: { readonly sources: readonly string[]; readonly folders: readonly VarsFolder[] },
  { unread }: VarsFiles,
  { groups, hosts }: Pick<AnsibleInventory, 'groups' | 'hosts'>,
): readonly Diagnostic[] {
  if (unread.length === 0) return [];
  const owners = { group_vars: new Set(groups.keys()), host_vars: new Set(hosts) };
  const unused = findUnusedVarsFiles(openVarsUse(openFiles(system), sources), folders, owners);
  const certain = new Map(
    unused
      .filter(({ severity }) => severity === 'warning')
      .map((one) => [one.span.source.path, one]),
  );
  return unread.flatMap(({ path, of: kind, name }) => {
    const finding = certain.get(path);
    if (finding !== undefined) return finding;
    if (isNotForAnsible(path)) return [];
    const span = fileStart(system, path);
    const start = `\`${span.source.name}\` is not imported`;
    return kind === 'host' && controllerNames.has(name) && !owners.host_vars.has(name)
      ? diagnostic(
          'import/unused-vars-file',
          span,
          `${start}: it is for the implicit \`localhost\`, which an inventory does not list`,
        )
      : diagnostic(
          'import/unused-vars-file',
          span,
          `${start}: Ansible does not read it for any ${kind} of the sources`,
          {
            help: 'keep it, because a play, a link, a plugin or another inventory may use it',
          },
        );
  });
}
