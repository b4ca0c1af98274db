/**
 * Evaluates the name of a host, group, role or file that is written as a template. If only a run knows some parts, the
 * others are evaluated, and `reach` says how far the rest may lead:
 *
 *     vars/{{ stage }}.yml                vars/prod.yml, `known`
 *     vars/{{ ansible_os_family }}.yml    unchanged, `fitting`: only the files that fit can be meant
 *     {{ unpacked.dest }}/a.yml           unchanged, `open`: any file may be meant
 */
import type { Cause } from '../templates/causes.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import { scanJinja } from '../../formats/jinja/scan-jinja.js';
import { globalNames } from '../templates/scopes.js';
import { textOf } from './fields.js';
import { hasFixedText, isTemplated, replaceTemplates, toPattern } from '../jinja/name-pattern.js';
import { templateAt } from './nodes.js';
import { nodeOf, notSet, optionsOf, type Value, type UnknownValue } from './value.js';
import type { Variables } from './variables.js';

export interface ResolvedName {
  /** Has templates only where they could not be evaluated. */
  readonly text: string;
  /**
   * - `known`: no template is left.
   * - `fitting`: each remaining template gives one word, so only the files that fit the text can be meant.
   * - `open`: a remaining template may give a path, so any other file may be meant too.
   */
  readonly reach: 'known' | 'fitting' | 'open';
}

/** The names that a text can be. There are several only if a variable has several possible values. */
export function resolveName(
  variables: Variables,
  written: string,
  span: Span,
): readonly [ResolvedName, ...ResolvedName[]] {
  if (!isTemplated(written)) return [{ text: written, reach: 'known' }];
  const [first, ...others] = listTexts(variables.evaluate(templateAt(span, written))).map(
    (text): ResolvedName => ({ text, reach: 'known' }),
  );
  return first === undefined ? [resolveEachTemplate(variables, written, span)] : [first, ...others];
}

/** Like `resolveName`, for a caller that has no use for several names. */
export function resolveOne(variables: Variables, written: string, span: Span): ResolvedName {
  const [first, other] = resolveName(variables, written, span);
  return other === undefined ? first : resolveEachTemplate(variables, written, span);
}

/** The possible values as texts. Empty unless all of them are texts without templates. */
function listTexts(value: Value): readonly string[] {
  const texts = optionsOf(value).map(textOf);
  return texts.every((text): text is string => text !== undefined && !isTemplated(text))
    ? texts
    : [];
}

/** How many variables whose values are templates again are expanded for one name. */
const maxExpanded = 8;

/** What a template that cannot be evaluated may give: a fact such as `Debian`, some other word, or any path. */
type Part = 'fact' | 'word' | 'path';

/**
 * Evaluates each template of a name on its own, for a name that has no single known value as a whole. A variable whose
 * value is a template again is replaced with that value, so that its fixed text counts too. With
 * `file: "os/{{ ansible_os_family }}.yml"`, the name `{{ stage }}/{{ file }}` becomes
 * `prod/os/{{ ansible_os_family }}.yml`.
 */
function resolveEachTemplate(variables: Variables, written: string, span: Span): ResolvedName {
  // What the templates that stay in the text may give.
  const unknownParts = new Set<Part>();
  let expandedCount = 0;
  // Gives the replacement for one template. `code` is what stands between its braces, and `text` is the text around it.
  const resolveTemplate = (code: string, text: string): string => {
    // `replaceTemplates` passes empty code for all from the first `{%` to the last `%}`. These statements are not
    // evaluated, and an empty template stands for their result.
    if (code === '') {
      unknownParts.add(classifyStatements(variables, text, span));
      return '{{  }}';
    }
    // A variable such as `file` above is expanded, unless its value is a secret.
    const value = /^\w+$/.test(code) ? nodeOf(read(variables, code)) : undefined;
    const isExpandable =
      value?.kind === 'string' && isTemplated(value.value) && !isSensitive(value);
    if (isExpandable && ++expandedCount <= maxExpanded) return resolveText(value.value);
    const template = `{{ ${code} }}`;
    const result = variables.evaluate(templateAt(span, template));
    const evaluated = onlyText(result);
    if (evaluated !== undefined) return evaluated;
    unknownParts.add(classifyExpression(variables, code, result));
    return template;
  };
  // `text` is the written name, or the value of an expanded variable. Such a value is first evaluated as a whole, as
  // the caller has done with the name. If that gives no single text, each template is resolved on its own.
  const resolveText = (text: string): string =>
    (text === written ? undefined : onlyText(variables.evaluate(templateAt(span, text)))) ??
    replaceTemplates(text, (code) => resolveTemplate(code, text));
  const text = resolveText(written);
  if (unknownParts.size === 0) return { text, reach: 'known' };
  // A word may name any file too, unless the fixed text around it says where to look.
  const isOpen =
    unknownParts.has('path') || (unknownParts.has('word') && !isAnchored(variables, text));
  return { text, reach: isOpen ? 'open' : 'fitting' };
}

