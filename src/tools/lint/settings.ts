/**
 * Reads `ansible.lint`, which sets the level of each code or turns it off. It is read directly from
 * the entry file's syntax tree, so that other commands do not pay for it.
 */
import { codes, type Code, type Severity } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isLintCode } from '../../base/diagnostics/lint-codes.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import type { Workspace } from '../../inventory/load/load.js';
import { suggestName, unknownNameHelp } from '../../formats/yaml/advice.js';
import { findEntry, type Entry, type Node } from '../../formats/yaml/node.js';
import { findCode } from '../../base/diagnostics/former-codes.js';

export type LintLevel = Severity | 'off';

export interface LintSettings {
  /** Returns the configured level of a code, or undefined to use its default severity. */
  readonly levelOf: (code: Code) => LintLevel | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

export function readSettings({ documents: [entry] }: Workspace): LintSettings {
  const levels = new Map<string, LintLevel>();
  const diagnostics: Diagnostic[] = [];
  for (const setting of entriesIn(entry?.root)) {
    const level = levelFrom(setting.value);
    const code = findCode(setting.key);
    if (code === undefined || !isLintCode(code)) diagnostics.push(unknownCode(setting, code));
    else if (level !== undefined) levels.set(code, level);
  }
  return { levelOf: (code) => levels.get(code), diagnostics };
}

/** The diagnostic with the severity set in the inventory; undefined if it is off. */
export function withLintLevel(
  original: Diagnostic,
  { levelOf }: LintSettings,
): Diagnostic | undefined {
  const level = original.severity === 'error' ? undefined : levelOf(original.code);
  if (level === 'off') return undefined;
  return level === undefined ? original : { ...original, severity: level };
}

function entriesIn(root: Node | undefined): readonly Entry[] {
  const ansible = root?.kind === 'map' ? findEntry(root, 'ansible')?.value : undefined;
  const settings = ansible?.kind === 'map' ? findEntry(ansible, 'lint')?.value : undefined;
  return settings?.kind === 'map' ? settings.entries : [];
}

/** Accepts `false` too, because Ansible's YAML loader reads an unquoted `off` as a boolean. */
function levelFrom(node: Node): LintLevel | undefined {
  if (node.kind === 'bool') return node.value ? undefined : 'off';
  const text = node.kind === 'string' ? node.value : '';
  return text === 'off' || text === 'hint' || text === 'warning' || text === 'error'
    ? text
    : undefined;
}

function unknownCode(entry: Entry, code: Code | undefined): Diagnostic {
  const { key } = entry;
  if (code !== undefined) {
    const isError = codes[code].severity === 'error';
    return diagnostic(
      'lint/unknown-code',
      entry,
      `\`${key}\` is ${isError ? 'an error' : 'a warning from `validate`'}, not a lint rule`,
      {
        help: isError
          ? 'remove it; the severity of errors cannot be changed'
          : `silence it where it is reported: \`# inventory-script: ignore ${key}\``,
      },
    );
  }
  return diagnostic('lint/unknown-code', entry, `unknown code \`${key}\``, {
    help: suggestedCode(key, isLintCode),
  });
}

/**
 * Suggests a similar code among those that pass `isCandidate`. `name` may omit a prefix such as
 * `tools/lint/`.
 */
export function suggestedCode(
  name: string,
  isCandidate: (code: Code) => boolean,
): Help | undefined {
  const candidates = (Object.keys(codes) as Code[]).filter(isCandidate);
  const bare = candidates.find((code) => code.split('/')[1] === name);
  return bare === undefined
    ? (unknownNameHelp(name, candidates) ?? 'see `docs/codes.md` for all codes')
    : suggestName(name, bare, { isCertain: true });
}
