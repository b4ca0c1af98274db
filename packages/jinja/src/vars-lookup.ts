/** The lookup `vars`, which reads variables by their names. It is the only lookup that needs nothing but variables. */
import type { BoundArguments } from './bind.js';
import { truthy } from './compare.js';
import { fail } from './error.js';
import { checkText } from './limits.js';
import { shortName } from './registry.js';
import { force, type Run } from './run.js';
import { holdsTemplate } from './template-markers.js';
import { isUndefined, list, undefinedValue, type Raw, type Value } from './values.js';

/** Returns undefined if only Ansible can evaluate the call. `query` and `q` always want a list. */
export function lookUpVars(run: Run, args: BoundArguments, wantsList: boolean): Value | undefined {
  const { readVariable } = run;
  const [plugin, ...terms] = args.rest;
  if (readVariable === undefined || typeof plugin !== 'string' || shortName(plugin) !== 'vars')
    return undefined;
  const isList = wantsList || truthy(args.named.get('wantlist') ?? false);
  const names = terms.filter((term) => typeof term === 'string');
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

/** `lookup` returns one value as it is, and joins several if all are strings. */
function unwrap(values: readonly Value[]): Value {
  const [first] = values;
  if (first === undefined) return list([]);
  if (values.length === 1) return first;
  const missing = values.find(isUndefined);
  if (missing !== undefined) return missing;
  if (!values.every((value) => typeof value === 'string')) return list(values);
  checkText(values.reduce((length, text) => length + text.length + 1, 0));
  return values.join(',');
}
