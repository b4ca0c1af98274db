/**
 * Lists the places where the Jinja of a project reads a fact, or a variable that a newer Ansible drops, directly or
 * through `hostvars`:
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
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { JinjaNode, JinjaStatement } from '../../formats/jinja/template-files.js';
import type { LintedHosts, LintedFiles } from '../inputs.js';
import { retired } from '../retired/retired-table.js';
import { listParsedJinja } from './parsed-jinja.js';
import { oncePerRun } from '../plays/caches.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { keyOfRealSpan } from '../../analysis/playbooks/model.js';

interface VariableAccess {
  readonly variable: string;
  /** For `ansible_facts`, the key that is read. */
  readonly key?: string;
  readonly isInHostvars: boolean;
}

export interface AnsibleRead extends VariableAccess {
  readonly span: Span;
  /** Whether a play gets to the read. This may run plays, so ask it last. */
  readonly isReached: () => boolean;
}

interface WrittenAccess extends VariableAccess {
  readonly node: JinjaNode;
}

/** A quick test for a text that may have the name of a fact or of a dropped variable. */
const mayReadAnsible = new RegExp(
  ['ansible_|getent_|facter_|ohai_|discovered_interpreter', ...retired.variables.keys()].join('|'),
);

/** Lists each place once, however many plays, aliases and links lead to it. */
export const listAnsibleReads = oncePerRun(
  (files: LintedFiles, hosts: LintedHosts | undefined): readonly AnsibleRead[] => {
    const byPlace = groupedBy(
      listParsedJinja(files, hosts).filter(({ text }) => mayReadAnsible.test(text.value)),
      ({ text }) => `${keyOfRealSpan(files.project, text.span)}:${text.value.length}`,
    );
    return [...byPlace.values()].flatMap((copies) => {
      const [{ text, statements }] = copies;
      const isReached = (): boolean => copies.some((copy) => copy.text.usage.isReached());
      return listAccesses(statements).map(({ node, ...access }) => ({
        ...access,
        span: spanOfNode(text, node),
        isReached,
      }));
    });
  },
);

const listAccesses = oncePerObject(
  (statements: readonly JinjaStatement[]): readonly WrittenAccess[] => {
    const locals = listBoundNames(statements);
    return collectFromExpressions(statements, (node): WrittenAccess | [] => {
      // A comparison such as `'hostname' in ansible_facts` only tests for a key.
      const access = node.type === 'compare' ? undefined : readAccess(node);
      const { steps = [], through, root = '' } = access ?? {};
      // The `steps` of an access are the variable and then its keys. `root` is the name that the text starts with.
      const [variable = '', key, secondKey] = steps.map(({ word }) => word ?? '');
      // Each prefix of `ansible_facts.lsb.id` is a node of its own. So that a place is listed once, only the bare
      // variable and, for `ansible_facts`, the node with one key count. A computed key is empty here.
      const endsAtFact =
        key === undefined ||
        (variable === 'ansible_facts' && key !== '' && secondKey === undefined);
      // The keys of the filter `extract` have no node of their own, so it is listed however many it has.
      if (!(endsAtFact || node.type === 'filter') || locals.has(root)) return [];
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
