/**
 * Finds a variable of the inventory that is read where Ansible has no host: in `hosts`, `serial`, and the name of a
 * role or import.
 *
 *     serial: "{{ batch_size | default('100%') }}"    # `batch_size` in group_vars has no effect
 *
 * With such a `default` nothing fails, and a rollout that is meant for one host at a time runs on all.
 */
import { isGiven } from '../../analysis/search/given-names.js';
import type { Definition } from '../../analysis/search/definitions.js';
import { isPassed } from '../../analysis/names/unseen-setters.js';
import { listHostless } from '../../analysis/traces/hostless-values.js';
import { readsIn } from '../../analysis/playbooks/file-reads.js';
import { once, oncePerKey } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listVariables } from './inventory-variables.js';
import { isThirdParty } from './third-party.js';
import { foldRepeats } from './shape-findings.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { listDefinitions } from '../../analysis/names/setters.js';

export function findHostlessReads(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly Foldable[] {
  const { project } = files;
  const listNames = once(() => new Set(listVariables(files, hosts).map(({ name }) => name)));
  const findDefinition = oncePerKey((name) => findOnlyInInventory(files, name));
  return [...new Set(listHostless(project))].flatMap((node) =>
    firstOfEach(readsIn(node).listNamed(), ({ name }) => name).flatMap(({ name, span }) => {
      const definition = listNames().has(name) && findDefinition(name);
      if (!definition || isThirdParty(project, node.source.path)) return [];
      const message = `only the inventory sets \`${name}\`, but Ansible reads it here without a host`;
      const finding = diagnostic('lint/read-without-host', span, message, {
        help: 'set it in the play or pass it with `-e`; in place of an import, use an include',
        related: [
          { span: definition.key ?? definition.span, message: 'this value is not used there' },
        ],
      });
      return foldRepeats(finding, { key: name, name });
    }),
  );
}

/** The first definition of a variable, if only the inventory and its `group_vars` and `host_vars` set it. */
function findOnlyInInventory(files: LintedFiles, name: string): Definition | undefined {
  const { use } = files;
  const definitions = isGiven(name) ? [] : listDefinitions(files, name);
  // A play may load a file of `group_vars` by its path.
  const needsHost = ({ kind, span }: Definition): boolean =>
    kind === 'inventory' ||
    (/^(?:group|host)_vars$/.test(kind) && use.findReader(span.source.path) === undefined);
  const [first] = definitions;
  return first && definitions.every(needsHost) && !isPassed(use.project, name) ? first : undefined;
}
