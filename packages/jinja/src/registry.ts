/** Every filter and test by name. The table entries define their parameters and implementation. */
import { bind, firstUndefined, type Definition, type Definitions } from './bind.js';
import { fail, type PluginKind } from './error.js';
import { spendText, spendVisits } from './limits.js';
import { choiceFilters } from './filters/choice.js';
import { combinationFilters } from './filters/combinations.js';
import { dictFilters } from './filters/dicts.js';
import { encodingFilters } from './filters/encoding.js';
import { htmlFilters } from './filters/html.js';
import { ipFilters } from './filters/ip-addresses.js';
import { itemFilters } from './filters/items.js';
import { listFilters } from './filters/lists.js';
import { numberFilters } from './filters/numbers.js';
import { pathFilters } from './filters/paths.js';
import { refusedFilters, refusedTests } from './filters/refused.js';
import { regexFilters } from './filters/regex.js';
import { textFilters } from './filters/text.js';
import { timeFilters } from './filters/time.js';
import { urlFilters } from './filters/urls.js';
import { toList, type PluginCall, type Run } from './run.js';
import { ansibleTests } from './tests/ansible.js';
import { jinjaTests } from './tests/jinja.js';
import { versionTests } from './tests/version.js';
import { isObject, isUndefined, type Value } from './values.js';
import { explainCall } from './problems.js';

export const filters: ReadonlyMap<string, Definition> = table(
  choiceFilters,
  combinationFilters,
  dictFilters,
  encodingFilters,
  htmlFilters,
  ipFilters,
  itemFilters,
  listFilters,
  numberFilters,
  pathFilters,
  refusedFilters,
  regexFilters,
  textFilters,
  timeFilters,
  urlFilters,
);

export const tests: ReadonlyMap<string, Definition> = table(
  jinjaTests,
  ansibleTests,
  versionTests,
  refusedTests,
);

function table(...parts: readonly Definitions[]): ReadonlyMap<string, Definition> {
  return new Map(parts.flatMap((part) => Object.entries(part)));
}

const ipCollectionPrefix =
  /^ansible\.(?:(?:utils|netcommon)\.(?=ip(?:addr|v4|v6)$)|utils\.(?=ipwrap$))/;

/**
 * Strips a supported collection prefix: `ansible.builtin.upper` becomes `upper`, and
 * `ansible.utils.ipaddr` becomes `ipaddr`.
 */
export function shortName(name: string): string {
  return name.startsWith('ansible.')
    ? name.replace(/^ansible\.(?:builtin|legacy)\./, '').replace(ipCollectionPrefix, '')
    : name;
}

/** The filters or the tests, by name. */
export function pluginsOf(kind: PluginKind): ReadonlyMap<string, Definition> {
  return kind === 'filter' ? filters : tests;
}

/** Describes an unknown filter or test. Adds `help` if the name has a collection prefix. */
export function unknownPlugin(kind: PluginKind, name: string): { message: string; help?: string } {
  const message = `unknown ${kind} \`${name}\``;
  return name.includes('.')
    ? {
        message,
        help: 'the only supported filters and tests from collections are `ipaddr`, `ipv4`, `ipv6` and `ipwrap`',
      }
    : { message };
}

export function callDefinition(run: Run, { kind, name, value, args }: PluginCall): Value {
  const short = shortName(name);
  const definition = pluginsOf(kind).get(short);
  if (definition === undefined) {
    const { message, help } = unknownPlugin(kind, name);
    return fail('value', message, help);
  }
  spendVisits(run.budget, 1 + args.positional.length + args.named.size);
  if (definition.undefinedArguments !== true) {
    const missing = isUndefined(value) ? value : firstUndefined(args);
    if (missing !== undefined) return missing;
  }
  spendText(run.budget, value);
  try {
    const result = definition.run(run, value, bind(run, short, definition.signature, args));
    return isObject(result) && result.kind === 'range' ? toList(run, result) : result;
  } catch (error) {
    explainCall(error, short, [value, ...args.positional, ...args.named.values()]);
    throw error;
  }
}
