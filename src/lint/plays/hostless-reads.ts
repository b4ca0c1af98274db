/**
 * Finds a variable of the inventory that is read where Ansible has no host: in `hosts`, `serial`, and the name of
 * a role or import. With a `default`, nothing fails, and a rollout that is meant for one host at a time runs on all.
 */
import { isGiven } from '../../analysis/search/given-names.js';
import { findDefinitions, type Definition } from '../../analysis/search/definitions.js';
import { isPassed } from '../../analysis/names/unseen-setters.js';
import { listHostless } from '../../analysis/traces/hostless-values.js';
import { readsIn } from '../../analysis/playbooks/file-reads.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { listVariables } from './inventory-variables.js';
import { isThirdParty } from './third-party.js';

export function findHostlessReads(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly Foldable[] {
  const { project } = files.use;
  const listNames = once(() => new Set(listVariables(files, hosts).map(({ name }) => name)));
  const definitions = new Map<string, Definition | undefined>();
  return [...new Set(listHostless(project))].flatMap((node) =>
    [...groupedBy(readsIn(node).listNamed(), ({ name }) => name)]
      .filter(([name]) => listNames().has(name))
      .flatMap(([name, [read]]) => {
        const set = memo(definitions, name, () => findOnlyInInventory(files, name));
        if (!set || isThirdParty(project, node.source.path)) return [];
        const message = `only the inventory sets \`${name}\`, but Ansible reads it here without a host`;
        return {
          diagnostic: diagnostic('lint/read-without-host', read.span, message, {
            help: 'set it in the play or pass it with `-e`; in place of an import, use an include',
            related: [{ span: set.key ?? set.span, message: 'this value is not used there' }],
          }),
          fold: { key: name, name, describe: () => message },
        };
      }),
  );
}

function findOnlyInInventory({ use, sources }: LintedFiles, name: string): Definition | undefined {
  const definitions = isGiven(name) ? [] : findDefinitions(use.project, name, sources).definitions;
  // A play may load a file of `group_vars` by its path.
  const needsHost = ({ kind, span }: Definition): boolean =>
    kind === 'inventory' ||
    (/^(?:group|host)_vars$/.test(kind) && use.findReader(span.source.path) === undefined);
  const [first] = definitions;
  return first && definitions.every(needsHost) && !isPassed(use.project, name) ? first : undefined;
}
