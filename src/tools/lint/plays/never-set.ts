/**
 * Finds a name that a play reads and that nothing sets. Most such names come from `-e`, an encrypted file or a missing
 * role, so it takes a sign of a mistake: the name is read as the result of a task, or a similar name is set.
 * A name that anything else mentions, or that is tested with `is defined`, is meant.
 * It is a hint if a missing role may register the result, or if the similar name is more than one edit away.
 */
import { basename } from 'node:path';
import { findDefinitions, type Definition } from '../../../ansible/analysis/definitions.js';
import { hasDefault, isTested, textBefore } from '../../../ansible/analysis/guards.js';
import { listMentions } from '../../../ansible/analysis/mentions.js';
import { passesOn } from '../../../ansible/analysis/names/near-names.js';
import { isPassed } from '../../../ansible/analysis/names/unseen-setters.js';
import { listReaching } from '../../../ansible/analysis/plays/reached-files.js';
import { findWrittenUses } from '../../../ansible/analysis/uses.js';
import type { Play, Project } from '../../../ansible/playbooks/model.js';
import { contentsOf } from '../../../ansible/playbooks/scopes.js';
import { oncePerObject } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import { type Source, type Span } from '../../../base/source/source.js';
import { areTwins } from '../../../base/text/twins.js';
import { asWord, suggestName } from '../../../formats/yaml/advice.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listSuspects, type Suspect } from './suspect-names.js';
import { isThirdParty } from './third-party.js';
import { classifyPath } from '../../../ansible/files/path-kind.js';

export function findNeverSet(files: LintedFiles): readonly Foldable[] {
  return [...listNeverSet(files).values()];
}

/** Maps each name to its finding. */
export const listNeverSet = oncePerObject(
  (files: LintedFiles): ReadonlyMap<string, Foldable> =>
    new Map(
      listSuspects(files).flatMap((suspect) => {
        const finding = check(files, suspect);
        return finding ? [[suspect.name, finding] as const] : [];
      }),
    ),
);

function check(files: LintedFiles, { name, isResult, similar }: Suspect): Foldable | undefined {
  const { project } = files.use;
  const { reads = [], misplaced } = findOnlyReads(files, name) ?? {};
  const defaults = reads.filter(hasDefault).length;
  if (defaults > 0 && defaults < reads.length) return undefined;
  const listSet = (own: string): readonly Definition[] =>
    findDefinitions(project, own, files.sources).definitions.filter((definition) =>
      isResult ? definition.kind === 'register' : isNear(project, definition, reads, files.sources),
    );
  const meant = reads.length === 0 ? undefined : similar.find((own) => listSet(own).length > 0);
  const set = meant === undefined ? [] : listSet(meant);
  if (!isResult && (meant === undefined || set.some((definition) => passesOn(definition, name))))
    return undefined;
  const read = reads.find(({ source }) => listCheckedPlays(project, source).length > 0);
  if (read === undefined) return undefined;
  const places = set.map(({ key, span }) => key ?? span);
  const message = `nothing ${isResult ? 'registers' : 'sets'} \`${name}\``;
  const finding = diagnostic(
    'lint/never-set',
    read,
    message,
    advise(name, meant, places[0], misplaced),
  );
  const isWhole = (play: Play): boolean => contentsOf(project, play).gaps.length === 0;
  const isCertain = isResult
    ? (meant ?? misplaced) !== undefined || listCheckedPlays(project, read.source).every(isWhole)
    : areTwins(name, meant ?? '');
  const explainedBy = places.map((span) => diagnostic('lint/unread-variable', span, ''));
  return isCertain && defaults === 0
    ? { diagnostic: finding, explainedBy }
    : { diagnostic: asHint(finding), yieldsTo: [diagnostic('lint/unread-variable', read, '')] };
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
): { readonly reads: readonly Span[]; readonly misplaced: Span | undefined } | undefined {
  const mentions = listMentions(project, name);
  if (mentions.some(showsIntent)) return undefined;
  const reads = findWrittenUses(project, name, sources).flatMap(({ how, span }) =>
    how === 'name' ? span : [],
  );
  const misplaced = mentions.filter((span) => /\bregister(?:: +|=)["']?$/.test(textBefore(span)));
  const identify = ({ source, start }: Span): string =>
    `${project.files.system.realPath(source.path)}:${start}`;
  const explained = new Set([...reads, ...misplaced].map(identify));
  const isMeant =
    mentions.some((span) => !explained.has(identify(span))) ||
    findDefinitions(project, name, sources).definitions.length > 0 ||
    isPassed(project, name);
  return isMeant ? undefined : { reads, misplaced: misplaced[0] };
}

function advise(
  name: string,
  meant?: string,
  set?: Span,
  misplaced?: Span,
): Parameters<typeof diagnostic>[3] {
  if (misplaced !== undefined)
    return {
      help: 'move `register` out of the arguments of the module',
      related: [{ span: misplaced, message: 'this is an argument of the module' }],
    };
  if (meant === undefined || set === undefined) return { help: 'register it, or correct the name' };
  return {
    help: suggestName(name, meant, { style: asWord }),
    related: [{ span: set, message: `\`${meant}\` is set here` }],
  };
}

/** A guard, a document, a comment, or a name that a template binds itself. */
function showsIntent(mention: Span): boolean {
  return (
    isTested(mention) ||
    mention.source.path.endsWith('.md') ||
    /(?:(?:^|\n) *#.*|\{%[^%]*\b(?:import|(?:end)?block|filter)\b[^%]*)$/.test(textBefore(mention))
  );
}

/** A template may choose other delimiters than `{{ }}`. */
function listCheckedPlays(project: Project, { path, text }: Source): readonly Play[] {
  const isChecked = !/^#jinja2:.*variable_start/.test(text) && !isThirdParty(project, path);
  return isChecked ? listReaching(project, path) : [];
}
