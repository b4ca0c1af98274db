/**
 * Help for a variable that the inventory lacks, but a play has.
 * Loads late: only a refusal of `get` needs it.
 */
import { findDefinitions } from '../../ansible/analysis/definitions.js';
import { openNamedPlays, type PlaybookOptions } from '../../ansible/analysis/plays/named-plays.js';
import type { Step } from '../../ansible/analysis/plays/steps.js';
import { askPlays } from '../../ansible/analysis/plays/variable-in-plays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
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
  // `site.yml` comes first, then the playbook in which most files read the variable.
  const readersIn = ({ run }: Step): readonly unknown[] =>
    findReaders(run, host.host.name, name).map(({ spans }) => spans[0]?.source);
  const weigh = (file: string, own: readonly Step[]): number =>
    /\/site\.ya?ml$/.test(file) ? Infinity : new Set(own.flatMap(readersIn)).size;
  const playbook = [...groupedBy(withValue, ({ run }) => run.playbook)]
    .map(([file, own]) => ({ file, weight: weigh(file, own) }))
    .filter(({ file }) => file !== '')
    .sort((a, b) => b.weight - a.weight || byCodePoint(a.file, b.file))
    .slice(0, maxTried)
    .find(({ file }) => gives(file))?.file;
  if (playbook !== undefined)
    return `a play has it: \`${retry(`--playbook ${fileWord(displayName(inventory.files.system.cwd, playbook))}`)}\``;
  const isSeen = starts.some(({ run }) =>
    findReaders(run, host.host.name, name).some(({ step }) => see(step).leaves.length > 0),
  );
  return isSeen || (withValue.length > 0 && !/[.[]/.test(path))
    ? `roles or tasks set it, but \`--playbook\` gives no single value; \`${retry('').replace(/ get /, ' explain ').trim()}\` shows each`
    : undefined;
}
