/** Small projects for questions about a variable. */
import { join } from 'node:path';
import { openFiles } from '../../../src/ansible/files/files.js';
import type { Project } from '../../../src/analysis/playbooks/model.js';
import { openProject } from '../../../src/analysis/playbooks/project.js';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../ansible.js';
import { writeFiles, type Files } from '../repository.js';

export type Texts = Readonly<Record<string, string>>;

export function open(files: Files): Project {
  const cwd = temporaryFolder('names');
  writeFiles(cwd, files);
  const all = openFiles(overlay(nodeSystem, { cwd, env: {} }));
  return openProject(all, { inventories: [join(cwd, 'hosts')], root: all.system.realPath(cwd) });
}

export const play = (fields: string): Texts => ({ 'site.yml': `- {hosts: all, ${fields}}\n` });
export const task = (text: string): Texts => ({ 'roles/app/tasks/main.yml': `- ${text}\n` });
export const template = (text: string): Texts => ({ 'roles/app/templates/a.j2': `${text}\n` });
export const vault = '$ANSIBLE_VAULT;1.1;AES256\n3030\n';
