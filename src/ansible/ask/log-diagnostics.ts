/**
 * Turns the messages that Ansible printed while reading the sources into diagnostics. Each cause
 * gets one, located in the affected file.
 */
import { extname, resolve } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isWithin } from '../../base/source/relative-path.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { System } from '../../base/platform/system.js';
import { pluginName } from '../../base/text/collection-names.js';
import { counted } from '../../base/text/counted.js';
import { displayName } from '../../base/source/display-name.js';
import { lineRange } from '../../base/source/position.js';
import { fileWord } from '../../base/text/shell-word.js';
import { savedListHelp } from '../../base/text/own-command.js';
import { startOf, type Span } from '../../base/source/source.js';
import { isSample } from '../environments/source-folders.js';
import { readMessages, reportsSkipping, type AnsibleMessage } from './messages.js';
import type { LogEntry } from './session.js';
import { findEncodingFault, findMisreadIni } from './encoding-fault.js';
import { printed, readExactJson } from './exact-json.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { shorten } from '../../base/text/shorten.js';
import { withoutWrittenSecrets } from '../../base/diagnostics/conceal-plain.js';
import { hasShebang } from '../../base/text/shebang.js';
import { locateYamlFault } from './yaml-groups.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';

/** Finds the name that a message is about. */
type Locate = (message: string) => Span | undefined;

/** Converts the log. Messages that do not concern a particular source are located at `fallback`. */
export function logDiagnostics(
  system: System,
  log: readonly LogEntry[],
  fallback: Span,
  locate?: Locate,
): Diagnostic[] {
  return log.flatMap((entry) => {
    const { source, stderr } = entry;
    if (source !== undefined && system.kindOf(source) === 'folder') return [];
    // Ansible reports anything that a script writes to stderr as an error, even if the script
    // succeeds.
    const messages = readMessages(stderr, entry.isFatal ? 'error' : 'warning')
      .filter(isRelevant)
      .map(withoutVariables)
      .map((message) => (entry.isFatal ? message : { ...message, kind: 'warning' as const }));
    const span = source === undefined ? fallback : fileStart(system, source);
    if (isSkippedSample(system, log, entry))
      return diagnostic(
        'import/ansible-warning',
        span,
        `Ansible skips \`${span.source.name}\`, which is no inventory`,
        {
          help: 'move it out of the folder of the inventory',
        },
      );
    const misread =
      entry.plugin?.endsWith('ini') === true ? findMisreadIni(system, span) : undefined;
    if (misread !== undefined) return [misread];
    if (entry.plugin === null || messages.some(reportsSkipping)) {
      const text = entry.isServed ? '#!/bin/sh' : readSource(system, span.source.path).value?.text;
      if (isScriptOutput(text ?? '')) return [scriptOutputFault(span, text ?? '')];
      if (entry.plugin === null)
        return [
          misencodedSource(system, span, text) ??
            unreadSource(system, span, { ...entry, text }, messages),
        ];
    }
    return messages.map((message) =>
      messageDiagnostic(
        system,
        message,
        originOf(system, message) ??
          (entry.plugin === 'yaml' && reportsSkipping(message)
            ? locateInYaml(system, span, message.text)
            : undefined) ??
          locate?.(message.text) ??
          span,
      ),
    );
  });
}

/**
 * Finds the plugins that printed to standard output or reported an error, but did not fail. Such a
 * plugin has often lost its connection. The standard error of a script does not count.
 */
export function findComplaints(system: System, log: readonly LogEntry[]): Diagnostic[] {
  return log.flatMap(({ source, plugin, stdout = '', stderr }) => {
    if (source === undefined || typeof plugin !== 'string') return [];
    const errors = plugin.endsWith('script')
      ? []
      : readMessages(stderr, 'warning').filter(({ kind }) => kind === 'error');
    const text = /\S.*/.exec(stdout)?.[0] ?? errors[0]?.text;
    if (text === undefined) return [];
    return diagnostic(
      'import/skipped-part',
      fileStart(system, source),
      `the plugin \`${plugin}\` may have returned only some hosts, because it printed: ${shorten(withoutWrittenSecrets(text), 200)}`,
      { help: 'fix the cause; if the message is harmless, pass `--force` to write the result' },
    );
  });
}

