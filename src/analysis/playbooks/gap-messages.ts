/**
 * Words the *gaps* of a project: the roles, playbooks and files that plays need and that could not be read. Each is
 * named once, and many of one kind share a line:
 *
 *     plays may see other values, because 4 roles are not installed: `db`, `mail`, `proxy`, `web`
 */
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
import { joinFirst } from './first-few.js';

/** Starts a sentence about what could not be read. */
export const gapLead = 'plays may see other values, because';

const maxSeparateLines = 3;

interface Wording {
  /** Names a single gap. Its name takes the place of `…`. */
  readonly single: string;
  /** The noun for counting gaps, as in "2 missing roles". */
  readonly noun: string;
  /** Follows a count in a sentence, as in "4 roles are not installed". */
  readonly clause: string;
}

const wordings: Readonly<Record<Gap['kind'], Wording>> = {
  'missing-role': {
    single: 'the missing role …',
    noun: 'missing role',
    clause: 'roles are not installed',
  },
  'missing-playbook': {
    single: 'the missing playbook …',
    noun: 'missing playbook',
    clause: 'playbooks are missing',
  },
  'missing-file': {
    single: 'the missing file …',
    noun: 'missing file',
    clause: 'files do not exist',
  },
  encrypted: {
    single: 'the encrypted file …',
    noun: 'encrypted file',
    clause: 'files are encrypted',
  },
  invalid: {
    single: 'the unreadable file …',
    noun: 'unreadable file',
    clause: 'files have errors',
  },
  outside: {
    single: '…, which is outside the project',
    noun: 'outside file',
    clause: 'paths are outside the project',
  },
  templated: {
    single: '…, which only a run finds',
    noun: 'templated include',
    clause: 'names are known only in a run',
  },
  cycle: { single: 'the cycle in …', noun: 'cycle', clause: 'files or roles are in cycles' },
  limit: {
    single: 'what lies beyond a limit',
    noun: 'overlong part',
    clause: 'limits were reached',
  },
};

/** One line for each gap, or one line for all gaps of a kind if there are many. */
export function describeGaps(
  gaps: Iterable<Gap>,
  maxNames = 10,
): readonly { kind: Gap['kind']; text: string }[] {
  // Gaps that are due to a submodule get a line of their own, apart from the others of their kind.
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
    const names = similar.map(({ name }) => `\`${name}\``);
    const list = joinFirst(names, maxNames);
    return {
      kind,
      text:
        submodule === undefined
          ? `${similar.length} ${wordings[kind].clause}: ${list}`
          : `${list} ${inAbsentSubmodules}`,
    };
  });
}

export type Unread = Pick<Gap, 'kind' | 'name'>;

/** Such as "2 missing roles or 1 encrypted file". A single one is named. */
export function summarizeUnread(all: readonly Unread[]): string {
  const distinct = distinctGaps(all);
  const [first, second] = distinct;
  if (first !== undefined && second === undefined)
    return wordings[first.kind].single.replace('…', () => `\`${shorten(first.name, 70)}\``);
  const counts = [...groupedBy(distinct, ({ kind }) => kind)].map(([kind, { length }]) =>
    counted(length, wordings[kind].noun),
  );
  return [counts.slice(0, -1).join(', '), counts.at(-1)].filter(Boolean).join(' or ');
}

/** Describes a layer of variables whose file could not be read, for `summarizeUnread`. */
export function toUnread({
  vars,
  isEncrypted,
  gap,
}: Layer & { isEncrypted?: boolean; gap?: Gap | undefined }): Unread {
  return gap ?? { kind: isEncrypted === true ? 'encrypted' : 'invalid', name: vars.source.name };
}

/** Maps each warning of `warnOfGaps` to all gaps of that call, since a diagnostic has no field for them. */
const gapsOfWarnings = new WeakMap<Diagnostic, readonly Gap[]>();

/** Replaces several warnings from `warnOfGaps` with one that only counts. */
export function foldGapWarnings(all: readonly Diagnostic[]): readonly Diagnostic[] {
  const gapWarnings = all.filter((warning) => gapsOfWarnings.has(warning));
  const gaps = distinctGaps(gapWarnings.flatMap((warning) => gapsOfWarnings.get(warning) ?? []));
  if (gaps.length < 2) return all;
  const message = `plays may see other values from ${summarizeUnread(gaps)}`;
  const folded = toWarning(message, namesHelp);
  return [folded, ...all.filter((warning) => !gapWarnings.includes(warning))];
}

/** The encrypted files that a warning from `warnOfGaps` asks a password for. */
export function listEncryptedOf(warning: Diagnostic): readonly Gap[] {
  const gaps = asksToOpen(warning) ? gapsOfWarnings.get(warning) : undefined;
  return gaps?.filter(({ kind }) => kind === 'encrypted') ?? [];
}

export const namesHelp = '--verbose names them';

/** One warning for each line of `describeGaps`. */
export function warnOfGaps(gaps: Iterable<Gap>): readonly Diagnostic[] {
  const all = [...gaps];
  const needsPassword = all.some((gap) => gap.kind === 'encrypted' && !isOfGitCrypt(gap));
  const advice = needsPassword ? passwordHelp : unlockHelp;
  return describeGaps(all).map(({ kind, text }) => {
    const help = kind === 'encrypted' ? advice : undefined;
    const warning = toWarning(`${gapLead} ${text}`, help);
    gapsOfWarnings.set(warning, all);
    return warning;
  });
}

function toWarning(message: string, help: string | undefined): Diagnostic {
  return diagnostic('ansible/unread-play-file', nowhere, message, { help });
}

export type GapJson = Pick<Gap, 'kind' | 'name' | 'message'>;

/** The field `unread` of JSON. */
export function gapsData(gaps: readonly Gap[]): readonly GapJson[] {
  return gaps.map(({ kind, name, message }) => ({ kind, name, message }));
}
