/** Recognises a template that is one expression, such as `{{ ports }}`. Only such a template keeps the type of its value. */
import type { JinjaNode, JinjaStatement } from '../../formats/jinja/template-files.js';

/** The expression of a text that consists of nothing else. */
export function findOnlyOutput(statements: readonly JinjaStatement[]): JinjaNode | undefined {
  const [first] = statements;
  return statements.length === 1 && first?.type === 'output' ? first.value : undefined;
}
