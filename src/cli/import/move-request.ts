/** Reads the flags of `import --variable`, which works on a typed inventory and takes few of the other flags. */
import { resolve } from 'node:path';
import { findFormat } from '../../ansible/environments/source-format.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import type { PasswordFlagValues } from '../inventory/passwords.js';
import { playFlags, readPlayFlags } from '../inventory/play-flags.js';
import { withInventoryPath } from '../inventory/with-inventory.js';
import type { CommandResult } from '../terminal/output.js';
import { runMove } from './run-move.js';

interface MoveFlags extends PasswordFlagValues {
  readonly variable: readonly string[];
  readonly inventory: readonly string[];
  readonly 'playbook-dir': string | undefined;
}

export function startMove(context: Context, options: MoveFlags): Promise<CommandResult> {
  const { system, colour } = context;
  const fitting = new Set(['variable', 'inventory', ...Object.keys(playFlags)]);
  const [unfit] = Object.entries(options).find(
    ([name, value]) =>
      !fitting.has(name) &&
      (name === 'format' ? value === 'json' : value !== undefined && value !== false),
  ) ?? [undefined];
  if (unfit !== undefined)
    throw new Misuse(`--variable changes a typed inventory in place; remove --${unfit}`);
  const [file, second] = options.inventory;
  if (second !== undefined) throw new Misuse('--variable works on one inventory; pass -i once');
  const names = [...options.variable, ...options.inventory];
  if (names.includes('')) throw new Misuse('expected a name, got an empty string');
  if (names.some((name) => name.includes('\0')))
    throw new Misuse('a name cannot contain a NUL character');
  if (file !== undefined && findFormat(system, [resolve(system.cwd, file)]) === 'ordinary')
    throw new Misuse(
      `--variable works on a typed inventory, but ${JSON.stringify(file)} is an ordinary one; convert it first, with \`import -o inventory.yaml\``,
    );
  const request = { ...readPlayFlags(system, options), variables: [...new Set(options.variable)] };
  return withInventoryPath(system, { ...context, file }, (path) =>
    runMove(system, path, request, colour),
  );
}
