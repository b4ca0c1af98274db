/**
 * Decides what `init --link` does about the inventories that a project has. A sample beside the link would
 * hide them, and `ansible-playbook -i inventory-script` would play on the sample's hosts.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { findFormat } from '../../ansible/environments/source-format.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import { someNames } from '../../base/text/some-names.js';
import { escapeControls } from '../../base/text/terminal.js';
import { isInventoryName } from '../../inventory/load/recognize.js';
import { findInventory } from '../../ansible/environments/find-inventory.js';
import type { TextResult } from '../terminal/output.js';
import { failureMessage } from '../terminal/report-failure.js';
import { findExistingInventories } from './find-existing.js';

/** `link`: the link serves an inventory that exists. `sample`: the project has no typed inventory. */
type LinkPlan = 'link' | 'sample' | { readonly refusal: TextResult };

/** `folder` is the absolute path for the link, and `named` the value of `-i`. */
export function planLink(system: System, folder: string, named: string | undefined): LinkPlan {
  const existing = findExistingInventories(system, folder);
  const typed = existing?.areOrdinary === false ? existing.paths : [];
  const served = existing?.isDefault === true ? existing.paths[0] : undefined;
  if (named === undefined) {
    if (typed.length === 0) return 'sample';
    return served === undefined ? refuse(system, folder, typed) : 'link';
  }
  const located = findInventory(system, { file: named, scriptPath: join(folder, 'link') });
  const path = 'path' in located ? located.path : resolve(system.cwd, named);
  return served !== undefined && system.realPath(served) === system.realPath(path)
    ? 'link'
    : refuse(system, folder, [path]);
}

function refuse(system: System, folder: string, paths: readonly string[]): LinkPlan {
  const show = (path: string): string => displayName(system, path);
  const [first = ''] = paths;
  const bySetting = `set \`inventory = ${show(first)}\` in \`${show(join(folder, 'ansible.cfg'))}\``;
  const advice = isInventoryName(basename(first))
    ? `run \`inventory-script init --link ${fileWord(show(dirname(first)))}\`, or ${bySetting}`
    : `${bySetting}, and run this command again without -i`;
  const problem =
    system.kindOf(first) === 'file' && findFormat(system, [first]) !== 'ordinary'
      ? `a link in \`${show(folder)}\` would not serve ${someNames(paths.map(show))}: it serves the \`inventory.yaml\` beside it, or else the typed inventory of Ansible's setting; ${advice}`
      : `\`${show(first)}\` is no typed inventory, so no link was created`;
  return { refusal: failureMessage(escapeControls(problem)) };
}
