/**
 * Finds a name that a play reads and that nothing sets. Most such names come from `-e`, an encrypted file or a missing
 * role, so it takes a sign of a mistake: the name is read as the result of a task, or a similar name is set.
 * A name that anything else mentions, or that is tested with `is defined`, is meant.
 * It is a hint if a missing role may register the result, or if the similar name is more than one edit away.
 */
import { basename } from 'node:path';
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { listMentions, textBefore } from '../../analysis/search/mentions.js';
import { isAssumedByAssertion } from '../../analysis/names/expectations.js';
import { passesOn } from '../../analysis/names/near-names.js';
import { expectsUnset, findReads, type NameRead } from '../../analysis/names/reads.js';
import { findRarerSlip } from '../../analysis/names/slips.js';
import { isPassed } from '../../analysis/names/unseen-setters.js';
import { listReaching } from '../../analysis/traces/reached-files.js';
import type { Play, Project } from '../../analysis/playbooks/model.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { type Source, type Span } from '../../base/source/source.js';
import { areTwins } from '../../base/text/twins.js';
import { asWord, suggestName } from '../../formats/yaml/advice.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listSimilar, listSuspects, type Suspect } from './suspect-names.js';
import { isThirdParty } from './third-party.js';
import { classifyPath } from '../../ansible/files/path-kind.js';

export function findNeverSet(files: LintedFiles): readonly Foldable[] {
  return [...listNeverSet(files).values()];
}

interface NeverSet extends Foldable {
  /** The near name that is set, unless that is the slip. */
  readonly meant: string | undefined;
}

/** Maps each name to its finding. */
export const listNeverSet = oncePerObject(
  (files: LintedFiles): ReadonlyMap<string, NeverSet> =>
    new Map(
      listSuspects(files).flatMap((suspect) => {
        const finding = check(files, suspect);
        return finding ? [[suspect.name, finding] as const] : [];
      }),
    ),
);

function check(files: LintedFiles, { name, near, isResult }: Suspect): NeverSet | undefined {
  const { project } = files.use;
  const { reads, misplaced } = findOnlyReads(files, name) ?? { reads: [] };
  const hasDefaults = reads.some(hasDefault);
  if (reads.length === 0 || hasDefaults !== reads.every(hasDefault)) return undefined;

  const spans = reads.map(({ span }) => span);
  const listSet = (other: string): readonly Definition[] =>
    findDefinitions(project, other, files.sources).definitions.filter((definition) =>
      isResult ? definition.kind === 'register' : isNear(project, definition, spans, files.sources),
    );
  const meant = listSimilar(name, near, isResult).find((other) => listSet(other).length > 0);
  const set = meant === undefined ? [] : listSet(meant);
  if (!isResult && (meant === undefined || set.some((definition) => passesOn(definition, name))))
    return undefined;
  const read = spans.find(({ source }) => listCheckedPlays(project, source).length > 0);
  if (read === undefined) return undefined;
  const places = set.map(({ key, span }) => key ?? span);
  const message = `nothing ${isResult ? 'registers' : 'sets'} \`${name}\``;
  const slip =
    meant === undefined || isResult
      ? 'read'
      : findRarerSlip({ project, sources: files.sources }, name, meant);
  const advice = advise(name, { meant, set: places[0], misplaced, slip });
  const finding = diagnostic('lint/never-set', read, message, advice);
  const isWhole = (play: Play): boolean => contentsOf(project, play).gaps.length === 0;
  const isCertain = isResult
    ? (meant ?? misplaced) !== undefined || listCheckedPlays(project, read.source).every(isWhole)
    : areTwins(name, meant ?? '');
  const asUnread = (span: Span): Diagnostic => diagnostic('lint/unread-variable', span, '');
  const cure = slip === 'set' ? undefined : meant;
  if (isCertain && !hasDefaults)
    return { diagnostic: finding, meant: cure, explainedBy: places.map(asUnread) };
  // Where several places set the other name, `name-pairs.ts` chooses one of the two findings.
  const rivals = places.length > reads.length ? [read] : [read, ...places];
  return { diagnostic: asHint(finding), meant: cure, yieldsTo: rivals.map(asUnread) };
}

function hasDefault({ guard }: NameRead): boolean {
  return guard.kind === 'optional' && guard.by === 'default';
}

/** The names of other roles and inventories are similar by chance. */
function isNear(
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

/** Undefined if the name is set, or if it is mentioned in any other way than by reads and a misplaced `register`. */
function findOnlyReads(
  { use: { project }, sources }: LintedFiles,
  name: string,
): { readonly reads: readonly NameRead[]; readonly misplaced: Span | undefined } | undefined {
  const mentions = listMentions(project, name);
  if (mentions.some(isInProse)) return undefined;
  const reads = findReads(project, name, sources).filter(({ through }) => through === 'name');
  const isExpected = (read: NameRead): boolean =>
    expectsUnset(read.guard) && !hasDefault(read) && !isAssumedByAssertion(project, read);
  if (reads.some(isExpected)) return undefined;
  const misplaced = mentions.filter((span) => /\bregister(?:: +|=)["']?$/.test(textBefore(span)));
  const identify = ({ source, start }: Span): string =>
    `${project.files.system.realPath(source.path)}:${start}`;
  const explained = new Set([...reads.map(({ span }) => span), ...misplaced].map(identify));
  const isMeant =
    mentions.some((span) => !explained.has(identify(span))) ||
    findDefinitions(project, name, sources).definitions.length > 0 ||
    isPassed(project, name);
  return isMeant ? undefined : { reads, misplaced: misplaced[0] };
}

interface Clues {
  readonly meant: string | undefined;
  /** The first place that sets the meant name. */
  readonly set: Span | undefined;
  /** The name of a `register` among the arguments of a module. */
  readonly misplaced: Span | undefined;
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

function listCheckedPlays(project: Project, { path }: Source): readonly Play[] {
  return isThirdParty(project, path) ? [] : listReaching(project, path);
}
