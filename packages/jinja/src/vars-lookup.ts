/** The lookups that need nothing but variables: `vars`, which reads them by their names, and `varnames` for a whole name. */
import { getAttribute } from './access.js';
import type { BoundArguments } from './bind.js';
import { truthy } from './compare.js';
import { fail } from './error.js';
import { checkText } from './limits.js';
import type { Node } from './nodes.js';
import { shortName } from './registry.js';
import { force, type Arguments, type Run } from './run.js';
import { holdsTemplate } from './template-markers.js';
import { isUndefined, list, undefinedValue, type Raw, type Value } from './values.js';

/** Returns undefined if only Ansible can evaluate the call. `query` and `q` always want a list. */
export function lookUpVars(run: Run, args: BoundArguments, wantsList: boolean): Value | undefined {
  const { readVariable } = run;
  const [plugin, ...terms] = args.rest;
  if (readVariable === undefined || typeof plugin !== 'string') return undefined;
  const isList = wantsList || truthy(args.named.get('wantlist') ?? false);
  const names = terms.filter((term) => typeof term === 'string');
  if (searchesWholeNames(plugin, terms)) {
    const existing = names
      .map((term) => term.slice(1, -1))
      .filter((name) => {
        const value = readVariable(name, true);
        // A value that only a run decides may also be missing, and stops the evaluation here.
        if (value !== undefined) force(run, value);
        return value !== undefined;
      });
    return isList ? list(existing) : unwrap(existing);
  }
  if (shortName(plugin) !== 'vars') return undefined;
  // Whether a name is evaluated again depends on where its text comes from, and `omit` on the version.
  if (names.some((name) => holdsTemplate(name) || name === 'omit')) return undefined;
  if (names.length < terms.length) {
    const errors = args.named.get('errors');
    if (errors === 'ignore' || errors === 'warn') return isList ? list([]) : null;
    return fail('type', 'the lookup `vars` expects the names of variables');
  }
  const fallback = args.named.get('default') ?? null;
  const values = names.map((name): Raw => {
    const value = readVariable(name, fallback !== null);
    if (value !== undefined) return value;
    return fallback ?? undefinedValue(`'${name}' is undefined`, { name, subject: name });
  });
  return isList ? list(values) : unwrap(values.map((value) => force(run, value)));
}

/** Whether a lookup is like `lookup('varnames', '^port$')`. Any other pattern may also fit facts, which only a run lists. */
export function searchesWholeNames(plugin: string, terms: readonly unknown[]): boolean {
  return (
    shortName(plugin) === 'varnames' &&
    terms.every((term) => typeof term === 'string' && /^\^(?!omit\$)\w+\$$/.test(term))
  );
}

/** What a term can read. The names that the template around it sets are not among them. */
interface Variables {
  readonly run: Run;
  readonly lookup: (name: string) => Raw | undefined;
}

/**
 * Ansible evaluates a template in a string literal that is a term, as in `lookup('vars', '{{ kind }}_port')`.
 * This fills in variables and their keys. A term that still has a template is refused later.
 */
export function fillTerms(
  variables: Variables,
  { callee, args: written }: Extract<Node, { type: 'call' }>,
  args: Arguments,
): Arguments {
  const [plugin] = args.positional;
  const isLookup = callee.type === 'name' && /^(?:lookup|query|q)$/.test(callee.name);
  if (!isLookup || typeof plugin !== 'string' || shortName(plugin) !== 'vars') return args;
  if (variables.run.readVariable === undefined) return args;
  const positional = args.positional.map((term, index) =>
    typeof term === 'string' && written.positional[index]?.type === 'constant'
      ? fillTerm(variables, term)
      : term,
  );
  return { ...args, positional };
}

const placeholder = /\{\{ *([a-z_]\w*(?:\.[a-z_]\w*)*) *\}\}/gi;

function fillTerm({ run, lookup }: Variables, term: string): string {
  if (!/^\w*$/.test(term.replaceAll(placeholder, ''))) return term;
  return term.replaceAll(placeholder, (written, path: string) => {
    const [name = '', ...keys] = path.split('.');
    const raw = lookup(name);
    if (raw === undefined) return written;
    const value = keys.reduce((own: Value, key) => getAttribute(run, own, key), force(run, raw));
    return typeof value === 'string' || typeof value === 'bigint' ? String(value) : written;
  });
}

/** `lookup` returns one value as it is, and joins several if all are strings. */
export function unwrap(values: readonly Value[]): Value {
  const [first] = values;
  if (first === undefined) return list([]);
  if (values.length === 1) return first;
  const missing = values.find(isUndefined);
  if (missing !== undefined) return missing;
  if (!values.every((value) => typeof value === 'string')) return list(values);
  checkText(values.reduce((length, text) => length + text.length + 1, 0));
  return values.join(',');
}
