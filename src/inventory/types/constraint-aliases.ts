/** Maps the constraint names of other tools to ours, depending on the kind of value. */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { writeName } from '../../formats/yaml/advice.js';
import type { ConstraintName, Family } from './constraints.js';

type ByFamily = Readonly<Partial<Record<Family, ConstraintName>>>;

const minSize: ByFamily = { text: 'minLength', list: 'minItems', map: 'minProperties' };
const maxSize: ByFamily = { text: 'maxLength', list: 'maxItems', map: 'maxProperties' };
const minimum: ByFamily = { number: 'minimum', ...minSize };
const maximum: ByFamily = { number: 'maximum', ...maxSize };
const pattern: ByFamily = { text: 'pattern' };
const unique: ByFamily = { list: 'uniqueItems' };
const step: ByFamily = { number: 'multipleOf' };
const exclusiveMinimum: ByFamily = { number: 'exclusiveMinimum' };
const exclusiveMaximum: ByFamily = { number: 'exclusiveMaximum' };

const table: readonly (readonly [words: string, names: ByFamily])[] = [
  ['min minimum minvalue ge gte atleast greaterorequal', minimum],
  ['max maximum maxvalue le lte atmost lessorequal', maximum],
  ['minlen minlength minsize mincount minitems', minSize],
  ['maxlen maxlength maxsize maxcount maxitems', maxSize],
  ['gt above greaterthan exclusivemin exclusiveminimum minexclusive', exclusiveMinimum],
  ['lt below lessthan exclusivemax exclusivemaximum maxexclusive', exclusiveMaximum],
  ['regex regexp re match matches patterns', pattern],
  ['unique uniqueitems uniquevalues distinct', unique],
  ['multiple multipleof step divisibleby', step],
];

const byAlias: ReadonlyMap<string, ByFamily> = new Map(
  table.flatMap(([words, names]) => words.split(' ').map((word) => [word, names] as const)),
);
const enums = /^(?:enums|values|options|choices|choice|oneof|anyof|allowed|allowedvalues|in)$/;
const counts = /^(?:length|len|size|count|range|between)$/;

/**
 * Suggests a constraint for an unknown key on a type of these `families`, if the key is a known
 * alias.
 */
export function aliasHelp(key: string, families: readonly Family[]): Help | undefined {
  const alias = key.toLowerCase().replace(/[_-]/g, '');
  if (enums.test(alias)) return writeName(key, 'enum');
  const candidates = families.length === 0 ? (['number'] as const) : families;
  if (counts.test(alias)) {
    const [low, high] = [minimum, maximum].map((names) => nameFor(names, candidates));
    return low === undefined || high === undefined ? undefined : `write \`${low}\` and \`${high}\``;
  }
  const names = byAlias.get(alias);
  const constraint = names && nameFor(names, families.length === 0 ? allFamilies : families);
  return constraint && writeName(key, constraint, { isCertain: families.length === 1 });
}

const allFamilies: readonly Family[] = ['number', 'text', 'list', 'map'];

function nameFor(names: ByFamily, families: readonly Family[]): ConstraintName | undefined {
  return families.flatMap((family) => names[family] ?? [])[0];
}
