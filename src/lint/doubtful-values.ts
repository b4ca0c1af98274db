/**
 * Finds valid values that are probably mistakes: a string that ssh would interpret as an option, a
 * version that YAML reads as a number, an unencrypted secret. Recognises them by the variable's
 * name, in every layer.
 */
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { listRoleVars } from '../inventory/model/role-vars.js';
import { variableLayers } from '../inventory/model/variable-layers.js';
import { quoteValue } from '../formats/yaml/advice.js';
import type { Entry, Node } from '../formats/yaml/node.js';
import { textAt } from '../base/source/source.js';
import { plain, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted } from './linted.js';
import { walkNodes } from '../formats/yaml/walk.js';
import { pluginOptions } from '../inventory/check/variables.js';
import { pushAll } from '../base/data/arrays.js';
import { listUnencrypted } from '../base/secrecy/plain-secrets.js';

export function* findDoubtfulValues(linted: Linted): Generator<Finding | undefined> {
  const files = filesOf(linted);
  const visited = new Set<Node>();
  for (const layer of [
    ...variableLayers(files),
    ...pluginOptions(files),
    ...listRoleVars(inventoryOf(linted)),
  ]) {
    for (const entry of layer.entries) {
      const option = optionFault(entry);
      if (option !== undefined) yield plain(option);
    }
    for (const hint of checkEntries(layer, visited)) yield plain(hint);
    yield undefined;
  }
}

/**
 * Reports an `ansible_*` value that starts with a dash, because `ssh` and other programs receive it
 * as a separate argument. Variables that are meant to contain options are exempt.
 */
function optionFault({ key, value }: Entry): Diagnostic | undefined {
  if (!key.startsWith('ansible_') || /(?:args|flags|options?)$/.test(key)) return undefined;
  if (value.kind !== 'string' || !value.value.startsWith('-')) return undefined;
  return diagnostic(
    'lint/option-like-value',
    value,
    `\`${key}\` starts with \`-\`, so programs may interpret it as an option`,
    { help: 'correct the value; put ssh options in `ansible_ssh_extra_args`' },
  );
}

/** Checks every entry in a value, recursively. Aliased values are checked only once. */
export function checkEntries(layer: Node, visited: Set<Node>): Diagnostic[] {
  const hints: Diagnostic[] = [];
  const check = (_: Node, entry: Entry | undefined): void => {
    if (entry === undefined) return;
    pushAll(hints, versionFaults(entry));
    const secrets = listUnencrypted(entry.key, entry.value);
    if (secrets.length > 0) hints.push(plainSecret(entry, secrets));
  };
  walkNodes(layer, check, visited);
  return hints;
}

export function isVersionName(name: string): boolean {
  return /(?:^|[_-])(?:versions?|releases?|ver)(?:$|[_-])/i.test(name);
}

/**
 * Reports versions such as `1.10`, which YAML reads as the number 1.1, including those in lists.
 */
export function versionFaults({ key, value }: Entry): Diagnostic[] {
  if (!isVersionName(key)) return [];
  return (value.kind === 'list' ? value.items : [value]).flatMap((item) => {
    const sourceText = textAt(item);
    if (item.kind !== 'float' || !/^\d+\.\d+0$/.test(sourceText)) return [];
    return [
      diagnostic(
        'lint/version-as-number',
        item,
        `\`${key}\` is the number ${item.value}, not the version ${sourceText}`,
        { help: quoteValue(sourceText) },
      ),
    ];
  });
}

/** The message does not contain the value, and the source excerpt hides it. */
function plainSecret({ key, source, start, end }: Entry, secrets: readonly Node[]): Diagnostic {
  const finding = diagnostic(
    'lint/plain-secret',
    { source, start, end },
    `\`${key}\` looks like a secret but is not encrypted`,
    {
      help: `run \`ansible-vault encrypt_string --stdin-name ${key}\` and use the \`!vault\` value that it prints`,
    },
  );
  return { ...finding, secrets: [secrets] };
}
