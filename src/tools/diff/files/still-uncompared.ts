/** A changed file leaves "Not compared" only if every task that uses it was rendered, on both sides. */
import { basename, resolve } from 'node:path';
import type { HostFile } from '../../../ansible/analysis/host-files/model.js';
import type { OtherTask } from '../../../ansible/analysis/host-files/other-tasks.js';
import { isWithin } from '../../../base/source/relative-path.js';
import { textAt } from '../../../base/source/source.js';
import type { Both } from '../both.js';
import type { UncomparedFile } from '../model.js';
import { readInventory, type PlaySide } from '../plays/play-side.js';

export function listStillUncompared(
  sides: Both<PlaySide>,
  listed: readonly UncomparedFile[],
  files: Both<readonly HostFile[]>,
  tasks: Both<readonly OtherTask[]>,
): readonly UncomparedFile[] {
  const { rendered, failed, unknown } = sortUses(sides, files);
  const running = [...tasks.old, ...tasks.new].filter(({ inputs }) => inputs.size > 0);
  // The name of a destination or of a task is no use of a file.
  const texts = [...new Set(running.map(({ span }) => textAt(span)))].map((text) =>
    text.replaceAll(/\b(?:dest|path|creates)[:=] *\S+|^[- ]*name:.*$/gm, ''),
  );
  const { system } = sides.new.inventory.files;
  return listed.flatMap((one) => {
    const { file, kind, role, hosts, action } = one;
    const name = sides[action === 'removed' ? 'old' : 'new'].identify(
      system.realPath(resolve(system.cwd, file)),
    );
    if (kind !== 'content' || !rendered.has(name)) return one;
    const hasOtherUse =
      failed.has(name) ||
      (hosts.includes('localhost') && !readInventory(sides.new).hosts.has('localhost')) ||
      [...unknown].some(
        (path) => role === undefined || isWithin(resolve(system.cwd, role), path),
      ) ||
      texts.some((text) => text.includes(basename(file)));
    return hasOtherUse ? { ...one, isPartlyCompared: true } : [];
  });
}

/** The files that were rendered, those that were not, and the files of the tasks whose source is not known. */
function sortUses(
  sides: Both<PlaySide>,
  files: Both<readonly HostFile[]>,
): Readonly<Record<'rendered' | 'failed' | 'unknown', ReadonlySet<string>>> {
  const [rendered, failed, unknown] = [new Set<string>(), new Set<string>(), new Set<string>()];
  for (const key of ['old', 'new'] as const) {
    const [whole, others] = [new Set<ReadonlySet<string>>(), new Set<ReadonlySet<string>>()];
    for (const { content, source, span, used } of files[key].flatMap(({ writes }) => writes)) {
      (content.kind === 'text' || content.kind === 'copy' ? whole : others).add(used);
      if (content.kind === 'not rendered' && source === undefined) unknown.add(span.source.path);
    }
    for (const [lists, names] of [
      [whole, rendered],
      [others, failed],
    ] as const)
      for (const path of new Set([...lists].flatMap((used) => [...used])))
        names.add(sides[key].identify(path));
  }
  return { rendered, failed, unknown };
}
