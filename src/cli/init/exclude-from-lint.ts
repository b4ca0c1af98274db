/**
 * Adds an inventory to ansible-lint's `exclude_paths`. ansible-lint does not support `!append`, and
 * has no other way to skip the file. Does nothing if ansible-lint is not configured.
 */
import { dirname, join } from 'node:path';
import { byteOrderMark, decodeText } from '../../base/source/decode.js';
import { relativePath } from '../../base/source/relative-path.js';
import { writeFiles } from '../../base/platform/write-files.js';
import { addToYamlList } from '../../formats/yaml/format/yaml-list.js';
import type { System } from '../../base/platform/system.js';

/** The settings file, the path to add to it, and the reason if that failed. */
interface LintExclusion {
  readonly settings: string;
  readonly added: string;
  readonly failure: string | undefined;
}

/** ansible-lint looks for these files in a folder and its parents, up to the repository root. */
const settingsNames = [
  '.ansible-lint',
  '.ansible-lint.yml',
  '.ansible-lint.yaml',
  '.config/ansible-lint.yml',
  '.config/ansible-lint.yaml',
];

/** Returns undefined if there is no settings file, or if the inventory is already excluded. */
export async function excludeFromLint(
  system: System,
  inventory: string,
): Promise<LintExclusion | undefined> {
  const lintSettings = findSettings(system, dirname(inventory));
  if (lintSettings === undefined) return undefined;
  const { settings, folder } = lintSettings;
  const added = relativePath(folder, inventory);
  const read = system.readFile(settings);
  if ('failure' in read) return { settings, added, failure: read.detail };
  const decoded = decodeText(read.bytes);
  if (!decoded.ok) return { settings, added, failure: `it is ${decoded.error.reason}` };
  const change = addToYamlList(decoded.value.text, 'exclude_paths', added, (items) =>
    items.some((item) => isExcluded(added, item)),
  );
  if (change === 'present') return undefined;
  if (change === 'invalid') return { settings, added, failure: '`exclude_paths` is not a list' };
  const text = (decoded.value.hasMark ? byteOrderMark : '') + change.text;
  const failure = await writeFiles(system, [
    { path: settings, text, replaces: true, before: read.bytes },
  ]);
  return { settings, added, failure: failure?.detail };
}

function findSettings(
  system: System,
  start: string,
): { readonly settings: string; readonly folder: string } | undefined {
  for (let folder = start; ; folder = dirname(folder)) {
    const settings = settingsNames
      .map((name) => join(folder, name))
      .find((path) => system.kindOf(path) === 'file');
    if (settings !== undefined) return { settings, folder };
    if (system.kindOf(join(folder, '.git')) !== undefined || folder === dirname(folder))
      return undefined;
  }
}

/** Whether an item of `exclude_paths` is the path, or a folder that holds it. */
function isExcluded(path: string, item: unknown): boolean {
  if (typeof item !== 'string') return false;
  const plain = item.replace(/^(?:\.\/)+|\/+(?:\*\*?)?$/g, '');
  return plain === path || path.startsWith(`${plain}/`);
}
