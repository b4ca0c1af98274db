/** Which variables the lookups in a template may read, and likewise `vars[…]`. Nothing is evaluated. */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { scanJinja, type JinjaToken } from '../../formats/jinja/scan-jinja.js';

export interface LookupRead {
  /** `lookup`, `query`, `q` or `vars`. */
  readonly token: JinjaToken;
  /** The fixed parts of the names. Any text may stand between two parts, so a plain name has one. */
  readonly pattern: readonly string[];
  /**
   * - `argument`: the arguments choose the variable. `option`: it is a setting of the plugin.
   * - `file`: a template file, which can also read the groups and other hosts. `plugin`: so can a plugin that is not known.
   */
  readonly through: 'argument' | 'option' | 'file' | 'plugin';
  /** A template that gives the name, if the variables alone decide it. */
  readonly code?: string | undefined;
}

/** Only a text that matches has such reads. */
export const callsLookup = /\b(?:lookup|query|q)\s*\(|\bvars\s*(?:\[|\.get|[,)])/;

const anyName = ['', ''];

/** The plugins whose results depend on no variables but these. Those of collections have their short names. */
const options = new Map<string, readonly (readonly string[])[]>([
  ...`csvfile dict env file fileglob first_found indexed_items ini items lines list nested password pipe
    random_choice sequence subelements together unvault
    cartesian dig dnstxt flattened random_pet random_string random_words`
    .split(/\s+/)
    .map((name) => [name, []] as const),
  ['config', [['ansible_', '']]],
  ['url', [['ansible_lookup_url_', '']]],
  ['hashi_vault', [['ansible_hashi_vault_', '']]],
  ['vault_kv2_get', [['ansible_hashi_vault_', '']]],
  ['passwordstore', [['passwordstore', '']]],
  ['dependent', [anyName]],
  ['inventory_hostnames', [['groups']]],
]);

/** Longer calls may read anything. This keeps the work linear. */
const maxTokens = 200;
const maxNameLength = 200;

export function listLookupReads(tokens: readonly JinjaToken[]): readonly LookupRead[] {
  return tokens.flatMap((token, index) => {
    const { kind, text } = token;
    const isCall =
      kind === 'function' && /^(?:lookup|query|q)$/.test(text) && tokens[index - 1]?.text !== '.';
    if (!isCall && (kind !== 'variable' || text !== 'vars')) return [];
    const following = tokens.slice(index + 1, index + maxTokens);
    return (isCall ? readsOfCall : readsOfVars)(following).map((read) => ({ ...read, token }));
  });
}

type Reading = Omit<LookupRead, 'token'>;

function byArgument(pattern: readonly string[]): Reading {
  return { pattern, through: 'argument' };
}

/** A name in quotes is a template itself. */
function byTerm(term: readonly JinjaToken[]): Reading {
  const [first] = term;
  const isQuoted = term.length === 1 && first?.kind === 'string';
  const code = isQuoted
    ? first.text.slice(1, -1)
    : `{{ ${term.map(({ text }) => text).join(' ')} }}`;
  const isLocal = term.some(({ kind }) => kind === 'local');
  return { ...byArgument(patternOfArgument(term)), code: isLocal ? undefined : code };
}

function readsOfCall(following: readonly JinjaToken[]): readonly Reading[] {
  const [plugin = [], ...rest] = splitArguments(following.slice(1));
  const [name = '', ...computed] = patternOfArgument(plugin);
  const terms = rest.filter(([first, second]) => first !== undefined && second?.text !== '=');
  const embedded = rest.flat().flatMap(listEmbedded);
  return [
    ...readsOfPlugin(computed.length === 0 ? name : '', terms),
    ...embedded.map((own) => byArgument([own])),
  ];
}

/** Jinja itself shows the names in `vars.name` and `vars['name']`. */
function readsOfVars(following: readonly JinjaToken[]): readonly Reading[] {
  const start = [1, 3].find((end) => /^(?:\[|\.get\()$/.test(textOf(following.slice(0, end))));
  if (start === undefined) return following[1]?.kind === 'property' ? [] : [byArgument(anyName)];
  const read = byTerm(splitArguments(following.slice(start))[0] ?? []);
  return read.pattern.length > 1 ? [read] : [];
}

function readsOfPlugin(
  plugin: string,
  terms: readonly (readonly JinjaToken[])[],
): readonly Reading[] {
  const name = shortPluginName(plugin).replace(/^community\.(?:general|hashi_vault)\./, '');
  if (name === 'template') return [{ pattern: anyName, through: 'file' }];
  if (name !== 'vars' && name !== 'varnames' && name !== 'merge_variables')
    return (
      options.get(name)?.map((pattern) => ({ pattern, through: 'option' as const })) ?? [
        { pattern: anyName, through: 'plugin' },
      ]
    );
  // The inner call of `lookup('vars', *q('varnames', …))` says which names these are.
  const own = terms.filter(
    (term) => !/^\*(?:query|q)\(["'][\w.]*varnames["'],[^()]*\)$/.test(textOf(term)),
  );
  return name === 'vars'
    ? own.map(byTerm)
    : own.map(patternOfArgument).flatMap(patternsOfExpression).map(byArgument);
}

export function textOf(tokens: readonly JinjaToken[]): string {
  return tokens.map(({ text }) => text).join('');
}

/** Splits the tokens at a separator outside brackets, up to a bracket that closes without having opened. */
export function split(
  tokens: readonly JinjaToken[],
  separator: RegExp,
): { parts: JinjaToken[][]; isClosed: boolean } {
  const parts: JinjaToken[][] = [[]];
  let depth = 0;
  for (const token of tokens) {
    if (/^[([{]$/.test(token.text)) depth++;
    if (/^[)\]}]$/.test(token.text) && depth-- === 0) return { parts, isClosed: true };
    if (depth === 0 && separator.test(token.text)) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return { parts, isClosed: false };
}

function splitArguments(tokens: readonly JinjaToken[]): readonly JinjaToken[][] {
  const { parts, isClosed } = split(tokens, /^,$/);
  return isClosed ? parts : [];
}

/** What the strings in `'port_' ~ stage`, `'%s_port' % kind` or `'{{ kind }}_port'` say about the result. */
export function patternOfArgument(tokens: readonly JinjaToken[]): readonly string[] {
  if (tokens.length === 0 || split(tokens, /^(?:if|or|and)$/).parts.length > 1) return anyName;
  const open = '\0';
  const texts = split(tokens, /^[~+]$/).parts.map(([first, ...rest]) => {
    if (first?.kind !== 'string' || first.text.length > maxNameLength || first.text.includes('{%'))
      return open;
    const text = first.text.slice(1, -1).replace(/\{\{.*\}\}/s, open);
    if (rest.length === 0) return text;
    const isFormatted =
      /^(?:%|[|.]format\()/.test(textOf(rest)) && split(rest.slice(1), /^\|$/).parts.length === 1;
    return isFormatted ? text.replace(/[%{].*?(?=_\w*$|$)/s, open) : open;
  });
  return texts.join('').split(open);
}

/** Keeps the longest word of each alternative of a regular expression, which each match contains, or starts with. */
export function patternsOfExpression(parts: readonly string[]): readonly (readonly string[])[] {
  const expression = parts.join(' ');
  if (/\(\?[a-z]|\)[?*{]/.test(expression)) return [anyName];
  return expression.split('|').map((alternative) => {
    const fixed = alternative.replaceAll(/\\+.|\[[^\]]{0,200}\]|\w?\{[\d,]*\}|\w[?*]/g, ' ');
    const words: readonly string[] = fixed.match(/\w+/g) ?? [];
    const longest = words.reduce((best, word) => (word.length > best.length ? word : best), '');
    return fixed.startsWith(`^${longest}`) ? [longest, ''] : ['', longest, ''];
  });
}

/** Ansible evaluates a template in a string that is passed to a lookup, as in `lookup('file', '{{ name }}.pem')`. */
function listEmbedded({ kind, text }: JinjaToken): readonly string[] {
  return kind === 'string' && text.includes('{')
    ? scanJinja(text.slice(1, -1), 'template').flatMap((own) =>
        own.kind === 'variable' ? own.text : [],
      )
    : [];
}
