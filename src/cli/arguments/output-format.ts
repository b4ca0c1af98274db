/**
 * Chooses the output format of a command: `--format`, or else the one that its other flags imply,
 * such as `--json` or `--columns`.
 */
import type { CommandUsage } from './define-command.js';
import { Misuse } from './misuse.js';
import type { ParsedArguments } from './read-options.js';

/**
 * Returns the arguments with implied values filled in: `format` if another flag implies it, and
 * `json` for `--format json`. Throws a `Misuse` if no format suits all flags.
 */
export function withOutputFormat(
  { flags }: CommandUsage,
  parsed: ParsedArguments,
): ParsedArguments {
  const implying = Object.entries(flags).flatMap(([name, { formats }]) =>
    formats === undefined || (parsed[name] ?? false) === false ? [] : [{ name, formats }],
  );
  const [first] = implying;
  const format = parsed.format ?? first?.formats[0];
  if (typeof format !== 'string') return parsed;
  const unsuited = implying.find(({ formats }) => !formats.includes(format));
  if (unsuited === undefined)
    return flags.json?.kind === 'boolean'
      ? { ...parsed, format, json: format === 'json' }
      : { ...parsed, format };
  const { name, formats } = unsuited;
  if (parsed.format === undefined)
    throw new Misuse(`--${first?.name ?? ''} and --${name} cannot be used together`);
  throw new Misuse(
    formats.includes(name)
      ? `--${name} and --format ${format} cannot be used together`
      : `--${name} requires --format ${formats.join(' or ')}`,
  );
}
