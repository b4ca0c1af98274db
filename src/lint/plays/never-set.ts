/**
 * Finds a variable that a play reads and that nothing sets. Most such variables come from `-e`, an encrypted file or a
 * missing role, so a finding needs one of two signs of a mistake:
 *
 *     when: probe.rc == 0         # it is read like the result of a task, but no task registers `probe`
 *     port: "{{ http_prot }}"     # a similar name, `http_port`, is set
 *
 * A name that anything else mentions, or that is tested with `is defined`, is taken as intended. The finding is a hint
 * if a missing role may register the result, if the similar name is more than one edit away, or if the reads have a
 * `default`.
 */
import { basename } from 'node:path';
import type { Definition } from '../../analysis/search/definitions.js';
import { listMentions, textBefore } from '../../analysis/search/mentions.js';
import { isAssumedByAssertion } from '../../analysis/names/expectations.js';
import { passesOn } from '../../analysis/names/near-names.js';
import { expectsUnset, type NameRead } from '../../analysis/names/reads.js';
import { findRarerSlip } from '../../analysis/names/slips.js';
import { isPassed } from '../../analysis/names/unseen-setters.js';
import { listReaching } from '../../analysis/traces/reached-files.js';
import { keyOfRealSpan, type Play, type Project } from '../../analysis/playbooks/model.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Source, Span } from '../../base/source/source.js';
import { areTwins } from '../../base/text/twins.js';
import { asWord, suggestName } from '../../formats/yaml/advice.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listSuspects, type Suspect } from './suspect-names.js';
import { isThirdParty } from './third-party.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { isSetAnywhere, readsOf } from './ask-project.js';
import { listDefinitions } from '../../analysis/names/setters.js';

export function findNeverSet(files: LintedFiles): readonly Foldable[] {
  return [...listNeverSet(files).values()];
}

interface NeverSet extends Foldable {
  /** The similar name that is set. Undefined if there is none, or if that one seems to be the misspelled name. */
  readonly meant: string | undefined;
}

/** Maps each name to its finding. */
export const listNeverSet = oncePerObject(
  (files: LintedFiles): ReadonlyMap<string, NeverSet> =>
    new Map(
      listSuspects(files).flatMap((suspect) => {
        // A similar name may be only the key of some map, and no variable. Asking that first spares the search for
        // reads.
        const hasSign =
          suspect.isResult || suspect.similar.some((name) => isSetAnywhere(files, name));
        const finding = hasSign ? checkSuspect(files, suspect) : undefined;
        return finding ? [[suspect.name, finding] as const] : [];
      }),
    ),
);

/**
 * A `Suspect` is a name that no file has as a key. It has `similar` names that are set, or is read like a result. For
 * `http_prot`, this checks that the name is only ever read, finds `http_port` as the name that is `meant`, and then
 * chooses between a full finding and a hint.
 */
function checkSuspect(
  files: LintedFiles,
  { name, similar, isResult }: Suspect,
): NeverSet | undefined {
  const { project, sources } = files;
  const { reads, misplaced } = findOnlyReads(files, name) ?? { reads: [] };
  const hasDefaults = reads.some(hasDefault);
  // A `default` at only some of the reads shows that the author knows when the name is set.
  const isPartlyDefaulted = hasDefaults !== reads.every(hasDefault);
  if (reads.length === 0 || isPartlyDefaulted) return undefined;
  const readSpans = reads.map(({ span }) => span);
  // The places that set a similar name, and that the reads may have meant.
  const listSetters = (candidate: string): readonly Definition[] =>
    listDefinitions(files, candidate).filter((definition) =>
      isResult
        ? definition.kind === 'register'
        : isRelated(project, definition, readSpans, sources),
    );
  const meant = similar.find((candidate) => listSetters(candidate).length > 0);
  const setters = meant === undefined ? [] : listSetters(meant);
  // A plain variable needs a similar name. `email: "{{ mail }}"` sets the similar name from the one that is read, and
  // so shows that both names are intended.
  if (!isResult && (meant === undefined || setters.some((setter) => passesOn(setter, name))))
    return undefined;
  const reportedRead = readSpans.find(({ source }) => listCheckedPlays(project, source).length > 0);
  if (reportedRead === undefined) return undefined;
  const setterSpans = setters.map(({ key, span }) => key ?? span);
  // Which of the two names is misspelled: the one that is `read`, the one that is `set`, or `either`. `findRarerSlip`
  // takes the name that fewer places have, but never a set name that is also read.
  const misspelledSide =
    meant === undefined || isResult ? 'read' : findRarerSlip({ project, sources }, name, meant);
  const message = `nothing ${isResult ? 'registers' : 'sets'} \`${name}\``;
  const advice = advise(name, { meant, set: setterSpans[0], misplaced, slip: misspelledSide });
  const finding = diagnostic('lint/never-set', reportedRead, message, advice);
  // A result is certainly missing if there is a likely cause, or if nothing unread may register it. A variable is
  // certainly misspelled if the similar name is one edit away (`areTwins`).
  const isCertain = isResult
    ? (meant ?? misplaced) !== undefined || arePlaysFullyRead(project, reportedRead.source)
    : areTwins(name, meant ?? '');
  const suggested = misspelledSide === 'set' ? undefined : meant;
  if (isCertain && !hasDefaults)
    return { diagnostic: finding, meant: suggested, explainedBy: unreadVariablesAt(setterSpans) };
  // The hint gives way to `lint/unread-variable` at the read or at a setter. But if the similar name has more setters
  // than this name has reads, `name-pairs.ts` moves that finding to the read, so only the read counts.
  const competingSpans =
    setterSpans.length > reads.length ? [reportedRead] : [reportedRead, ...setterSpans];
  return {
    diagnostic: asHint(finding),
    meant: suggested,
    yieldsTo: unreadVariablesAt(competingSpans),
  };
}

