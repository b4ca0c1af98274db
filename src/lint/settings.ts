/**
 * Reads the level that the user has chosen for each code of `lint`: `off`, `hint`, `warning` or `error`. An inventory
 * in this tool's own format (a *typed* inventory) sets levels below `ansible.lint`. Any project can set them in
 * `ansible.cfg`:
 *
 *     [inventory_script_lint]
 *     lint/unread-variable = off
 */
import { codes, findCode, type Code } from '../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../base/diagnostics/diagnostic.js';
import { isLintCode, isAnyLintCode } from '../base/diagnostics/lint-codes.js';
import type { Help } from '../base/diagnostics/suggestion.js';
import type { Workspace } from '../inventory/load/load.js';
import { suggestName, unknownNameHelp } from '../formats/yaml/advice.js';
import type { Entry } from '../formats/yaml/node.js';
import { fileStart } from '../ansible/ask/log-diagnostics.js';
import type { System } from '../base/platform/system.js';
import { type Span, startOf } from '../base/source/source.js';
import { readAnsibleConfig, type AnsibleConfig } from '../formats/ansible-config/read-config.js';
import { readSource } from '../inventory/load/read-source.js';
import { listLevels, parseLevel, type LintLevel } from '../inventory/model/lint-levels.js';

export interface LintSettings {
  /** Returns the configured level of a code, or undefined to use its default severity. */
  readonly levelOf: (code: Code) => LintLevel | undefined;
  readonly diagnostics: readonly Diagnostic[];
}

/** Reads the levels of a typed inventory. They win over those in `configured`, which come from `ansible.cfg`. */
export function readSettings(
  { documents: [entry] }: Workspace,
  configured?: LintSettings,
): LintSettings {
  const levels = new Map<string, LintLevel>();
  const diagnostics: Diagnostic[] = [];
  for (const { entry: setting, level } of listLevels(entry)) {
    const code = findCode(setting.key);
    if (code === undefined || !isLintCode(code))
      diagnostics.push(reportKeyOfTypedInventory(setting, code));
    else if (level !== undefined) levels.set(code, level);
  }
  return {
    levelOf: (code) => levels.get(code) ?? configured?.levelOf(code),
    diagnostics: [...(configured?.diagnostics ?? []), ...diagnostics],
  };
}

export const configSection = 'inventory_script_lint';

/** Reads the levels in the `ansible.cfg` that Ansible would use. */
export function readConfiguredLevels(system: System): LintSettings {
  const { file } = readAnsibleConfig(system);
  const levels = new Map<string, LintLevel>();
  const diagnostics: Diagnostic[] = [];
  if (file === undefined) return { levelOf: () => undefined, diagnostics };
  for (const key of file.listKeys(configSection)) {
    // A comment after the value, as in `off  # too noisy`, is dropped.
    const text = file.lookUp(configSection, key)?.replace(/\s+#.*/s, '') ?? '';
    const code = findCode(key);
    const level = parseLevel(text);
    const report = (message: string, help: Help | undefined): void => {
      diagnostics.push(
        reportUnknownCode(locateOption(system, file, configSection, key), message, help),
      );
    };
    // `isAnyLintCode` accepts the codes of `isLintCode`, and those that `lint` reports only for an ordinary inventory.
    if (code === undefined || !isAnyLintCode(code))
      report(`\`${key}\` is not a code of \`lint\``, suggestedCode(key, isAnyLintCode));
    else if (level === undefined)
      report(`\`${text}\` is not a level`, 'write `off`, `hint`, `warning` or `error`');
    else levels.set(code, level);
  }
  return { levelOf: (code) => levels.get(code), diagnostics };
}

/** The place of a key in `ansible.cfg`. Without `key`, the place of the section. */
export function locateOption(
  system: System,
  file: NonNullable<AnsibleConfig['file']>,
  section: string,
  key?: string,
): Span {
  const source = readSource(system, file.path).value ?? fileStart(system, file.path).source;
  return { ...startOf(source), ...(source.text !== '' && file.locate(section, key)) };
}

/** The diagnostic with its configured level; undefined if that is `off`. An error keeps its level. */
export function withLintLevel(
  original: Diagnostic,
  settings: LintSettings,
): Diagnostic | undefined {
  const level = original.severity === 'error' ? undefined : settings.levelOf(original.code);
  if (level === 'off') return undefined;
  return level === undefined ? original : { ...original, severity: level };
}

/**
 * Applies the configured level to the error about a source of the inventory that was not read. This is the only error
 * whose level can be lowered. If it stays an error, its help says how to lower it.
 */
export function levelUnreadSource(error: Diagnostic, { levelOf }: LintSettings): Diagnostic | [] {
  const severity = levelOf(error.code) ?? error.severity;
  if (severity !== 'error') return severity === 'off' ? [] : { ...error, severity };
  const advice = `to let the check pass without it, set \`${error.code} = hint\` below \`[${configSection}]\` in ansible.cfg`;
  const help = error.help === undefined ? advice : `${error.help}; ${advice}`;
  return { ...error, severity, help };
}

/** Reports a key of `ansible.lint` that is not a code of `lint`. `code` is set if it is a code of another command. */
function reportKeyOfTypedInventory(entry: Entry, code: Code | undefined): Diagnostic {
  const { key } = entry;
  if (code === undefined)
    return reportUnknownCode(entry, `unknown code \`${key}\``, suggestedCode(key, isLintCode));
  return codes[code].severity === 'error'
    ? reportUnknownCode(
        entry,
        `\`${key}\` is an error, not a lint rule`,
        'remove it; the severity of errors cannot be changed',
      )
    : reportUnknownCode(
        entry,
        `\`${key}\` is a warning from \`validate\`, not a lint rule`,
        `silence it where it is reported: \`# inventory-script: ignore ${key}\``,
      );
}

export function reportUnknownCode(span: Span, message: string, help: Help | undefined): Diagnostic {
  return diagnostic('lint/unknown-code', span, message, { help });
}

/**
 * Suggests a similar code among those that pass `isCandidate`. `name` may omit a prefix such as
 * `lint/`.
 */
export function suggestedCode(
  name: string,
  isCandidate: (code: Code) => boolean,
): Help | undefined {
  const candidates = (Object.keys(codes) as Code[]).filter(isCandidate);
  const withPrefix = candidates.find((code) => code.split('/')[1] === name);
  return withPrefix === undefined
    ? (unknownNameHelp(name, candidates) ?? 'see `docs/codes.md` for all codes')
    : suggestName(name, withPrefix, { isCertain: true });
}
