/** Words for what could not be read. Each role and file is named once, and many of a kind share a line. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { unlockHelp } from '../../base/source/git-crypt.js';
import { nowhere } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import { shorten } from '../../base/text/shorten.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { asksToOpen, passwordHelp } from '../../inventory/vars-files/read-vars-file.js';
import { inAbsentSubmodules } from './absent-submodules.js';
import { lineOf } from './model.js';
import { distinctGaps, isOfGitCrypt, type Gap } from './project-files.js';

/** Starts a sentence about what could not be read. */
export const gapLead = 'plays may see other values, because';

const maxSeparateLines = 3;

const plurals: Readonly<Record<Gap['kind'], string>> = {
  'missing-role': 'roles are not installed',
  'missing-playbook': 'playbooks are missing',
  'missing-file': 'files do not exist',
  encrypted: 'files are encrypted',
  invalid: 'files have errors',
  outside: 'paths are outside the project',
  templated: 'names are known only in a run',
  cycle: 'files or roles are in cycles',
  limit: 'limits were reached',
};

export function describeGaps(
  gaps: Iterable<Gap>,
  maxNames = 10,
): readonly { kind: Gap['kind']; text: string }[] {
  const alike = groupedBy(
    distinctGaps(gaps),
    ({ kind, submodule }) => `${kind} ${submodule === undefined}`,
  );
  return [...alike.values()].flatMap((similar) => {
    const [{ kind, submodule }] = similar;
    if (similar.length <= maxSeparateLines)
      return similar.map(({ message, span }) => ({
        kind,
        text: span.source.text === '' ? message : `${message} (${lineOf(span)})`,
      }));
    const names = similar.slice(0, maxNames).map(({ name }) => `\`${name}\``);
    const rest = similar.length > maxNames ? ` and ${similar.length - maxNames} more` : '';
    const list = `${names.join(', ')}${rest}`;
    return {
      kind,
      text:
        submodule === undefined
          ? `${similar.length} ${plurals[kind]}: ${list}`
          : `${list} ${inAbsentSubmodules}`,
    };
  });
}

const nouns: Readonly<Record<Gap['kind'], readonly [one: string, many: string]>> = {
  'missing-role': ['the missing role …', 'missing role'],
  'missing-playbook': ['the missing playbook …', 'missing playbook'],
  'missing-file': ['the missing file …', 'missing file'],
  encrypted: ['the encrypted file …', 'encrypted file'],
  invalid: ['the unreadable file …', 'unreadable file'],
  outside: ['…, which is outside the project', 'outside file'],
  templated: ['…, which only a run finds', 'templated include'],
  cycle: ['the cycle in …', 'cycle'],
  limit: ['what lies beyond a limit', 'overlong part'],
};

export type Unread = Pick<Gap, 'kind' | 'name'>;

/** Such as "2 missing roles or 1 encrypted file". A single one is named. */
export function summarizeUnread(all: readonly Unread[]): string {
  const distinct = [...new Map(all.map((one) => [`${one.kind} ${one.name}`, one])).values()];
  const [first, second] = distinct;
  if (first !== undefined && second === undefined)
    return nouns[first.kind][0].replace('…', () => `\`${shorten(first.name, 70)}\``);
  const counts = [...groupedBy(distinct, ({ kind }) => kind)].map(([kind, { length }]) =>
    counted(length, nouns[kind][1]),
  );
  return [counts.slice(0, -1).join(', '), counts.at(-1)].filter(Boolean).join(' or ');
}

/** A variables file that was not read. */
export function toUnread({
  vars,
  isEncrypted,
  gap,
}: Layer & { isEncrypted?: boolean; gap?: Gap | undefined }): Unread {
  return gap ?? { kind: isEncrypted === true ? 'encrypted' : 'invalid', name: vars.source.name };
}

const gapsOfWarnings = new WeakMap<Diagnostic, readonly Gap[]>();

/** Replaces several warnings from `warnOfGaps` with one that only counts. */
export function foldGapWarnings(all: readonly Diagnostic[]): readonly Diagnostic[] {
  const own = all.filter((one) => gapsOfWarnings.has(one));
  const gaps = distinctGaps(own.flatMap((one) => gapsOfWarnings.get(one) ?? []));
  if (gaps.length < 2) return all;
  const message = `plays may see other values from ${summarizeUnread(gaps)}`;
  const folded = diagnostic('ansible/unread-play-file', nowhere, message, { help: namesHelp });
  return [folded, ...all.filter((one) => !own.includes(one))];
}

/** The encrypted files that a warning from `warnOfGaps` asks a password for. */
export function listEncryptedOf(warning: Diagnostic): readonly Gap[] {
  const gaps = asksToOpen(warning) ? gapsOfWarnings.get(warning) : undefined;
  return gaps?.filter(({ kind }) => kind === 'encrypted') ?? [];
}

export const namesHelp = '--verbose names them';

export function warnOfGaps(gaps: Iterable<Gap>): readonly Diagnostic[] {
  const all = [...gaps];
  const needsPassword = all.some((gap) => gap.kind === 'encrypted' && !isOfGitCrypt(gap));
  const advice = needsPassword ? passwordHelp : unlockHelp;
  return describeGaps(all).map(({ kind, text }) => {
    const help = kind === 'encrypted' ? advice : undefined;
    const warning = diagnostic('ansible/unread-play-file', nowhere, `${gapLead} ${text}`, { help });
    gapsOfWarnings.set(warning, all);
    return warning;
  });
}

export type GapJson = Pick<Gap, 'kind' | 'name' | 'message'>;

/** The field `unread` of JSON. */
export function gapsData(gaps: readonly Gap[]): readonly GapJson[] {
  return gaps.map(({ kind, name, message }) => ({ kind, name, message }));
}
