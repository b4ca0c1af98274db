/**
 * Help for a variable that the inventory lacks, but a play has.
 * Loads late: only a refusal of `get` needs it.
 */
import { findDefinitions } from '../../ansible/analysis/definitions.js';
import { openNamedPlays, type PlaybookOptions } from '../../ansible/analysis/plays/named-plays.js';
import { askPlays } from '../../ansible/analysis/plays/variable-in-plays.js';
import { displayName } from '../../base/source/display-name.js';
import { fileWord } from '../../base/text/shell-word.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { findReaders } from '../../ansible/analysis/plays/find-readers.js';
import { agreeOn, lookUpInPlays } from '../../tools/query/show/look-up-in-plays.js';
import { lookUpValue } from '../../tools/query/show/look-up-value.js';
import type { OpenResolution } from './with-inventory.js';

const maxTried = 3;

/** `retry` gives the command with more flags. Undefined if nothing in the project sets the variable. */
export function suggestPlaybook(
  { inventory, resolved }: OpenResolution,
  host: ResolvedHost,
  { path, play }: { readonly path: string; readonly play: PlaybookOptions },
  retry: (flags: string) => string,
): string | undefined {
  const name = /^(?:vars\.)?(\w+)/.exec(path)?.[1];
  const plays = openNamedPlays(inventory, resolved, play);
  if (name === undefined || plays.project.plays.length === 0) return undefined;
  if (!findDefinitions(plays.project, name).definitions.some(({ isComputed }) => !isComputed))
    return undefined;
  const { see } = askPlays(plays, host, [name]);
  const starts = plays.listStarts(host.host.name);
  const gives = (playbook: string): boolean => {
    const own = openNamedPlays(inventory, resolved, { ...play, playbooks: [playbook] });
    const { views } = lookUpInPlays(own, host, path);
    const values = views.map(({ value }) =>
      lookUpValue(value.hosts[0] ?? host, value.inventory, path, true),
    );
    return agreeOn(views, values, { host: host.host.name, path }).ok;
  };
  const withValue =
    play.playbooks.length > 0 ? [] : starts.filter((start) => see(start).leaves.length > 0);
  const playbook = [...new Set(withValue.map(({ run }) => run.playbook))]
    .filter((own) => own !== '')
    .slice(0, maxTried)
    .find(gives);
  if (playbook !== undefined)
    return `a play has it: \`${retry(`--playbook ${fileWord(displayName(inventory.files.system.cwd, playbook))}`)}\``;
  const isSeen = starts.some(({ run }) =>
    findReaders(run, host.host.name, name).some(({ step }) => see(step).leaves.length > 0),
  );
  return isSeen || (withValue.length > 0 && !/[.[]/.test(path))
    ? `roles or tasks set it, but \`--playbook\` gives no single value; \`${retry('').replace(/ get /, ' explain ').trim()}\` shows each`
    : undefined;
}
