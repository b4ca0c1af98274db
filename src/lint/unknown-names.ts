/**
 * Finds unknown names in expressions. These are variables that no layer sets, and strings that can
 * never match in a comparison. Checks comparisons with a host's tags, services, groups or name, and
 * with variables whose type lists the allowed values. An example is `'wbe' in group_names`.
 */
import { expectsUnset } from '../analysis/jinja/read-model.js';
import { listReadsOfText } from '../analysis/jinja/read-text.js';
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { builtInVariables } from '../inventory/expr/built-in-variables.js';
import { comparedNames, type ComparedName } from '../inventory/expr/compared-names.js';
import { definitionPrefix } from '../inventory/model/definition-variable.js';
import { constructedGroup, serviceGroup, variableName } from '../inventory/model/safe-name.js';
import { indexTagsByGroup } from '../inventory/model/tag-groups.js';
import { asWord, nearestName, unknownNameHelp } from '../formats/yaml/advice.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { oncePerObject } from '../base/data/memo.js';
import type { Spanned } from '../base/source/source.js';
import { declaredTypeAt, listedStrings } from '../inventory/types/type-at.js';
import type { RuleFinding } from './finding.js';
import { hasHosts, inventoryOf, type Linted } from './linted.js';
import { variableLayers } from '../inventory/model/variable-layers.js';
import { entriesOf } from '../formats/yaml/look-up.js';

export function findUnknownNames(linted: Linted): RuleFinding[] {
  const { ansible } = inventoryOf(linted);
  const { loaded, diagnostics, silencing } = linted.resolution;
  // A file that could not be read may define any name.
  if (!loaded.workspace.complete) return [];
  const expressions = [
    ...[...ansible.compose, ...ansible.groups].map(({ expression }) => expression),
    ...ansible.keyedGroups.map(({ key }) => key),
  ];
  // `validate` already reports a variable that makes an expression fail, and `explainedBy` then hides our finding at
  // the same place. `unfiltered` also has the warnings of `validate` that an ignore comment silences.
  const reported = groupedBy(silencing?.unfiltered ?? diagnostics, ({ span }) =>
    linted.locationKey(span),
  );
  return expressions
    .flatMap((expression) => unknownNamesIn(expression, linted))
    .map((finding) => ({
      diagnostic: finding,
      explainedBy: reported.get(linted.locationKey(finding.span)) ?? [],
    }));
}

/** A diagnostic for each unknown name in an expression. */
export function unknownNamesIn(expression: Spanned<string>, linted: Linted): Diagnostic[] {
  const strings = comparedNames(expression).flatMap((compared) => {
    const { kind, name, span } = compared;
    const names = namesFor(compared, linted);
    if (names === undefined || names.has(name)) return [];
    // Keyed groups are named after values, so they are accepted but never suggested.
    if (kind === 'group' && linted.resolution.resolved.groups.has(name)) return [];
    return diagnostic('lint/unknown-name', span, `unknown ${kind} \`${name}\` in comparison`, {
      help: unknownNameHelp(name, names, asWord),
    });
  });
  return [...strings, ...(hasHosts(linted) ? unknownVariablesIn(expression, linted) : [])];
}

/**
 * Reports unknown variables. If the expression handles missing variables, as with `default`, only
 * names that look like typos are reported.
 */
function unknownVariablesIn(expression: Spanned<string>, linted: Linted): Diagnostic[] {
  const variables = namesOf(linted).variable;
  const reads = listReadsOfText({ ...expression, form: 'expression' });
  const isGuarded = reads.some(({ guard }) => expectsUnset(guard));
  return reads.flatMap(({ name, span }) => {
    // Ansible provides `vars` and the names with `ansible_`, and this tool those with `definitionPrefix`.
    if (
      variables.has(name) ||
      /^(?:ansible_|vars$)/.test(name) ||
      name.startsWith(definitionPrefix)
    )
      return [];
    const help = nearestName(name, variables, asWord);
    if (isGuarded && help === undefined) return [];
    return diagnostic('lint/unknown-name', span, `unknown variable \`${name}\` in expression`, {
      help: help ?? 'set the variable, or declare it in `variables`',
    });
  });
}

/** Returns the valid names for a comparison, or undefined if any string is valid. */
function namesFor({ kind, keys }: ComparedName, linted: Linted): ReadonlySet<string> | undefined {
  if (kind !== 'value') return namesOf(linted)[kind];
  const strings = listedStrings(
    declaredTypeAt(linted.resolution.loaded.declarations?.variables.variables ?? [], keys),
  );
  return strings && new Set(strings);
}

type NamesByKind = Readonly<
  Record<'tag' | 'service' | 'host' | 'group' | 'variable', ReadonlySet<string>>
>;

/** The names that the inventory defines. */
const namesOf = oncePerObject(({ resolution: { loaded } }: Linted): NamesByKind => {
  const { tags, services, hosts, vars, ansible } = loaded.inventory;
  const layers = new Set([
    ...vars,
    ...[...tags.values()].map((tag) => tag.vars),
    ...variableLayers(loaded.workspace.files),
    ...hosts.map((host) => host.definition.vars),
  ]);
  const variables = [
    ...[...layers].flatMap(entriesOf).map(({ key }) => key),
    ...(loaded.declarations?.variables.variables ?? []).map(({ keys: [name] }) => name),
    ...ansible.compose.map(({ name }) => name),
  ];
  return {
    tag: new Set(tags.keys()),
    service: new Set(services.keys()),
    host: new Set(hosts.map(({ name }) => name)),
    group: new Set([
      ...indexTagsByGroup(loaded.inventory).keys(),
      ...[...services.keys()].flatMap((service) => [
        serviceGroup(service),
        serviceGroup(service, 'absent'),
      ]),
      ...ansible.groups.map(({ name }) => constructedGroup(name)),
      'ungrouped',
    ]),
    variable: new Set([
      ...variables.map((name) => variableName(name, ansible)),
      ...builtInVariables.keys(),
    ]),
  };
});
