/**
 * Finds the lines of an INI inventory that Ansible reads differently from how they look:
 *
 *     [web:vars]
 *     web1 port=80          # no host, but a variable named `web1 port`
 *     region=eu # Europe    # the comment is part of the value
 *     php_version=8.10      # the number 8.1
 *     debug=false           # a string, which a condition takes for true
 *     token=!vault …        # never decrypted
 *
 * It also finds the string `false` in a typed inventory, into which `import` copies it from such a line.
 */
import { moveVaultHelp } from '../../ansible/ask/log-diagnostics.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { shellWords } from '../../base/text/shell-words.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { variableLayers } from '../../inventory/model/variable-layers.js';
import { checkVersion } from '../doubtful-values.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { type Linted, filesOf } from '../linted.js';
import { asHint, asWarning } from '../seriousness.js';
import { type FlagUse, judgeFlagUses } from './flag-uses.js';
import type { LintedFiles } from '../inputs.js';
import { memo, once } from '../../base/data/memo.js';
import { listSections, listLines, writtenValue } from './inventory-lines.js';
import { plain } from '../finding.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

export function findMisreadLines(files: LintedFiles): readonly Foldable[] {
  const ini = files.scanned.filter(({ content }) => content === 'ini');
  // Each variable is an `Item`: a line below `[group:vars]`, or one `key=value` among the `children` of a host's line.
  const groupLines = listSections(ini, 'vars').flatMap(({ group, lines }) =>
    lines.map((item) => ({ group, item })),
  );
  const assignments = [
    ...groupLines.map(({ item }) => ({ item, text: writtenValue(item) })),
    ...listLines(ini, 'hosts')
      .flatMap(({ children }) => children)
      // Ansible splits a host's line as a shell does, so `debug="false"` gives the text `false`.
      .map((item) => ({
        item,
        text: shellWords(item.source.text.slice(item.valueStart, item.valueEnd))?.[0] ?? '',
      })),
  ];
  const hasUnvault = once(() => files.use.text.findLines(/\bunvault\b/).length > 0);
  return [
    ...groupLines.flatMap(({ group, item }) => checkGroupLine(item, group)),
    ...assignments.flatMap(checkIniVersion),
    ...assignments.flatMap((assignment) => checkVault(assignment, hasUnvault)),
    ...judgeFlags(files, assignments).flatMap((flag) => reportFlag(flag, '=False')),
  ];
}

/** `text` is what Ansible tries to read as a Python literal. */
interface Assignment {
  readonly item: Item;
  readonly text: string;
}

/** If a line is meant as a host, that finding hides (`explainedBy`) the one about a comment in its value. */
function checkGroupLine(line: Item, group: string): readonly Foldable[] {
  const ofName = checkName(line, group);
  const ofComment = checkComment(line).map((finding) => ({
    diagnostic: finding,
    explainedBy: ofName,
  }));
  return [...ofName.map(plain), ...ofComment];
}

/** A name with a space, such as `web1 port` from `web1 port=80`, shows that the line is meant as a host. */
function checkName(line: Item, group: string): Diagnostic[] {
  const [host = '', variable] = (line.key ?? '').split(/\s+/);
  if (variable === undefined) return [];
  const message = `\`${host}\` is not added as a host: below \`[${group}:vars]\`, the line sets a variable named \`${line.key ?? ''}\``;
  return [
    diagnostic('lint/host-in-vars', line, message, {
      help: `move the line below \`[${group}]\`; if it is a variable, remove the space from its name`,
    }),
  ];
}

/** The parts of a value in which `#` is meant as text: `"…"`, `'…'`, `{{ … }}` and `{# … #}`. */
const quotedOrTemplate = /(?<!\w)(?:"[^"]*"|'[^']*')|\{\{[^{}]*\}\}|\{#[^{}]*#\}/g;

