/** The names that a template binds itself, and that therefore are no variables of Ansible. */
import { walkStatements, type JinjaStatement } from '../../../inventory/expr/template-files.js';

/** Those of `set`, `for` and macros, anywhere in the template. */
export function listLocals(statements: readonly JinjaStatement[]): ReadonlySet<string> {
  const locals = new Set<string>();
  walkStatements(statements, (statement) => {
    if ('targets' in statement) for (const name of statement.targets.names) locals.add(name);
    if (statement.type === 'set block') locals.add(statement.name);
    if (statement.type === 'of file' && 'parameters' in statement.statement)
      for (const { name } of statement.statement.parameters) locals.add(name);
  });
  return locals;
}
