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
import { textAt, type Span } from '../base/source/source.js';
import { plain, type Finding } from './finding.js';
import { filesOf, inventoryOf, type Linted } from './linted.js';
import { walkNodes } from '../formats/yaml/walk.js';
import { pluginOptions } from '../inventory/check/variables.js';
import { pushAll } from '../base/data/arrays.js';
import { listUnencrypted } from '../base/secrecy/plain-secrets.js';
import type { Help } from '../base/diagnostics/suggestion.js';

/** Yields the findings of each layer (a map of variables), and then `undefined`, at which the caller can pause. */
export function* findDoubtfulValues(linted: Linted): Generator<Finding | undefined> {
  const files = filesOf(linted);
  const visited = new Set<Node>();
  for (const layer of [
    ...variableLayers(files),
    ...pluginOptions(files),
    ...listRoleVars(inventoryOf(linted)),
  ]) {
    yield* [...layer.entries.flatMap(optionFault), ...checkEntries(layer, visited)].map(plain);
    yield undefined;
  }
}

/**
 * Reports an `ansible_*` value that starts with a dash, because `ssh` and other programs receive it
 * as a separate argument. Variables that are meant to contain options are exempt.
 */
function optionFault({ key, value }: Entry): Diagnostic | [] {
  if (!key.startsWith('ansible_') || /(?:args|flags|options?)$/.test(key)) return [];
  if (value.kind !== 'string' || !value.value.startsWith('-')) return [];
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

/** Reports the versions that YAML reads as numbers, including those in lists. */
export function versionFaults({ key, value }: Entry): Diagnostic[] {
  return (value.kind === 'list' ? value.items : [value]).flatMap((item) =>
    item.kind === 'float' ? checkVersion(key, textAt(item), item, quoteValue) : [],
  );
}

/** A name such as `php_version`, `releases` or `app-ver`. */
const versionName = /(?:^|[_-])(?:versions?|releases?|ver)(?:$|[_-])/i;

/** Reports an unquoted version such as `1.10`, which becomes the number 1.1. `advise` says how to quote it. */
export function checkVersion(
  name: string,
  text: string,
  span: Span,
  advise: (text: string) => Help,
): Diagnostic[] {
  if (!versionName.test(name) || !/^\d+\.\d+0$/.test(text)) return [];
  const message = `\`${name}\` is the number ${Number(text)}, not the version ${text}`;
  return [diagnostic('lint/version-as-number', span, message, { help: advise(text) })];
}

/** The message does not contain the value, and the source excerpt hides it. */
function plainSecret(entry: Entry, secrets: readonly Node[]): Diagnostic {
  const { key } = entry;
  const finding = diagnostic(
    'lint/plain-secret',
    entry,
    `\`${key}\` looks like a secret but is not encrypted`,
    {
      help: `run \`ansible-vault encrypt_string --stdin-name ${key}\` and use the \`!vault\` value that it prints`,
    },
  );
  return { ...finding, secrets: [secrets] };
}
