/** Decides whether an edit of a file leaves something that Ansible would notice. */
import { mapBoth, type Both } from '../model/both.js';
import { isSameInOrder } from '../inventory/key-order.js';
import { type PlaySide, filesOfSides, parseOn } from '../plays/play-side.js';
import type { ChangedFile } from '../plays/changed-files.js';
import { haveSameSettings } from '../model/settings-text.js';

/** True if only comments and layout differ. The order of keys counts. */
export function haveSameMeaning(sides: Both<PlaySide>, file: ChangedFile): boolean {
  if (file.new.endsWith('.cfg')) return haveSameSettings(filesOfSides(sides), file);
  // Only YAML and JSON are parsed: `site.yml`, `vars.json`, or a `tasks/main` without an extension.
  if (!/(?:\.(?:ya?ml|json)|[/\\]main)$/.test(file.new)) return false;
  const { old, new: current } = mapBoth(sides, (side, key) => parseOn(side, file[key]));
  return old !== undefined && current !== undefined && isSameInOrder(old, current);
}