/**
 * The findings with which `unread-variables.ts` may report the same mistake. A finding is dropped if one in its
 * `explainedBy` or `yieldsTo` is printed. These are matched by code and place, so they need no message.
 */
function unreadVariablesAt(spans: readonly Span[]): readonly Diagnostic[] {
  return spans.map((span) => diagnostic('lint/unread-variable', span, ''));
}

/** Whether all roles and files of the plays that use a file could be read. */
function arePlaysFullyRead(project: Project, source: Source): boolean {
  return listCheckedPlays(project, source).every(
    (play) => contentsOf(project, play).gaps.length === 0,
  );
}

function hasDefault({ guard }: NameRead): boolean {
  return guard.kind === 'optional' && guard.by === 'default';
}

/**
 * Whether a definition of a similar name may be meant for these reads. The names in other roles, in other inventories
 * and in files that nothing loads are similar by chance.
 */
function isRelated(
  project: Project,
  { kind, owner, span }: Definition,
  reads: readonly Span[],
  inventory: readonly Source[],
): boolean {
  if (kind === 'inventory') return inventory.some(({ path }) => path === span.source.path);
  if (kind !== 'role_defaults' && kind !== 'role_vars') return kind !== 'file';
  return reads.some(({ source }) => {
    const { role } = classifyPath(project, source.path);
    return role !== undefined && basename(role) === basename(owner ?? '');
  });
}

/**
 * The reads of a name, and a `register: NAME` that is misplaced among the arguments of a module. Undefined if the name
 * is set, is expected to be unset, or is mentioned in any other way.
 */
function findOnlyReads(
  files: LintedFiles,
  name: string,
): { readonly reads: readonly NameRead[]; readonly misplaced: Span | undefined } | undefined {
  const { project } = files;
  const mentions = listMentions(project, name);
  if (mentions.some(isInProse)) return undefined;
  // Only the reads by the plain name count, and not those through `hostvars`.
  const reads = readsOf(files, name).filter(({ through }) => through === 'name');
  // A test such as `is defined` shows that the name may be unset on purpose. `checkSuspect` deals with `default`.
  const expectsNoValue = (read: NameRead): boolean =>
    expectsUnset(read.guard) && !hasDefault(read) && !isAssumedByAssertion(project, read);
  if (reads.some(expectsNoValue)) return undefined;
  // A mention after `register: ` or `register=`. If it were a real keyword, `isSetAnywhere` below would end the search.
  const misplaced = mentions.filter((span) => /\bregister(?:: +|=)["']?$/.test(textBefore(span)));
  const identify = (span: Span): string => keyOfRealSpan(project, span);
  // Any mention besides the reads and the misplaced `register` may set the name in a way that is not understood.
  const explained = new Set([...reads.map(({ span }) => span), ...misplaced].map(identify));
  // `isPassed` is true if this command, a script or a document passes the name with `-e`.
  const mayBeSet =
    mentions.some((span) => !explained.has(identify(span))) ||
    isSetAnywhere(files, name) ||
    isPassed(project, name);
  return mayBeSet ? undefined : { reads, misplaced: misplaced[0] };
}

interface Clues {
  readonly meant: string | undefined;
  /** The first place that sets the meant name. */
  readonly set: Span | undefined;
  /** The name of a `register` among the arguments of a module. */
  readonly misplaced: Span | undefined;
  /** Which name seems misspelled: the one that is read, or the one that is set. */
  readonly slip: ReturnType<typeof findRarerSlip>;
}

function advise(
  name: string,
  { meant, set, misplaced, slip }: Clues,
): Parameters<typeof diagnostic>[3] {
  if (misplaced !== undefined)
    return {
      help: 'move `register` out of the arguments of the module',
      related: [{ span: misplaced, message: 'this is an argument of the module' }],
      forGate: {
        cause:
          'No task registers this result, because `register` stands among the arguments of a module.',
      },
    };
  if (meant === undefined || set === undefined) return { help: 'register it, or correct the name' };
  const helps = {
    read: suggestName(name, meant, { style: asWord }),
    set: `rename \`${meant}\` to \`${name}\``,
    either: 'correct one of the two names',
  };
  return {
    help: helps[slip],
    related: [{ span: set, message: `\`${meant}\` is set here` }],
  };
}

/** Whether a mention is in a document or a comment. */
function isInProse(mention: Span): boolean {
  return mention.source.path.endsWith('.md') || /(?:^|\n) *#.*$/.test(textBefore(mention));
}

/** The plays that may run or load a file. An installed role is not checked, so its files have none. */
function listCheckedPlays(project: Project, { path }: Source): readonly Play[] {
  return isThirdParty(project, path) ? [] : listReaching(project, path);
}
