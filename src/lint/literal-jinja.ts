/**
 * Finds Jinja in those fields of a typed inventory (one in this tool's own format) that are plain text, so that nothing
 * evaluates it:
 *
 *     exports:
 *       db_host: {value: "{{ groups.db[0] }}"}    # other inventories get the braces
 *
 * Jinja counts only if it is valid and names a variable of the inventory or of Ansible, since other programs use braces
 * too.
 */
import { listReadsOfText } from '../analysis/jinja/read-text.js';
import { nowhere } from '../base/source/source.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { mapsOf } from '../analysis/playbooks/fields.js';
import { once } from '../base/data/memo.js';
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { nodeAt, entriesOf } from '../formats/yaml/look-up.js';
import type { Node } from '../formats/yaml/node.js';
import { collectFromNodes, listParts } from '../formats/yaml/walk.js';
import { builtInVariables } from '../inventory/expr/built-in-variables.js';
import { safeName } from '../inventory/model/safe-name.js';
import { plain, type Finding } from './finding.js';
import type { LintedFiles } from './inputs.js';
import { type Linted, listRoots } from './linted.js';

const aliasAdvice = 'write the value itself, or share it through a YAML anchor and alias';

/** Fields whose strings are plain text. `subject` names them in the message, and `help` says what works there. */
interface LiteralParts {
  readonly nodes: readonly Node[];
  readonly subject: string;
  readonly help: string;
}

export function findLiteralJinja(
  linted: Linted,
  { files }: { readonly files?: LintedFiles | undefined },
): Finding[] {
  const roots = listRoots(linted);
  // The names of all variables that the inventory or its variables files set or declare.
  const listVariableNames = once(() => {
    const mapsOfInventory = collectFromNodes(
      roots.map(({ root }) => root),
      (node, entry) => (/^(?:vars|variables|compose)$/.test(entry?.key ?? '') ? node : undefined),
    );
    const mapsOfFiles = (files?.listLayers() ?? []).map(({ vars }) => vars);
    return new Set(
      [...mapsOfInventory, ...mapsOfFiles]
        .flatMap(mapsOf)
        .flatMap(entriesOf)
        .map(({ key }) => safeName(key)),
    );
  });
  const isVariable = (name: string): boolean =>
    /^(?:ansible_|(?:groups|hostvars|playbook_dir)$)/.test(name) ||
    builtInVariables.has(name) ||
    listVariableNames().has(name);
  return roots
    .filter(({ root }) => holdsTemplate(root.source.text))
    .flatMap(({ root, isServiceFile }) =>
      isServiceFile ? listInServices([root]) : listInInventory(root),
    )
    .flatMap(({ nodes, subject, help }) =>
      collectFromNodes(nodes, (node) => {
        if (node.kind !== 'string' || !namesVariable(node.value, isVariable)) return undefined;
        const message = `this Jinja is not evaluated, because ${subject} is plain text`;
        return plain(diagnostic('lint/literal-jinja', node, message, { help }));
      }),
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

/** The values of the map at `key` in each of `owners`, such as all processes of some services. */
function valuesAt(owners: readonly Node[], key: string): readonly Node[] {
  return pickFields(owners, [key]).flatMap(mapsOf).flatMap(listParts);
}

function pickFields(owners: readonly Node[], keys: readonly string[]): readonly Node[] {
  return owners.flatMap((owner) => keys.flatMap((key) => nodeAt(owner, key) ?? []));
}

/** The plain fields in a file of the inventory. */
function listInInventory(root: Node): readonly LiteralParts[] {
  return [
    {
      nodes: pickFields(valuesAt([root], 'exports'), ['value']),
      subject: 'the value of an export',
      help: `${aliasAdvice}; if other inventories are meant to get the braces, mark it as \`!unsafe\``,
    },
    {
      nodes: [
        ...pickFields([root], ['state']),
        ...pickFields(valuesAt([root], 'secret_sources'), ['file']),
        ...pickFields(valuesAt([root], 'host_sources'), ['file', 'command', 'url', 'filters']),
      ],
      subject: 'this setting',
      help: aliasAdvice,
    },
    listInServices(valuesAt([root], 'services')),
  ];
}

/** The plain fields in the definitions of services. */
function listInServices(services: readonly Node[]): LiteralParts {
  const processes = valuesAt(services, 'processes');
  const configs = [
    ...valuesAt(services, 'configs'),
    ...valuesAt(processes, 'overrides'),
    ...pickFields(processes, ['unit_file']),
  ];
  return {
    nodes: [
      ...pickFields(valuesAt(services, 'binaries'), ['package', 'version']),
      ...pickFields(configs, ['path', 'owner', 'group', 'mode', 'selinux', 'validate']),
      ...pickFields(processes, ['unit', 'validate']),
    ],
    subject: 'this field of a service',
    help: 'write the value itself; if it differs between hosts, use one service for each value, or a task in `post_tasks`',
  };
}
