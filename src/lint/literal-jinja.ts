/**
 * Finds Jinja in the fields that are plain text, such as the value of an export or the path of a config. It counts
 * only if it is valid and names a variable of the inventory or of Ansible, since other programs use braces too.
 */
import { listReadsOfText } from '../analysis/jinja/read-text.js';
import { nowhere } from '../base/source/source.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { mapsOf } from '../analysis/playbooks/fields.js';
import { once } from '../base/data/memo.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { nodeAt } from '../formats/yaml/look-up.js';
import type { Node } from '../formats/yaml/node.js';
import { collectFromNodes } from '../formats/yaml/walk.js';
import { builtInVariables } from '../inventory/expr/built-in-variables.js';
import { safeName } from '../inventory/model/safe-name.js';
import { plain, type Finding } from './finding.js';
import type { LintedFiles } from './inputs.js';
import { filesOf, type Linted } from './linted.js';

const useAlias = 'write the value itself, or share it through a YAML anchor and alias';

/** The parts of a file whose strings are plain text, and what works there. */
interface LiteralParts {
  readonly nodes: readonly (Node | undefined)[];
  readonly subject: string;
  readonly help: string;
}

export function findLiteralJinja(
  linted: Linted,
  { files }: { readonly files?: LintedFiles | undefined },
): Finding[] {
  const roots = linted.resolution.loaded.workspace.documents.flatMap(({ root }) => root ?? []);
  const defining = new Set(filesOf(linted).map(({ path }) => path));
  const listNames = once(() => {
    const maps = collectFromNodes(roots, (node, entry) =>
      /^(?:vars|variables|compose)$/.test(entry?.key ?? '') ? node : undefined,
    );
    const layers = (files?.listLayers() ?? []).map(({ vars }) => vars);
    return new Set(
      [...maps, ...layers]
        .flatMap(mapsOf)
        .flatMap(({ entries }) => entries.map(({ key }) => safeName(key))),
    );
  });
  const isVariable = (name: string): boolean =>
    /^(?:ansible_|(?:groups|hostvars|playbook_dir)$)/.test(name) ||
    builtInVariables.has(name) ||
    listNames().has(name);
  return roots
    .filter(({ source }) => holdsTemplate(source.text))
    .flatMap((root) =>
      defining.has(root.source.path) ? listInInventory(root) : listInServices([root]),
    )
    .flatMap(({ nodes, subject, help }) =>
      collectFromNodes(
        nodes.flatMap((node) => node ?? []),
        (node) => {
          if (node.kind !== 'string' || !namesVariable(node.value, isVariable)) return undefined;
          const message = `this Jinja is not evaluated, because ${subject} is plain text`;
          return plain(diagnostic('lint/literal-jinja', node, message, { help }));
        },
      ),
    );
}

function namesVariable(text: string, isVariable: (name: string) => boolean): boolean {
  return (
    holdsTemplate(text) &&
    listReadsOfText({ value: text, span: nowhere, form: 'value' }).some(({ name }) =>
      isVariable(name),
    )
  );
}

function valuesAt(node: Node | undefined, key: string): readonly Node[] {
  return mapsOf(nodeAt(node, key)).flatMap(({ entries }) => entries.map(({ value }) => value));
}

function pickFields(owners: readonly Node[], keys: readonly string[]): LiteralParts['nodes'] {
  return owners.flatMap((owner) => keys.map((key) => nodeAt(owner, key)));
}

function listInInventory(root: Node): readonly LiteralParts[] {
  return [
    {
      nodes: pickFields(valuesAt(root, 'exports'), ['value']),
      subject: 'the value of an export',
      help: `${useAlias}; if other inventories are meant to get the braces, mark it as \`!unsafe\``,
    },
    {
      nodes: [
        nodeAt(root, 'state'),
        ...pickFields(valuesAt(root, 'secret_sources'), ['file']),
        ...pickFields(valuesAt(root, 'host_sources'), ['file', 'command', 'url', 'filters']),
      ],
      subject: 'this setting',
      help: useAlias,
    },
    listInServices(valuesAt(root, 'services')),
  ];
}

function listInServices(services: readonly Node[]): LiteralParts {
  const listAll = (owners: readonly Node[], key: string): readonly Node[] =>
    owners.flatMap((owner) => valuesAt(owner, key));
  const processes = listAll(services, 'processes');
  const configs = [
    ...listAll(services, 'configs'),
    ...listAll(processes, 'overrides'),
    ...processes.flatMap((process) => nodeAt(process, 'unit_file') ?? []),
  ];
  return {
    nodes: [
      ...pickFields(listAll(services, 'binaries'), ['package', 'version']),
      ...pickFields(configs, ['path', 'owner', 'group', 'mode', 'selinux', 'validate']),
      ...pickFields(processes, ['unit', 'validate']),
    ],
    subject: 'this field of a service',
    help: 'write the value itself; if it differs between hosts, use one service for each value, or a task in `post_tasks`',
  };
}