/** The message does not quote the value, which may be a secret. */
function checkComment(line: Item): Diagnostic[] {
  const text = writtenValue(line).replace(quotedOrTemplate, 'x');
  // Matches ` # note` and ` ; note`, and `# note` as the whole value. It does not match ` #1`, nor the value `#fff`.
  const mark = /\s(#(?!\d)|;(?=\s*\p{L}))|^(#)\s/u.exec(text);
  if (mark === null) return [];
  const message = `the text after \`${mark[1] ?? '#'}\` is not a comment here, and becomes part of the value of \`${line.key ?? ''}\``;
  return [
    diagnostic('lint/comment-in-value', line, message, {
      help: 'move the comment to its own line; if the text belongs to the value, put the whole value in quotes',
    }),
  ];
}

function checkIniVersion({ item, text }: Assignment): readonly Foldable[] {
  const { key = '' } = item;
  // In a host's line, Ansible removes one pair of quotes before Python reads the value.
  const quote = (): string => (item.parent?.key?.endsWith(':vars') ? `"${text}"` : `'"${text}"'`);
  return checkVersion(key, text, item, () => `write \`${key}=${quote()}\``).map((finding) => ({
    diagnostic: asWarning(finding),
    fold: {
      key: `${item.source.path} ${finding.message}`,
      name: key,
      describe: () => finding.message,
    },
  }));
}

/** Vault text without `!vault` is spared if the project uses the filter `unvault`, which can decrypt it. */
function checkVault({ item, text }: Assignment, hasUnvault: () => boolean): readonly Foldable[] {
  const [, mark] = /^["']?(!vault\b|\$ANSIBLE_VAULT;)/.exec(text) ?? [];
  if (mark === undefined || (mark !== '!vault' && hasUnvault())) return [];
  const message = `\`${item.key ?? ''}\` is never decrypted: in an INI file, \`!vault\` and what follows it are plain text`;
  return [{ diagnostic: diagnostic('lint/vault-in-ini', item, message, { help: moveVaultHelp }) }];
}

/** A variable whose value may be meant as a boolean. */
interface Flag {
  readonly item: Span & { readonly key?: string | undefined };
  readonly text: string;
}

/**
 * Finds the string `false` in a typed inventory. Its quotes show that it is a string, so it is only a mistake if a
 * condition tests it.
 */
export function findQuotedFlags(linted: Linted, files: LintedFiles): readonly Foldable[] {
  const flags = variableLayers(filesOf(linted))
    .flatMap(entriesOf)
    .flatMap((item) => (item.value.kind === 'string' ? { item, text: item.value.value } : []));
  return judgeFlags(files, flags).flatMap((flag) =>
    flag.use.kind === 'tested' ? reportFlag(flag, ': false') : [],
  );
}

type JudgedFlag = Flag & { readonly use: FlagUse };

/** Picks the strings that look like the boolean false, and finds out once for each name how the project uses it. */
function judgeFlags(files: LintedFiles, flags: readonly Flag[]): readonly JudgedFlag[] {
  const uses = new Map<string, FlagUse>();
  return flags.filter(isFalseString).map((flag) => ({
    ...flag,
    use: memo(uses, flag.item.key ?? '', (name) => judgeFlagUses(files, name)),
  }));
}

/** `False` becomes a real boolean. Ansible converts its own settings, whose names start with `ansible_`. */
function isFalseString({ item: { key = '' }, text }: Flag): boolean {
  return /^(?:false|no|off)$/i.test(text) && text !== 'False' && /^(?!ansible_)\w+$/.test(key);
}

/**
 * `correction` is what should follow the name. Nothing is reported if every use converts the string, as `| bool` does.
 * It is a hint if the string is only used in other ways than as a condition.
 */
function reportFlag({ item, text, use }: JudgedFlag, correction: string): readonly Foldable[] {
  const { key = '' } = item;
  if (use.kind === 'converted') return [];
  const message = `\`${key}\` is the string \`${text}\`, which a condition treats as true`;
  const finding = diagnostic('lint/false-as-string', item, message, {
    related: use.span ? [{ span: use.span, message: 'it is tested here without `| bool`' }] : [],
    help: `if it is meant as a boolean, write \`${key}${correction}\``,
  });
  const fold = { key: `${item.source.path} ${key}`, name: key, describe: () => message };
  return [{ diagnostic: use.kind === 'text' ? asHint(finding) : finding, fold }];
}
