/** The advice on how to run a script or plugin of one of several environments. */
import { trustHelp } from '../../ansible/ordinary/confine.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { Member } from './member.js';

/** `--run-sources` alone runs only the default environment, so the `help` for a source of another has to name that. */
export function adaptTrustHelp(
  from: Viewpoint,
  { isUnasked, environment }: Member,
  help: string,
): string {
  if (isUnasked !== true) return help;
  const flags = environment.sources.map((source) => `-i ${fileWord(displayName(from, source))}`);
  return help.replace(
    trustHelp,
    () => `if you trust this project, pass \`${flags.join(' ')} --run-sources\``,
  );
}
