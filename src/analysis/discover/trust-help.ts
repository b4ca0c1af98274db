/**
 * Adapts the advice to pass `--run-sources`. That flag alone runs only the scripts and plugins of the default
 * environment. For any other environment, the advice has to name its sources, as in `-i staging/aws.py --run-sources`.
 */
import { trustHelp } from '../../ansible/ordinary/confine.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { Member } from './member.js';

/** `isUnasked` is true if the command covers this environment on its own accord, in addition to the default one. */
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
