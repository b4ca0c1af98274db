/** Names a changed file for the review, and says whether it was added, removed or changed. */
import type { Files } from '../../ansible/files/files.js';
import { displayName } from '../../base/source/display-name.js';
import type { Both } from '../model/both.js';
import { actionOf } from '../model/model.js';

/** `paths` has the path of the file on each side. */
export function nameEdit(
  files: Both<Files>,
  paths: Both<string>,
): { readonly file: string; readonly action: ReturnType<typeof actionOf> } {
  const action = actionOf(files.old.system.kindOf(paths.old), files.new.system.kindOf(paths.new));
  return { file: displayName(files.new.system, paths.new), action };
}