/** Whether Ansible failed to read a source. For a folder, only the files in it count. */
export function hasUnreadSource(system: System, log: readonly LogEntry[]): boolean {
  return log.some(
    (entry) =>
      entry.plugin === null &&
      system.kindOf(entry.source ?? '') !== 'folder' &&
      !isSkippedSample(system, log, entry),
  );
}

/** Ansible only warns of a file such as `vault.yml.example` in a folder of sources, and no host is lost with it. */
function isSkippedSample(
  system: System,
  log: readonly LogEntry[],
  { source = '', plugin }: LogEntry,
): boolean {
  const holdsIt = ({ source: folder }: LogEntry): boolean =>
    folder !== undefined && system.kindOf(folder) === 'folder' && isWithin(folder, source);
  return plugin === null && isSample(source) && log.some(holdsIt);
}

/** Returns a span at the start of a file. The span does not carry the file's text. */
export function fileStart(system: System, name: string): Span {
  const path = resolve(system.cwd, name);
  return startOf({ path, name: displayName(system, path), text: '' });
}

/**
 * Filters out noise, including warnings about duplicate keys. The import finds those itself,
 * because Ansible also warns about keys that override a `<<` merge.
 */
function isRelevant({ kind, text, origin }: AnsibleMessage): boolean {
  if (kind === 'error') return true;
  // Without our collection, Ansible runs a typed inventory as a script.
  if (text === `Failed to load inventory plugin, skipping ${pluginName}`) return false;
  if (
    /^Deprecation warnings can be disabled|^Unable to parse|^(?!Failed).*duplicate (?:dict|mapping) key/i.test(
      text,
    )
  )
    return false;
  return kind === 'warning' || origin !== undefined || /inventory|variable|group/i.test(text);
}

/**
 * Removes variables from a message. If older versions of ansible-core cannot merge two sets of
 * variables, they print both, including decrypted values.
 */
function withoutVariables(message: AnsibleMessage): AnsibleMessage {
  return {
    ...message,
    text: message.text.replace(
      /(failed to combine variables), .*/s,
      '$1, which must be a map of `name: value`',
    ),
  };
}

function messageDiagnostic(system: System, message: AnsibleMessage, span: Span): Diagnostic {
  const text = `Ansible reports: ${message.text.replaceAll(` ${system.cwd}/`, ' ').replace(/, it is a <class .*|, use -vvvv .*/, '')}`;
  if (message.kind === 'error') return diagnostic('import/ansible-failed', span, text);
  if (reportsSkipping(message))
    return diagnostic('import/skipped-part', span, text, {
      help: 'fix the source so that Ansible can read all of it',
    });
  const suffix =
    message.count === 1 ? '' : ` (also in ${counted(message.count - 1, 'more place')})`;
  return diagnostic('import/ansible-warning', span, text + suffix);
}

/**
 * Reports an unreadable source. Ansible tries several plugins, but only the error from the plugin
 * that matches the file type is relevant.
 */
