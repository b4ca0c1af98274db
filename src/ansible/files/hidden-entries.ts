/** Which hidden files and folders still belong to a project. */
import { dirname, sep } from 'node:path';

/** A walk from `start` skips hidden entries, but not templates such as `.env.j2`, or what lies in `templates/`. */
export function isVisible(start: string, folder: string, name: string): boolean {
  if (!name.startsWith('.') || name.endsWith('.j2')) return true;
  const isInTemplates = folder.slice(dirname(start).length).split(sep).includes('templates');
  return isInTemplates && !/^\.git$|\.sw.$/.test(name);
}
