/**
 * Finds the values that may build a list between literal brackets, and their *carriers*: the names of the variables and
 * keys that may hold such a list. This is a quick first pass for the rule in `lists-as-text.ts`.
 *
 *     ports: "[{{ first }}, {{ second }}]"    # `ports` is a carrier
 *     open_ports: "{{ ports }}"               # and so is `open_ports`
 *
 * It goes by words alone, so it may find too many.
 */
import type { Project } from '../../analysis/playbooks/model.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findReader } from '../conditions/value-origins.js';
import type { JinjaText } from './jinja-texts.js';
import { findListShape } from './list-shape.js';
import type { ParsedJinja } from './parsed-jinja.js';
import { findSoleOutput } from '../../analysis/templates/parse-template.js';

/** The keywords that loop over a list, and also over the items of the lists in it. */
export const nestedLoops = ['with_items', 'with_indexed_items', 'with_nested', 'with_together'];
/** All keywords that loop over a list. */
export const loops: ReadonlySet<string> = new Set(['loop', 'with_list', ...nestedLoops]);

export function mayBuildList({ text: { value, form }, statements }: ParsedJinja): boolean {
  return (
    form === 'value' &&
    value.includes('[') &&
    (findListShape(statements) !== undefined || assignsList.test(value))
  );
}

/** As in `set_fact: ports="[{{ port }}]"`. */
const assignsList = /\w=["']?\[/;

export function listWords(code: string): readonly string[] {
  return code.match(/\w+/g) ?? [];
}

/** The names of the variables and keys that may hold one of the `built` lists, also through other variables. */
export function listCarriers(
  project: Project,
  built: ReadonlySet<ParsedJinja>,
  allTexts: readonly ParsedJinja[],
): ReadonlySet<string> {
  const carriers = new Set([...built].flatMap(({ text }) => listHolders(project, text)));
  // Only a value that is one `{{ … }}` and nothing else can pass a list on. `keys` lead to a value in its YAML file.
  const passingValues = allTexts.filter(
    ({ text, statements }) => text.keys && findSoleOutput({ statements }),
  );
  const byWord = groupedBy(
    passingValues.flatMap(({ text }) => listWords(text.value).map((word) => ({ word, text }))),
    ({ word }) => word,
  );
  // The loop also visits the names that it adds. Too many values pass on an `item` to follow them all.
  for (const name of carriers)
    for (const { text } of name === 'item' ? [] : (byWord.get(name) ?? []))
      for (const holder of listHolders(project, text)) carriers.add(holder);
  return carriers;
}

/**
 * The names under which a value can be read: its keys if it is a variable, `item` if it is a loop, and the names that
 * it assigns if it is in `set_fact`. Any other argument of a task has none.
 */
function listHolders(project: Project, { keys = [], span, value }: JinjaText): readonly string[] {
  const [first = '', ...inner] = keys;
  // If the task or play around the text lacks its first key, the text is the value of a variable.
  if (nodeAt(findReader(project, span).owners.at(-1), first) === undefined) return keys;
  if (loops.has(first)) return ['item'];
  if (shortPluginName(first) !== 'set_fact') return [];
  return inner.length > 0 ? inner : listWords(value);
}
