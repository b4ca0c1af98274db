/** A project in memory, without an inventory. */
import { join } from 'node:path';
import { openFiles } from '../../../src/ansible/files/files.js';
import type { Project } from '../../../src/analysis/playbooks/model.js';
import { openProject } from '../../../src/analysis/playbooks/project.js';
import { memorySystem } from '../memory-system.js';
import type { Texts } from './name-projects.js';

export function openInMemory(files: Texts, root = '/p'): Project {
  const texts = Object.entries(files).map(([path, text]) => [join(root, path), text] as const);
  const all = openFiles(memorySystem(Object.fromEntries(texts), { cwd: root }));
  return openProject(all, { inventories: [`${root}/hosts`], root });
}