function unreadSource(
  system: System,
  span: Span,
  { text = '', iniLine = 1 }: LogEntry & { readonly text: string | undefined },
  messages: readonly AnsibleMessage[],
): Diagnostic {
  const { path, name } = span.source;
  if (system.kindOf(path) === undefined)
    return diagnostic('import/ansible-failed', span, `\`${name}\` does not exist`);
  const plugin = pluginFor(path, text);
  const pattern = new RegExp(`with '?(?:\\S+\\.)?${plugin}'? plugin`);
  const ownMessage = messages.find((message) => pattern.test(message.text));
  if (plugin === 'script' && (ownMessage?.text.includes('[Errno 13]') ?? true))
    return diagnostic(
      'import/ansible-failed',
      span,
      `Ansible does not run the script \`${name}\``,
      {
        help: `run \`chmod +x ${fileWord(name)}\`, and check that \`enable_plugins\` has \`script\``,
      },
    );
  const message = ownMessage ?? messages.at(-1);
  const detail = (message?.text ?? 'no enabled inventory plugin accepts it').replace(
    /^Failed to parse .*? plugin[:.] (?:Failed to parse inventory: )?/,
    '',
  );
  // Older versions of ansible-core prefix INI errors with their location.
  const [prefix = '', line] = /^\/.*?:(\d+): /.exec(detail) ?? [];
  const origin =
    plugin === 'ini'
      ? { path, line: Number(line ?? iniLine) }
      : [message, ...messages].find((candidate) => candidate?.origin?.path === path)?.origin;
  return diagnostic(
    'import/ansible-failed',
    (plugin === 'yaml' ? locateInYaml(system, span, detail, origin) : undefined) ??
      originOf(system, { origin }) ??
      span,
    `Ansible cannot read \`${name}\`: ${detail.slice(prefix.length).replaceAll(path, name)}`,
    { help: adviseOnVault(plugin, text) },
  );
}

function adviseOnVault(plugin: string, text: string): string | undefined {
  return plugin === 'ini' && /^[^#;\n]*=[ \t]*!vault\b/m.test(text) ? moveVaultHelp : undefined;
}

export const moveVaultHelp =
  'INI cannot hold a `!vault` value: move it to a YAML file in `group_vars` or `host_vars`';

/** Undefined if Ansible's own `origin` names a line. */
function locateInYaml(
  system: System,
  { source: { path } }: Span,
  message: string,
  origin?: AnsibleMessage['origin'],
): Span | undefined {
  const source = (origin?.line ?? 1) === 1 ? readSource(system, path).value : undefined;
  return source && locateYamlFault(source, message);
}

function misencodedSource(system: System, span: Span, text = ''): Diagnostic | undefined {
  const { path } = span.source;
  const plugin = pluginFor(path, text);
  const isProgram =
    plugin === 'script' || (extname(path) === '' && system.machine().mayExecute(path));
  return isProgram ? undefined : findEncodingFault(system, span, plugin === 'ini');
}

function pluginFor(path: string, text: string): string {
  if (hasShebang(text)) return 'script';
  if (path.endsWith('.toml')) return 'toml';
  if (/^plugin:/m.test(text)) return 'auto';
  return /\.(?:ya?ml|json)$/.test(path) || /^(?:---|\w+:)\s*$/m.test(text) ? 'yaml' : 'ini';
}

function isScriptOutput(text: string): boolean {
  const json = readExactJson(printed(text));
  return (
    json.ok &&
    entriesOf(json.value).some(
      ({ key, value }) =>
        key === '_meta' ||
        [value, nodeAt(value, 'hosts'), nodeAt(value, 'children')].some(
          (node) => node?.kind === 'list',
        ),
    )
  );
}

function scriptOutputFault(span: Span, text: string): Diagnostic {
  const { name } = span.source;
  return diagnostic(
    'import/ansible-failed',
    span,
    `\`${name}\` is the output of an inventory script, which Ansible cannot read from a file`,
    { help: savedListHelp(name, text) },
  );
}

/** The line that Ansible reports, if its file can be read. */
function originOf(system: System, { origin }: Pick<AnsibleMessage, 'origin'>): Span | undefined {
  const source = origin && readSource(system, resolve(system.cwd, origin.path)).value;
  if (origin === undefined || source === undefined) return undefined;
  if (isVaultText(source.text)) return fileStart(system, source.path);
  return { source, ...lineRange(source, origin.line) };
}
