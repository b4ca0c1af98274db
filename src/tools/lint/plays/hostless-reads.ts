/**
 * Finds a variable of the inventory that is read where Ansible has no host: in `hosts`, `serial`, and the name of
 * a role or import. With a `default`, nothing fails, and a rollout that is meant for one host at a time runs on all.
 */
import { findDefinitions, type Definition } from '../../../ansible/analysis/definitions.js';
import { listLoaded } from '../../../ansible/analysis/plays/find-readers.js';
import { readsIn } from '../../../ansible/playbooks/file-reads.js';
import type { Play, Project } from '../../../ansible/playbooks/model.js';
import { textAt } from '../../../ansible/playbooks/nodes.js';
import {
  listDistinctScopes,
  listTasks,
  listVarsFiles,
} from '../../../ansible/playbooks/scope-files.js';
import { memo, once } from '../../../base/data/memo.js';
import { diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../../base/diagnostics/folding.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isGiven } from '../templates/undefined-variables.js';
import { listVariables } from './inventory-variables.js';
import { isPassed } from './mentions.js';
import { isThirdParty } from './third-party.js';

export function findHostlessReads(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly Foldable[] {
  const { project } = files.use;
  const listNames = once(() => new Set(listVariables(files, hosts).map(({ name }) => name)));
  const definitions = new Map<string, Definition | undefined>();
  return [...new Set(listHostless(project))].flatMap((node) =>
    [...readsIn(node).words()]
      .filter((name) => listNames().has(name))
      .flatMap((name) => {
        const read = readsIn(node)
          .find(name)
          .find(({ how }) => how === 'name');
        const set = read && memo(definitions, name, () => findOnlyInInventory(files, name));
        if (!read || !set || isThirdParty(project, node.source.path)) return [];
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

const importsByTemplate = (text: string): boolean =>
  /import_(?:tasks|role)\b[^]{0,200}?\{\{/.test(text);

function listHostless(project: Project): readonly Node[] {
  // An encrypted file of the play may set any name.
  const isReadable = (play: Play): boolean =>
    listVarsFiles(project, play).every((path) => project.files.parseIf(path).gap === undefined);
  const plays = project.plays.filter((play) => play.service === undefined && isReadable(play));
  const tasks = listDistinctScopes(project, plays).flatMap((scope) =>
    listTasks(project, scope, importsByTemplate),
  );
  return [
    ...project.gaps.flatMap(({ kind, name, span }) =>
      kind === 'templated' ? textAt(span, name) : [],
    ),
    ...plays.flatMap(({ node }) => listLoaded({ node, task: undefined })),
    ...tasks.flatMap((task) => listLoaded({ node: task.node, task })),
  ];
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
