/** Tables of who reaches a file. The quick tests that spare this search must never rule out a file that it finds. */
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import { isPlay, openFileUses, type FileUse } from '../../../src/analysis/file-users/file-users.js';
import { mayBeReached } from '../../../src/analysis/file-users/may-be-reached.js';
import { openProject } from '../../../src/analysis/playbooks/project.js';
import { memorySystem, type MemoryEntry } from '../memory-system.js';

type Files = Readonly<Record<string, MemoryEntry>>;

/** For a file that nothing reaches, the answer is this or empty. */
export const ruledOut = 'ruled out without reading a play';

/** The answers call the plays `a`, `b` and `c`. */
export const plays = (...fields: readonly string[]): string =>
  fields.map((own, index) => `- {name: Play ${'abc'[index]}, hosts: all, ${own}}\n`).join('');
export const site = (...fields: readonly string[]): Files => ({ 'site.yml': plays(...fields) });
export const copy = (name: string): string => `tasks: [copy: {src: "${name}", dest: /a}]`;
export const inRole = (task: string): Files => ({
  ...site('roles: [app]'),
  'roles/app/tasks/main.yml': `- ${task}\n`,
});

/** The files of the answers are empty unless the project has them. */
export type Row = readonly [title: string, Files, answers: Readonly<Record<string, string>>];

function describeUse(use: FileUse | undefined): string {
  if (use === undefined) return '';
  const users = use.users.map((user) => {
    if (isPlay(user)) return user.name?.replace('Play ', '');
    return user === 'all' ? user : `${user.kind} ${user.owner}`;
  });
  const role = use.role === undefined ? '' : ` of ${use.role.replace(/.*\//, '')}`;
  return `${use.kind}${role}: ${[...new Set(users)].join(' ')}`;
}

export function testUsers(rows: readonly Row[]): void {
  for (const [title, own, answers] of rows)
    it(`are found for ${title}`, () => {
      const paths = Object.keys(answers);
      const isFile = (path: string): boolean =>
        !paths.some((other) => other.startsWith(`${path}/`));
      const empty = paths.filter(isFile).map((path) => [path, ''] as const);
      const entries = [...empty, ['inventory/hosts', 'web1\n'] as const, ...Object.entries(own)];
      const { files } = openAnalysis(
        memorySystem(Object.fromEntries(entries.map(([path, entry]) => [`/p/${path}`, entry])), {
          cwd: '/p',
        }),
      );
      const sources = ['/p/inventory/hosts'];
      const findUse = openFileUses(
        openProject(files, { inventories: sources, root: '/p' }),
        sources,
      );
      const answer = (path: string): string => {
        const use = describeUse(findUse(`/p/${path}`));
        return mayBeReached(files, '/p', sources, `/p/${path}`) ? use : ruledOut + use;
      };
      expect(Object.fromEntries(paths.map((path) => [path, answer(path)]))).to.deep.equal(answers);
    });
}
