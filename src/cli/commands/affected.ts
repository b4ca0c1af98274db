/** `affected [REVISIONS]`: prints the paths of the inventories in the working tree that a change can affect. */
import { memo } from '../../base/data/memo.js';
import { jsonForTerminals } from '../../base/diagnostics/render-json.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls, joinEscaped } from '../../base/text/terminal.js';
import { defineCommand } from '../arguments/define-command.js';
import { flags, printsByJson } from '../flags.js';
import { chooseInventories } from '../several/choose-inventories.js';
import { failure } from '../terminal/report-failure.js';
import { someNames } from '../../base/text/some-names.js';
import type { Inventories } from '../../analysis/discover/choose-inventories.js';
import { hasPlaybooks } from '../../analysis/discover/play-dependencies.js';

export const affectedCommand = defineCommand({
  name: 'affected',
  workload: 'analysis',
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
    plays: {
      kind: 'boolean',
      description: 'count changed playbooks, roles and templates too, as lint --affected does',
    },
    why: { kind: 'boolean', description: 'list the changed files below each inventory' },
    json: flags.json,
  },
  examples: [
    'inventory-script affected main...HEAD --why',
    'inventory-script affected main...HEAD --plays',
  ],
  prints: printsByJson,
  isAboutInventory: false,
  async run({ system, colour }, { REVISIONS: revisions, inventory: folders, plays, why, json }) {
    const operands = folders.length === 0 ? ['.'] : folders;
    const chosen = await chooseInventories(
      system,
      { operands, isRecursive: true, revisions },
      { takesOrdinary: true, readsPlays: plays },
    );
    const { causes = [], errors } = chosen;
    if (errors.length > 0) return failure(system, errors, colour);
    const inventories = [...causes].map(([{ name, path, environment }, changes]) => ({
      file: name,
      ...(path === undefined && {
        sources: environment.sources.map((source) => displayName(system, source)),
      }),
      causes: changes,
    }));
    const leftOut = plays ? undefined : findLeftOut(chosen);
    const stderr = leftOut ? `inventory-script: ${escapeControls(leftOut.message)}\n` : '';
    if (json)
      return {
        exitCode: 0,
        stdout: `${jsonForTerminals({ inventories, left_out: leftOut })}\n`,
        stderr,
      };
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
      stdout: joinEscaped(lines),
      stderr,
    };
  },
});

/** What only `--plays` counts. It is the field `left_out` of the JSON output. */
interface LeftOut {
  readonly message: string;
  readonly files: readonly string[];
  /** The inventories that the flag would add. */
  readonly inventories: readonly string[];
}

/** In a project without playbooks, other files are selected only because they are links or were removed. */
const ofRole = /(?:^|\/)(?:roles|tasks|templates)\/|\.j2$/;

function findLeftOut({
  causes,
  findCausesWithPlays,
  files: all,
}: Inventories): LeftOut | undefined {
  const withPlays = [...findCausesWithPlays()];
  const uncounted = withPlays.flatMap(([member, changes]) => {
    const counted = new Set(causes?.get(member)?.map(({ file }) => file));
    return changes.flatMap(({ file }) => (counted.has(file) ? [] : file));
  });
  if (uncounted.length === 0) return undefined;
  const files = [...new Set(uncounted)];
  const environments = withPlays.map(([{ environment }]) => environment);
  if (!files.some((file) => ofRole.test(file)) && !hasPlaybooks(all, environments))
    return undefined;
  return {
    message: `a playbook, role or template changed too (${someNames(files)}); pass --plays to list the inventories that it can affect`,
    files,
    inventories: withPlays.flatMap(([member]) => (causes?.has(member) ? [] : member.name)),
  };
}