function onlyText(value: Value): string | undefined {
  const texts = listTexts(value);
  return texts.length === 1 ? texts[0] : undefined;
}

function read(variables: Variables, name: string): Value {
  return variables.readMagic(name) ?? variables.read(name);
}

/**
 * Matches Ansible's variables and facts that hold a path or any text at all, such as `ansible_user_dir` or
 * `ansible_env`.
 */
const pathFact =
  /^ansible_(?:env|local|search_path|\w*_(?:dir|file|paths?)$)|^inventory_(?:dir|file)$/;

/** A value that is unknown for one of these causes is taken to be a single word, and not a path. */
const causesOfWords: ReadonlySet<Cause> = new Set([
  'fact',
  'run-time',
  'result',
  'order',
  'encrypted',
  'unsupported',
] as const);

function mayHoldPath({ cause, subject = '' }: UnknownValue): boolean {
  return !causesOfWords.has(cause) || pathFact.test(subject);
}

/** Says what the expression `code` may give. `result` is its value, which is not a single known text. */
function classifyExpression(variables: Variables, code: string, result: Value): Part {
  if (readsOnlyFacts(code)) return 'fact';
  // The evaluation has stopped at the first unknown value, so every variable of the expression is checked here too. One
  // that nothing sets, and that Ansible does not give, may be any path from `-e`.
  const mayBePath = (name: string): boolean => {
    const value = read(variables, name);
    if (value.kind === 'unknown') return mayHoldPath(value);
    const isSetByAnsible =
      /^(?:ansible_|inventory_|hostvars$|groups$)/.test(name) || globalNames.has(name);
    return pathFact.test(name) || (value === notSet && !isSetByAnsible);
  };
  const texts = listTexts(result);
  const hasPath =
    result.kind === 'unknown'
      ? mayHoldPath(result)
      : texts.length === 0 || texts.some((text) => text.includes('/'));
  const names = scanJinja(code, 'expression').filter(({ kind }) => kind === 'variable');
  const hasSlashOrLookup = /\/|\b(?:lookup|query|q) *\(/.test(code);
  return hasPath || hasSlashOrLookup || names.some(({ text }) => mayBePath(text)) ? 'path' : 'word';
}

/**
 * Whether the fixed text of a name narrows down which files it means. An extension alone does that only in a role, and
 * a template at the very start of a name with folders may be any folder.
 *
 *     os/{{ release.id }}.yml    anchored
 *     {{ release.id }}.yml       anchored in a role
 *     {{ unpacked.dest }}/a.yml  not anchored
 */
function isAnchored(variables: Variables, text: string): boolean {
  const pattern = toPattern(text);
  if (pattern[0] === '' && text.includes('/')) return false;
  const stem = toPattern(text.replace(/\.\w+$/, ''));
  const isInRole = variables.readMagic('role_path') !== undefined;
  return hasFixedText(isInRole ? pattern : stem) || text.includes('/');
}

/**
 * Says what the statements in a name may give. `{% if a %}x{% else %}y{% endif %}` picks among fixed words, and counts
 * like a fact.
 */
function classifyStatements(variables: Variables, text: string, span: Span): Part {
  const statements = text.slice(text.indexOf('{%'), text.lastIndexOf('%}'));
  const printed = Array.from(statements.matchAll(/\{\{-?([^{}]*?)-?\}\}/g), ([, code = '']) =>
    classifyExpression(variables, code, variables.evaluate(templateAt(span, `{{${code}}}`))),
  );
  if (statements.includes('/') || printed.includes('path')) return 'path';
  return statements.includes('{{') ? 'word' : 'fact';
}

/**
 * Whether an expression gives just a fact. In a name, that is a word such as `Debian`, and never leads to another
 * folder.
 */
export function readsOnlyFacts(code: string): boolean {
  const tokens = scanJinja(code, 'expression');
  const names = tokens.filter(({ kind }) => kind === 'variable' || kind === 'function');
  return (
    names.length > 0 &&
    names.every(({ text }) => text.startsWith('ansible_') && !pathFact.test(text)) &&
    !/~|\+|\bif\b|\bjoin\b|\bformat\b/.test(code)
  );
}
