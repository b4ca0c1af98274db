/** The command in a shebang. `plugin_utils/shebang.py` in the collection follows the same rules. */
import { basename } from 'node:path';
import { overlay, type System } from '../../base/platform/system.js';

/** For `#!/usr/bin/env -S A=b with-login inventory-script --tag web`. */
interface ShebangCommand {
  /** `A=b`: the assignments and options of `env`. */
  readonly settings: readonly string[];
  /** `with-login`, without its arguments. */
  readonly wrapper: string | undefined;
  readonly program: string | undefined;
}

/** Also with a version, as for npx, or as the standalone binary. */
const programName = /^inventory-script(?:@.+|-linux-\w+|\.\w+)?$/;
const optionsWithValue = new Set(['-u', '--unset', '-C', '--chdir', '-P']);

export function readShebangCommand({ env }: System, text: string): ShebangCommand {
  const [first, ...rest] = splitWords(/^\uFEFF?#!(.*)/.exec(text)?.[1] ?? '', env);
  if (first === undefined) return { settings: [], wrapper: undefined, program: undefined };
  const isEnv = basename(first) === 'env';
  const words = (isEnv ? rest : [first, ...rest])
    .map((word, index) => (index === 0 ? word.replace(/^(?:-S|--split-string=?)/, '') : word))
    .filter(Boolean);
  const start = words.findIndex(
    (word, index) => !isEnv || !(/^-|=/.test(word) || optionsWithValue.has(words[index - 1] ?? '')),
  );
  const command = start === -1 ? [] : words.slice(start);
  const index = command.findIndex((word) => programName.test(basename(word)));
  return {
    settings: words.slice(0, words.length - command.length),
    wrapper: index > 0 ? command[0] : undefined,
    program: command[Math.max(index, 0)],
  };
}

/** Splits as `env -S` does, in which `\_` is a space. */
function splitWords(line: string, env: System['env']): readonly string[] {
  const words: string[] = line.match(/(?:'[^']*'|"(?:\\.|[^"\\])*"|\\[^_]|[^\s\\])+|\\_/g) ?? [];
  const comment = words.findIndex((word) => word.startsWith('#'));
  const expand = (text: string): string =>
    text.replace(/\\(.)|\$\{(\w+)\}/g, (_, escaped?: string, name?: string) =>
      escaped === '_' ? ' ' : (escaped ?? env[name ?? ''] ?? ''),
    );
  return words
    .slice(0, comment === -1 ? undefined : comment)
    .filter((word) => word !== '\\_')
    .map((word) =>
      word.replace(
        /'([^']*)'|"((?:\\.|[^"\\])*)"|\\.|\$\{\w+\}/g,
        (whole, single?: string, double?: string) => single ?? expand(double ?? whole),
      ),
    );
}

/** The system in which the command of a shebang is searched for. */
export function withShebangPath(system: System, { settings }: ShebangCommand): System {
  const PATH = settings.findLast((word) => word.startsWith('PATH='))?.slice('PATH='.length);
  return PATH === undefined ? system : overlay(system, { env: { ...system.env, PATH } });
}
