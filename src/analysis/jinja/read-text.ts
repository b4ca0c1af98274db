/**
 * Lists the variables that one piece of Jinja reads: a template file, a string in YAML, or a condition. Each read has
 * its place in the file, its keys, and a *guard*: what the author has written for the case that it is not set.
 * `{{ db.port | default(5432) }}` is one read of `db` with the key `port`, and `default` guards both.
 */
import { parseCode, spanOfNode, rangeOfNode, type JinjaCode } from './parse-code.js';
import { findHostvarsReads } from './read-hostvars.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { holds, type Nested } from './read-conditions.js';
import type { ReadScope } from './read-expression.js';
import { unguarded, type NameRead } from './read-model.js';
import { findPurposes } from './read-purposes.js';
import { visitTemplate } from './read-statements.js';

/**
 * Lists the reads in a text, or none if it cannot be parsed. `tested` has the paths that the conditions around the text
 * have tested, such as `db.port` under `when: db.port is defined`.
 */
export function listReadsOfText(code: JinjaCode, tested?: Nested): readonly NameRead[] {
  const { statements } = parseCode(code);
  const reads: NameRead[] = [];
  // What each expression is used for, such as its `truth` in a condition.
  const purposes = findPurposes(statements, code.form === 'expression' ? 'truth' : 'value');
  // `visitTemplate` calls this for each access to a variable. For `db.port[name]`, `steps` are `db`, `port` and the
  // computed key, and `guards` has an item for the first two. `through` says how the variable is reached, such as by
  // its name or through `hostvars`.
  const report: ReadScope['report'] = ({ steps, through }, guards, node, { isInBranch }) => {
    const [variable, ...keys] = steps.slice(0, guards.length).map((step, index) => ({
      key: step.word ?? '',
      span: spanOfNode(code, step.node, step.word),
      guard: guards[index] ?? unguarded,
    }));
    if (variable === undefined) return;
    const { key: name, span, guard } = variable;
    const purpose = purposes.get(node) ?? 'value';
    reads.push({ name, span, guard, through, keys, isInBranch, purpose });
  };
  // Ansible renders the templates in an argument (term) of a lookup, as in `lookup('file', '{{ name }}.pub')`. So the
  // term is read as a text of its own. The local names of the outer template, in `scope.bound`, are no reads.
  const visitTerm: ReadScope['visitTerm'] = (term, scope) => {
    const { start, end } = rangeOfNode(code, term);
    const part = { text: code.value.slice(start, end), offset: start };
    if (!holdsTemplate(part.text)) return;
    const inTerm = listReadsOfText({ ...code, form: 'value', part }, scope.tested);
    for (const read of inTerm)
      if (!holds(scope.bound, read.name))
        reads.push({ ...read, isInBranch: read.isInBranch || scope.isInBranch });
  };
  visitTemplate(statements, { bound: undefined, tested, isInBranch: false, report, visitTerm });
  return code.value.includes('hostvars') ? withIndirectHostvarsReads(code, reads) : reads;
}

/**
 * Adds the variables that are read from an entry of `hostvars` after it has passed a filter, `set` or `for`, such as
 * `port` in `{% set peer = hostvars[name] %}{{ peer.port }}`. A place that has a read already is skipped.
 */
function withIndirectHostvarsReads(
  code: JinjaCode,
  reads: readonly NameRead[],
): readonly NameRead[] {
  const starts = new Set(reads.map(({ span }) => span.start));
  const indirectReads = findHostvarsReads(parseCode(code).statements).reads.flatMap(
    ({ name, node }): NameRead | [] => {
      const span = node && spanOfNode(code, node, name);
      if (name === undefined || span === undefined || starts.has(span.start)) return [];
      return {
        name,
        span,
        guard: unguarded,
        through: 'hostvars',
        keys: [],
        isInBranch: true,
        purpose: 'value',
      };
    },
  );
  return [...reads, ...indirectReads];
}
