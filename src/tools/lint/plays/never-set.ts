/**
 * Finds a name that a play reads and that nothing sets. Most such names come from `-e`, an encrypted file or a missing
 * role, so it takes a sign of a mistake: the name is read as the result of a task, or a similar name is set.
 * A name that anything else mentions, or that is tested with `is defined`, is meant.
 */
import { findDefinitions, type Definition } from '../../../ansible/analysis/definitions.js';
import { listMentions } from '../../../ansible/analysis/mentions.js';
import { isReached } from '../../../ansible/analysis/plays/reached-files.js';
import { findWrittenUses } from '../../../ansible/analysis/uses.js';
import type { Project } from '../../../ansible/playbooks/model.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { Source, Span } from '../../../base/source/source.js';
import { asWord, suggestName } from '../../../formats/yaml/advice.js';
import type { LintedFiles } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { listSuspects, type Suspect } from './suspect-names.js';
import { isThirdParty } from './third-party.js';

const keys = String.raw`^(?:\.\w+|\[[^\]]*\])*[\s)]*`;
const isGuard = new RegExp(
  String.raw`${keys}(?:is +(?:not +)?(?:un)?defined|\| *(?:[\w.]+\.)?mandatory)\b`,
);
const isDefault = new RegExp(String.raw`${keys}(?:\| *\w+ *)*\| *(?:[\w.]+\.)?d(?:efault)?\b`);
const maxContext = 200;

const textAfter = ({ source, end }: Span): string => source.text.slice(end, end + maxContext);
const textBefore = ({ source, start }: Span): string =>
  source.text.slice(Math.max(0, start - maxContext), start);

export function findNeverSet(files: LintedFiles): readonly Foldable[] {
  return listSuspects(files).flatMap((suspect) => check(files, suspect) ?? []);
}

function check(
  { use: { project }, sources }: LintedFiles,
  { name, isResult, similar }: Suspect,
): Foldable | undefined {
  const mentions = listMentions(project, name);
  if (mentions.some(showsIntent)) return undefined;
  const reads = findWrittenUses(project, name, sources).flatMap(({ how, span }) =>
    how === 'name' ? span : [],
  );
  const misplaced = mentions.filter((span) => /\bregister(?:: +|=)["']?$/.test(textBefore(span)));
  const identify = ({ source, start }: Span): string =>
    `${project.files.system.realPath(source.path)}:${start}`;
  const explained = new Set([...reads, ...misplaced].map(identify));
  const listSet = (own: string): readonly Definition[] =>
    findDefinitions(project, own, sources).definitions;
  if (mentions.some((span) => !explained.has(identify(span))) || listSet(name).length > 0)
    return undefined;
  const meant = similar.find((own) =>
    listSet(own).some(({ kind }) => (isResult ? kind === 'register' : kind !== 'file')),
  );
  const defaults = reads.filter((span) => isDefault.test(textAfter(span))).length;
  const isMistake =
    (isResult || meant !== undefined) && (defaults === 0 || defaults === reads.length);
  const read = isMistake ? reads.find(({ source }) => isChecked(project, source)) : undefined;
  if (read === undefined) return undefined;
  const advice =
    meant === undefined
      ? 'register it, or correct the name'
      : suggestName(name, meant, { style: asWord });
  const places = meant === undefined ? [] : listSet(meant).map(({ key, span }) => key ?? span);
  const finding = diagnostic(
    'lint/never-set',
    read,
    `nothing ${isResult ? 'registers' : 'sets'} \`${name}\``,
    {
      help: misplaced.length > 0 ? 'move `register` out of the arguments of the module' : advice,
      related: [
        ...misplaced
          .slice(0, 1)
          .map((span) => ({ span, message: 'this is an argument of the module' })),
        ...places.slice(0, 1).map((span) => ({ span, message: `\`${meant ?? ''}\` is set here` })),
      ],
    },
  );
  const explainedBy = places.map((span) => diagnostic('lint/unread-variable', span, ''));
  return defaults > 0 ? { diagnostic: asHint(finding) } : { diagnostic: finding, explainedBy };
}

/** A guard, a document, a comment, or a name that a template binds itself. */
function showsIntent(mention: Span): boolean {
  return (
    isGuard.test(textAfter(mention)) ||
    mention.source.path.endsWith('.md') ||
    /(?:(?:^|\n) *#.*|\{%[^%]*\b(?:import|(?:end)?block|filter)\b[^%]*)$/.test(textBefore(mention))
  );
}

/** A template may choose other delimiters than `{{ }}`. */
function isChecked(project: Project, { path, text }: Source): boolean {
  return (
    !/^#jinja2:.*variable_start/.test(text) &&
    !isThirdParty(project, path) &&
    isReached(project, path)
  );
}
