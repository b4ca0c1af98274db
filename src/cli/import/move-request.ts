/** Reads the flags of `import --variable` and `import --shared`, which work on typed inventories and take few of the other flags. */
import { resolve } from 'node:path';
import { findFormat } from '../../ansible/environments/source-format.js';
import type { Context } from '../arguments/context.js';
import { Misuse } from '../arguments/misuse.js';
import type { PasswordFlagValues } from '../inventory/passwords.js';
import { playFlags, readPlayFlags } from '../inventory/play-flags.js';
import { withInventoryPath } from '../inventory/with-inventory.js';
import type { CommandResult } from '../terminal/output.js';
import { runMove } from './run-move.js';
import { runShare } from './run-share.js';

interface MoveFlags extends PasswordFlagValues {
  readonly variable: readonly string[];
  readonly shared: string | undefined;
  readonly inventory: readonly string[];
  readonly 'playbook-dir': string | undefined;
}

export function startMove(context: Context, options: MoveFlags): Promise<CommandResult> {
  const { system, colour } = context;
  const flag = options.shared === undefined ? 'variable' : 'shared';
  const fitting = new Set([flag, 'inventory', ...Object.keys(playFlags)]);
  const [unfit] = Object.entries(options).find(
    ([name, value]) =>
      !fitting.has(name) &&
      (name === 'format' ? value === 'json' : [value ?? false].flat().some((one) => one !== false)),
  ) ?? [undefined];
  if (unfit !== undefined)
    throw new Misuse(`--${flag} changes a typed inventory in place; remove --${unfit}`);
  const [file, second] = options.inventory;
  if (second !== undefined && flag === 'variable')
    throw new Misuse('--variable works on one inventory; pass -i once');
  const names = [...options.variable, ...options.inventory, options.shared ?? '.'];
  if (names.includes('')) throw new Misuse('expected a name, got an empty string');
  if (names.some((name) => name.includes('\0')))
    throw new Misuse('a name cannot contain a NUL character');
  const ordinary = options.inventory.find(
    (one) => findFormat(system, [resolve(system.cwd, one)]) === 'ordinary',
  );
  if (ordinary !== undefined)
    throw new Misuse(
      `--${flag} works on a typed inventory, but ${JSON.stringify(ordinary)} is an ordinary one; convert it first, with \`import --switch\``,
    );
  const request = { ...readPlayFlags(system, options), colour };
  if (options.shared !== undefined)
    return runShare(system, options.shared, options.inventory, request);
  return withInventoryPath(system, { ...context, file }, (path) =>
    runMove(system, path, [...new Set(options.variable)], request),
  );
}
