/**
 * The places where the Jinja of a project reads facts and retired variables, directly or through `hostvars`:
 *
 *     ansible_hostname
 *     hostvars[host].ansible_facts.get('hostname')
 *     groups.web | map('extract', hostvars, ['ansible_facts', 'hostname'])
 *
 * A key of another value, such as a registered result, is no such place. Neither is a name that the template sets.
 */
import { spanOfNode, collectFromExpressions } from '../../analysis/jinja/parse-code.js';
import { readAccess } from '../../analysis/jinja/read-access.js';
import { listBoundNames } from '../../analysis/jinja/read-statements.js';
import { looksLikeFact } from '../../analysis/templates/run-time-names.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import type { JinjaNode, JinjaStatement } from '../../formats/jinja/template-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { retired } from '../retired/retired-table.js';
import { listParsedJinja } from './parsed-jinja.js';

interface Access {
  readonly variable: string;
  /** For `ansible_facts`, the key that is read. */
  readonly key?: string;
  readonly isInHostvars: boolean;
}

export interface AnsibleRead extends Access {
  readonly span: Span;
  /** Whether a play gets to it. This is costly. */
  readonly isReached: () => boolean;
}

interface WrittenAccess extends Access {
  readonly node: JinjaNode;
}

const mayReadAnsible = new RegExp(
  ['ansible_|getent_|facter_|ohai_|discovered_interpreter', ...retired.variables.keys()].join('|'),
);

const readsByFiles = new WeakMap<LintedFiles, readonly AnsibleRead[]>();

/** A place counts once, however many plays, aliases and links lead to it. */
export function listAnsibleReads(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly AnsibleRead[] {
  return memo(readsByFiles, files, () => {
    const realPath = oncePerObject(({ path }: Source) =>
      files.use.project.files.system.realPath(path),
    );
    const reads: AnsibleRead[] = [];
    const testsByText = new Map<string, (() => boolean)[]>();
    for (const parsed of listParsedJinja(files, hosts)) {
      const { value, span, usage } = parsed.text;
      if (!mayReadAnsible.test(value)) continue;
      memo(testsByText, `${realPath(span.source)}:${span.start}:${value.length}`, () => {
        const tests: (() => boolean)[] = [];
        const isReached = (): boolean => tests.some((test) => test());
        for (const { node, ...access } of listAccesses(parsed.statements))
          reads.push({ ...access, span: spanOfNode(parsed.text, node), isReached });
        return tests;
      }).push(usage.isReached);
    }
    return reads;
  });
}

const listAccesses = oncePerObject(
  (statements: readonly JinjaStatement[]): readonly WrittenAccess[] => {
    const locals = listBoundNames(statements);
    return collectFromExpressions(statements, (node): WrittenAccess | [] => {
      const access = node.type === 'compare' ? undefined : readAccess(node);
      const { steps = [], through, root = '' } = access ?? {};
      const [variable = '', key, more] = steps.map(({ word }) => word ?? '');
      const isWhole =
        key === undefined || (variable === 'ansible_facts' && key !== '' && more === undefined);
      // The keys of `extract` have no node of their own.
      if (!(isWhole || node.type === 'filter') || locals.has(root)) return [];
      if (!looksLikeFact(variable) && !retired.variables.has(variable)) return [];
      return {
        node,
        variable,
        isInHostvars: through === 'hostvars',
        ...(variable === 'ansible_facts' && key && { key }),
      };
    });
  },
);
