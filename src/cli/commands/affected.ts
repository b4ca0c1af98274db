/** `affected [REVISIONS]`: prints the paths of the inventories in the working tree that a change can affect. */
import { memo } from '../../base/data/memo.js';
import { jsonForTerminals } from '../../base/diagnostics/render-json.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';
import { defineCommand } from '../arguments/define-command.js';
import { flags, printsByJson } from '../flags.js';
import { chooseInventories } from '../several/choose-inventories.js';
import { failure } from '../terminal/report-failure.js';

export const affectedCommand = defineCommand({
  name: 'affected',
  summary: 'list the inventories that a change can affect, with one path on each line',
  operands: {
    REVISIONS: {
      description:
        'a range such as main...HEAD, two revisions, or one revision to compare with the working tree; default HEAD',
      isOptional: true,
      isRepeated: true,
      offers: 'revisions',
    },
  },
  flags: {
    inventory: {
      kind: 'texts',
      short: 'i',
      value: 'DIR',
      description: 'the folder to search for inventories; defaults to the working directory',
      offers: 'folders',
    },
    why: { kind: 'switch', description: 'list the changed files below each inventory' },
    json: flags.json,
  },
  examples: ['inventory-script affected main...HEAD --why'],
  prints: printsByJson,
  isAboutInventory: false,
  async run({ system, colour }, { REVISIONS: revisions, inventory: folders, why, json }) {
    const operands = folders.length === 0 ? ['.'] : folders;
    const { causes = [], errors } = await chooseInventories(
      system,
      { operands, isRecursive: true, revisions },
      { takesUnconverted: true },
    );
    if (errors.length > 0) return failure(system, errors, colour);
    const inventories = [...causes].map(([{ name, path, environment }, changes]) => ({
      file: name,
      ...(path === undefined && {
        sources: environment.sources.map((source) => displayName(system.cwd, source)),
      }),
      causes: changes,
    }));
    if (json) return { exitCode: 0, stdout: `${jsonForTerminals({ inventories })}\n`, stderr: '' };
    // Several environments can share a source.
    const reasonsByPath = new Map<string, Set<string>>();
    for (const inventory of inventories)
      for (const path of inventory.sources ?? [inventory.file]) {
        const reasons = memo(reasonsByPath, path, () => new Set<string>());
        for (const { file, role } of why ? inventory.causes : [])
          reasons.add(`  ${file} (${role})`);
      }
    const lines = [...reasonsByPath].flatMap(([path, reasons]) => [path, ...reasons]);
    return {
      exitCode: 0,
      stdout: lines.map((line) => `${escapeControls(line)}\n`).join(''),
      stderr: '',
    };
  },
});
