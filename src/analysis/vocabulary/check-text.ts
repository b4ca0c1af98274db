/**
 * Finds a filter or test that does not exist, such as `lowre` in `{{ name | lowre }}`, so that a template is sure to
 * fail. Only the parts that Jinja always evaluates count, and not branches or the bodies of statements.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { partsOf } from '../../formats/jinja/expressions.js';
import type { JinjaNode, TemplateForm } from '../../formats/jinja/template-files.js';
import { parseText } from '../jinja/parse-code.js';
import { checkBuiltin, checkName, type Vocabulary } from './check-name.js';
import type { WrongName } from './model.js';

const answersOf = oncePerObject(
  (_vocabulary: Vocabulary) => new Map<TemplateForm, Map<string, WrongName | undefined>>(),
);

export function findWrongPlugin(
  vocabulary: Vocabulary,
  text: string,
  form: TemplateForm,
): WrongName | undefined {
  const answers = memo(answersOf(vocabulary), form, () => new Map<string, WrongName | undefined>());
  return memo(answers, text, () => {
    if (!mayBeWrong(vocabulary, text)) return undefined;
    const expressions = parseText(text, form).statements.flatMap((statement) =>
      statement.type === 'output' || statement.type === 'set' ? statement.value : [],
    );
    return expressions.flatMap((node) => listWrong(vocabulary, node))[0];
  });
}

/** A quick look at the words after `|` and `is`, which spares most texts the parser. */
function mayBeWrong(vocabulary: Vocabulary, text: string): boolean {
  for (const [, bar, name = ''] of text.matchAll(/(?:(\|) *|\bis +(?:not +)?)([a-z][\w.]*)/g))
    if (checkBuiltin(vocabulary, bar ? 'filter' : 'test', name)) return true;
  return false;
}

/** Leaves out the parts that Jinja evaluates only in some cases. */
function listWrong(vocabulary: Vocabulary, node: JinjaNode): readonly WrongName[] {
  if (node.type === 'conditional') return listWrong(vocabulary, node.test);
  if (node.type === 'logic') return listWrong(vocabulary, node.left);
  const isPlugin = node.type === 'filter' || node.type === 'test';
  const wrong = isPlugin ? checkName(vocabulary, node.type, node.name) : undefined;
  return wrong ? [wrong] : partsOf(node).flatMap((part) => listWrong(vocabulary, part));
}
