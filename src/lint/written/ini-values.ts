/** Finds the lines of an INI inventory that Ansible reads differently from how they look, and what `import` makes of them. */
import { moveVaultHelp } from '../../ansible/ask/log-diagnostics.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { textAt, type Span } from '../../base/source/source.js';
import { shellWords } from '../../base/text/shell-words.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { variableLayers } from '../../inventory/model/variable-layers.js';
import { isVersionName } from '../doubtful-values.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { Linted } from '../linted.js';
import { asHint, asWarning } from '../seriousness.js';
import { type FlagUse, judgeFlagUses } from './flag-uses.js';
import type { LintedFiles } from '../inputs.js';
import { memo, once } from '../../base/data/memo.js';
import { listSections } from './inventory-lines.js';

export function findMisreadLines(files: LintedFiles): readonly Foldable[] {
  const { scanned } = files;
  const ini = scanned.filter(({ content }) => content === 'ini');
  const groupLines = listSections(ini, 'vars').flatMap(({ group, lines }) =>
    lines.map((item) => ({ group, item })),
  );
  const assignments = [
    ...groupLines.map(({ item }) => ({ item, text: textAt(valueOf(item)).trim() })),
    ...listSections(ini, 'hosts')
      .flatMap(({ lines }) => lines.flatMap(({ children }) => children))
      .map((item) => ({ item, text: shellWords(textAt(valueOf(item)))?.[0] ?? '' })),
  ];
  const flags = assignments.filter(isFalseString);
  const hasUnvault = once(() => files.use.text.findLines(/\bunvault\b/).length > 0);
  const judged = new Map<string, FlagUse>();
  const judge = (name: string): FlagUse => judgeFlagUses(files, name);
  return [
    ...groupLines.flatMap(({ group, item }) => checkGroupLine(item, group)),
    ...assignments.flatMap(checkVersion),
    ...assignments.flatMap((assignment) => checkVault(assignment, hasUnvault)),
    ...flags.flatMap((flag) => reportFlag(flag, memo(judged, flag.item.key ?? '', judge))),
  ];
}

/** `text` is what Ansible tries to read as a Python literal. */
interface Assignment {
  readonly item: Item;
  readonly text: string;
}

function valueOf({ source, valueStart: start, valueEnd: end }: Item): Span {
  return { source, start, end };
}

function checkGroupLine(line: Item, group: string): readonly Foldable[] {
  const [host, comment] = [checkName(line, group), checkComment(line)];
  return [
    ...(host ? [{ diagnostic: host }] : []),
    ...(comment ? [{ diagnostic: comment, explainedBy: host ? [host] : [] }] : []),
  ];
}

function checkName(line: Item, group: string): Diagnostic | undefined {
  const [host = '', variable] = (line.key ?? '').split(/\s+/);
  if (variable === undefined) return undefined;
  const message = `\`${host}\` is not added as a host: below \`[${group}:vars]\`, the line sets a variable named \`${line.key ?? ''}\``;
  return diagnostic('lint/host-in-vars', line, message, {
    help: `move the line below \`[${group}]\`; if it is a variable, remove the space from its name`,
  });
}

const quotedOrTemplate = /(?<!\w)(?:"[^"]*"|'[^']*')|\{\{[^{}]*\}\}|\{#[^{}]*#\}/g;

/** The message does not quote the value, which may be a secret. */
function checkComment(line: Item): Diagnostic | undefined {
  const text = textAt(valueOf(line)).trim().replace(quotedOrTemplate, 'x');
  const mark = /\s(#(?!\d)|;(?=\s*\p{L}))|^(#)\s/u.exec(text);
  if (mark === null) return undefined;
  const message = `the text after \`${mark[1] ?? '#'}\` is not a comment here, and becomes part of the value of \`${line.key ?? ''}\``;
  return diagnostic('lint/comment-in-value', line, message, {
    help: 'move the comment to its own line; if the text belongs to the value, put the whole value in quotes',
  });
}

function checkVersion({ item, text }: Assignment): readonly Foldable[] {
  const { key = '' } = item;
  if (!isVersionName(key) || !/^\d+\.\d+0$/.test(text)) return [];
  const quoted = item.parent?.key?.endsWith(':vars') === true ? `"${text}"` : `'"${text}"'`;
  const message = `\`${key}\` is the number ${Number(text)}, not the version ${text}`;
  const finding = diagnostic('lint/version-as-number', item, message, {
    help: `write \`${key}=${quoted}\``,
  });
  return [
    {
      diagnostic: asWarning(finding),
      fold: { key: `${item.source.path} ${message}`, name: key, describe: () => message },
    },
  ];
}

/** The filter `unvault` opens such a text, if it has no tag. */
function checkVault({ item, text }: Assignment, hasUnvault: () => boolean): readonly Foldable[] {
  const [, mark] = /^["']?(!vault\b|\$ANSIBLE_VAULT;)/.exec(text) ?? [];
  if (mark === undefined || (mark !== '!vault' && hasUnvault())) return [];
  const message = `\`${item.key ?? ''}\` is never decrypted: in an INI file, \`!vault\` and what follows it are plain text`;
  return [{ diagnostic: diagnostic('lint/vault-in-ini', item, message, { help: moveVaultHelp }) }];
}

interface Flag {
  readonly item: Span & { readonly key?: string | undefined };
  readonly text: string;
}

/** `import` keeps such a string. In YAML it has quotes, so it is only a mistake if a condition tests it. */
export function findQuotedFlags({ resolution }: Linted, files: LintedFiles): readonly Foldable[] {
  const flags = variableLayers(resolution.loaded.workspace.files).flatMap(({ entries }) =>
    entries.flatMap((item) =>
      item.value.kind === 'string' ? { item, text: item.value.value } : [],
    ),
  );
  return [...groupedBy(flags.filter(isFalseString), ({ item }) => item.key)].flatMap(
    ([name, all]) => {
      const use = judgeFlagUses(files, name);
      return use.kind === 'tested' ? all.flatMap((flag) => reportFlag(flag, use, ': false')) : [];
    },
  );
}

/** Ansible converts its own settings. */
function isFalseString({ item: { key = '' }, text }: Flag): boolean {
  return /^(?:false|no|off)$/i.test(text) && text !== 'False' && /^(?!ansible_)\w+$/.test(key);
}

function reportFlag({ item, text }: Flag, use: FlagUse, cure = '=False'): readonly Foldable[] {
  const { key = '' } = item;
  if (use.kind === 'converted') return [];
  const message = `\`${key}\` is the string \`${text}\`, which a condition treats as true`;
  const finding = diagnostic('lint/false-as-string', item, message, {
    related: use.span ? [{ span: use.span, message: 'it is tested here without `| bool`' }] : [],
    help: `if it is meant as a boolean, write \`${key}${cure}\``,
  });
  const fold = { key: `${item.source.path} ${key}`, name: key, describe: () => message };
  return [{ diagnostic: use.kind === 'text' ? asHint(finding) : finding, fold }];
}
