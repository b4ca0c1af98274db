/**
 * The tags of the plays and tasks below the working directory. It reads their text, since parsing would be too slow for a shell.
 * Loads late: only the completion of `--tags` needs it.
 */
import { openFiles } from '../../ansible/files/files.js';
import { walkProject } from '../../analysis/playbooks/project-walk.js';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';
import { liesIn } from '../../ansible/files/path-kind.js';

const tagsKeyword = /\btags: *(\[[^\]]{0,500}\]|(?:\s*\n *- .*){1,50}|[^\n}]*)/g;

export function listTaskTags(system: System): readonly string[] {
  const files = openFiles(system);
  const texts = walkProject(files, system.cwd).files.flatMap((path) => {
    const read = /\.ya?ml$/.test(path) ? files.read(path, 1024 * 1024) : undefined;
    // Plays and tasks are lists, whereas an inventory or a file of variables is a map.
    return read?.ok &&
      (/^(?!---) *[^\s#]/m.exec(read.value.text)?.[0].endsWith('-') ||
        liesIn({ files }, path, 'meta'))
      ? read.value.text
      : [];
  });
  const words = texts.flatMap((text) =>
    [...text.matchAll(tagsKeyword)].flatMap(
      ([, list = '']) =>
        list.replaceAll(/#.*|\{\{.*|[\w.]+:(?: .*|$)/gm, '').match(/\w[\w:./-]*/g) ?? [],
    ),
  );
  return [...new Set([...words, 'all', 'always', 'never', 'tagged', 'untagged'])].sort(byCodePoint);
}
