/** Filters that apply another filter or a test to every item, or read an attribute of every item. */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { attribute } from '../access.js';
import { sorted, truthy, equals } from '../compare.js';
import { fail } from '../error.js';
import { spendText } from '../limits.js';
import { items, requireDefined, type Arguments, type Run } from '../run.js';
import { list, tuple, typeName, undefinedValue, type Value } from '../values.js';
import { foldCase, getter } from './attributes.js';
import { typeInWords } from '../problems.js';

/** Returns the input's items, including undefined ones. A falsy input counts as an empty list. */
function inputItems(run: Run, value: Value): readonly Value[] {
  const resolved = requireDefined(value);
  return truthy(resolved) ? items(run, resolved, true) : [];
}

function map(run: Run, value: Value, args: BoundArguments): Value {
  const elements = inputItems(run, value);
  if (elements.length === 0) return list([]);
  const [name, ...rest] = args.rest;
  if (name === undefined) {
    const attribute = args.named.get('attribute');
    if (attribute === undefined) return fail('value', 'map requires a filter argument');
    const unexpected = [...args.named.keys()].find(
      (key) => key !== 'attribute' && key !== 'default',
    );
    if (unexpected !== undefined)
      return fail('value', `unknown argument \`${unexpected}\` for \`map\``);
    const get = getter(run, attribute, args.named.get('default'));
    return list(elements.map(get));
  }
  const filter = requireDefined(name);
  if (typeof filter !== 'string')
    return fail('type', `\`map\` expects the name of a filter, got ${typeName(filter)}`);
  const filterArgs: Arguments = { positional: rest, named: args.named };
  return list(
    elements.map((value) => {
      const result = run.plugins.call(run, {
        kind: 'filter',
        name: filter,
        value,
        args: filterArgs,
      });
      spendText(run.budget, result);
      return result;
    }),
  );
}

function selectionFilter(keep: boolean, byAttribute: boolean): Definition['run'] {
  return (run, value, args) => {
    const elements = inputItems(run, value);
    if (elements.length === 0) return list([]);
    const [attribute] = args.rest;
    if (byAttribute && attribute === undefined)
      return fail('value', 'missing parameter for attribute name');
    const get = byAttribute ? getter(run, attribute) : (item: Value): Value => item;
    const [name, ...rest] = byAttribute ? args.rest.slice(1) : args.rest;
    const test = name === undefined ? undefined : requireDefined(name);
    if (test !== undefined && typeof test !== 'string')
      return fail('type', `expected the name of a test, got ${typeName(test)}`);
    const testArgs: Arguments = { positional: rest, named: args.named };
    return list(
      elements.filter((item) => {
        const tested = get(item);
        const result =
          test === undefined
            ? tested
            : run.plugins.call(run, { kind: 'test', name: test, value: tested, args: testArgs });
        return truthy(requireDefined(result)) === keep;
      }),
    );
  };
}

/** A missing attribute is an error even with `default`, as in Ansible since 2.19. */
function groupBy(run: Run, value: Value, args: BoundArguments): Value {
  const exact = getter(run, args.value('attribute'));
  const key = args.flag('case_sensitive')
    ? exact
    : (item: Value): Value => foldCase(run, requireDefined(exact(item)));
  const ordered = sorted(run, items(run, value), (item) => requireDefined(key(item)));
  const groups: Value[][] = [];
  for (const item of ordered) {
    const last = groups.at(-1);
    const first = last?.[0];
    if (last !== undefined && first !== undefined && equals(run, key(first), key(item)))
      last.push(item);
    else groups.push([item]);
  }
  return list(
    groups.map((group) =>
      tuple([group[0] === undefined ? null : exact(group[0]), list(group)], ['grouper', 'list']),
    ),
  );
}

/** Reads a Python attribute. Unlike the dot operator, it does not fall back to dict keys. */
function attr(_run: Run, value: Value, args: BoundArguments): Value {
  const name = args.text('name');
  const attributeValue = attribute(value, name);
  return attributeValue === undefined
    ? undefinedValue(`object of type '${typeName(value)}' has no attribute '${name}'`, {
        name,
        problem: `${typeInWords(value)} lacks this attribute`,
      })
    : attributeValue;
}

export const itemFilters: Definitions = {
  map: {
    signature: '* **',
    description: 'the result of a filter for each item, or an attribute of each item',
    undefinedArguments: false,
    run: map,
  },
  select: {
    signature: '* **',
    description: 'the items that pass a test',
    run: selectionFilter(true, false),
  },
  reject: {
    signature: '* **',
    description: 'the items that fail a test',
    run: selectionFilter(false, false),
  },
  selectattr: {
    signature: '* **',
    description: 'the items whose attribute passes a test',
    run: selectionFilter(true, true),
  },
  rejectattr: {
    signature: '* **',
    description: 'the items whose attribute fails a test',
    run: selectionFilter(false, true),
  },
  groupby: {
    signature: 'attribute default? case_sensitive?',
    description: 'the items grouped by an attribute',
    run: groupBy,
  },
  attr: { signature: 'name', description: 'a Python attribute', run: attr },
};
