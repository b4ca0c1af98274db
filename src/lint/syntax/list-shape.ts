/**
 * Says whether the output of a template is spelled like a Python list. Before ansible-core 2.19, Ansible turned such an
 * output into a list.
 *
 *     "[{% for n in ports %}'{{ n }}',{% endfor %}]"    # a list before 2.19
 *     "[{{ stage }}] and [{{ site }}]"                  # text in every version
 */
import { bodiesOf } from '../../formats/jinja/expressions.js';
import type { JinjaStatement } from '../../formats/jinja/template-files.js';

/** `bare` is one expression between brackets, which may as well be an IPv6 address or a label. */
type ListShape = 'list' | 'bare';

/**
 * Undefined if the output is text in every version. If one `if` encloses everything, a list in any of its branches is
 * enough.
 */
export function findListShape(statements: readonly JinjaStatement[]): ListShape | undefined {
  const printing = statements.filter((statement) => sketch([statement]).trim() !== '');
  const [only] = printing;
  if (only?.type === 'if' && printing.length === 1)
    return only.branches.map(({ body }) => findListShape(body)).find(Boolean);
  const output = sketch(statements).trimEnd();
  if (output === '[0]') return 'bare';
  // Each string and constant becomes `0`. Of a list, only digits, brackets and punctuation then remain.
  const syntax = output.replaceAll(
    /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|\b(?:[Tt]rue|[Ff]alse|None|null)\b/g,
    '0',
  );
  return /^\[[\s\d[\]{}(),:.-]*\]$/.test(syntax) ? 'list' : undefined;
}

/** The output if each expression gave `0`, and each branch and loop ran once. */
function sketch(statements: readonly JinjaStatement[]): string {
  return statements
    .map((statement) => {
      if (statement.type === 'text') return statement.text;
      if (statement.type === 'output') return '0';
      return statement.type === 'if' || statement.type === 'for' ? sketch(bodiesOf(statement)) : '';
    })
    .join('');
}
