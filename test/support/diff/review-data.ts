/** The data that `diff --tasks` hands to its printers for people. */
import type { System } from '../../../src/base/platform/system.js';
import {
  toSideRequest,
  type DiffOptions,
  type DiffRequest,
} from '../../../src/cli/diff/diff-options.js';
import { chooseSides } from '../../../src/diff/sides/choose-sides.js';
import { readPlayFlags } from '../../../src/cli/inventory/play-flags.js';
import { compareChosen } from '../../../src/diff/compare/compare-inventories.js';
import { joinEntries, makeReview } from '../../../src/diff/make-review.js';
import type { Review } from '../../../src/diff/model/review.js';
import { memorySystem } from '../memory-system.js';

/** `«old→new»` in the text of a file is the edit. */
export function requestReview(
  files: Readonly<Record<string, string>>,
): DiffRequest & { readonly system: System } {
  const copy = (folder: string, part: string): (readonly [string, string])[] =>
    Object.entries(files).map(([path, text]) => [
      `${folder}/${path}`,
      text.replaceAll(/«([^→]*)→([^»]*)»/g, part),
    ]);
  const system = memorySystem(Object.fromEntries([...copy('/old', '$1'), ...copy('/new', '$2')]), {
    cwd: '/new',
  });
  const play = readPlayFlags(system, { 'playbook-dir': undefined });
  const options: DiffOptions = {
    operands: ['/old', '/new'],
    files: [],
    git: false,
    recursive: false,
    hasPassword: false,
    open: { playbookDir: undefined, runsSources: false, vault: [] },
    format: 'text',
    isUnfolded: false,
    shownLines: 'all',
    standIns: 'none',
    openOrdinaryKeyring: play.openKeyring,
    play: { ...play, asksForTasks: true, isPublished: false, audience: 'people' },
    consumers: undefined,
  };
  const command = { file: undefined, scriptPath: '', colour: false, commandNames: [] };
  return { system, command, options };
}

export async function reviewEdit(files: Readonly<Record<string, string>>): Promise<Review> {
  const { system, command, options } = requestReview(files);
  const { machine, choice } = await chooseSides(system, toSideRequest({ command, options }));
  if (choice.kind !== 'inventories') throw new Error('the project has no inventory');
  const compared = await compareChosen(machine, choice.pairs, {
    ...options,
    ...choice,
  });
  if (!compared.ok) throw new Error('the sides cannot be compared');
  return makeReview(system, joinEntries(compared.value, options), options.play, 'people');
}
