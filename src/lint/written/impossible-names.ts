/**
 * Finds text that Ansible takes for the name of a host, group or variable, although it was meant otherwise:
 *
 *     web:
 *       hosts:
 *         web1
 *         web2     # without colons, these are the one host "web1 web2"
 *
 * A name with spaces, such as that of a virtual machine, is fine where it is written as one name.
 * No message quotes what follows an equals sign, which may be a password.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { textAt, type Span, spanOf } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Item } from '../../formats/inventory-text/item.js';
import type { LintedFiles } from '../inputs.js';
import { mayAssignSecret } from './assigned-secrets.js';
import { listSections, type Section, writtenValue, listLines } from './inventory-lines.js';
import { plain } from '../finding.js';

export function findImpossibleNames({ scanned }: LintedFiles): readonly Foldable[] {
  // A YAML file with the key `plugin` configures an inventory plugin, and lists no hosts.
  const inventories = scanned.filter(
    ({ content, root }) => content === 'ini' || !root.children.some(({ key }) => key === 'plugin'),
  );
  // A host with an address may have any name.
  const hostsWithAddress = new Set(
    listLines(inventories, 'hosts')
      .filter(hasAddress)
      .map(({ key }) => key),
  );
  return [
    ...listSections(inventories, 'hosts').flatMap(({ group, lines }) =>
      lines.flatMap((line) => checkHost(line, group, hostsWithAddress.has(line.key)) ?? []),
    ),
    ...(['hosts', 'children', 'vars'] as const)
      .flatMap((role) => listSections(inventories, role))
      .flatMap((section) => checkTextInPlaceOfMap(section, hostsWithAddress) ?? []),
  ].map(plain);
}

function hasAddress({ children }: Item): boolean {
  return children.some(({ key = '' }) => /^ansible_(?:(?:ssh_)?host|connection)$/.test(key));
}

/** `isReachable` is true if the inventory says how to reach a host of this name. */
function checkHost(line: Item, group: string, isReachable: boolean): Diagnostic | undefined {
  const { key = '', children } = line;
  const isIni = line.form === 'ini';
  if (key.includes('=')) return reportAssignment(line, key, group, isIni);
  if (isReachable) return undefined;
  if (!isIni && /^(?:vars|children|hosts)$/.test(key) && children.length > 0)
    return report(
      line,
      `\`${key}\` is the name of a host here, because it stands below \`hosts\``,
      key === 'hosts' ? 'remove one `hosts:`' : `indent \`${key}:\` as far as \`hosts:\``,
    );
  const names = splitNames(key);
  const isList = /[,;]/.test(key) || (names.length > 1 && names.every(looksLikeHost));
  return isList ? reportJoined(line, names, 'host', isIni ? '' : ':') : undefined;
}

/** True for `web1` and `a.example.org`, but for neither word of `Switch 1`. */
function looksLikeHost(word: string): boolean {
  return word.includes('.') || (/^[a-z]/i.test(word) && /\d/.test(word));
}

/** In YAML, Ansible takes a text below `hosts`, `children` or `vars` for one name. */
function checkTextInPlaceOfMap(
  { group, role, item }: Section,
  hostsWithAddress: ReadonlySet<string | undefined>,
): Diagnostic | undefined {
  // The written text is not the value if it is a YAML alias, as in `hosts: *web`, or has a tag.
  if (!item.form.endsWith('scalar') || item.alias !== undefined || item.hasTag) return undefined;
  // Strips comments, then an anchor and the header of a block scalar, and then quotes.
  const text = writtenValue(item)
    .replace(/(?<!\S)#.*/g, '')
    .replace(/^\s*(?:&\S+\s*)?(?:[|>]\S*)?/, '')
    .replace(/^["']|["']$/g, '')
    .trim();
  if (/^(?:|~|null)$/i.test(text) || hostsWithAddress.has(text)) return undefined;
  const value = { source: item.source, start: item.valueStart, end: item.valueEnd };
  if (role === 'vars') {
    const name = /^\w+(?=\s*[=:])/.exec(text)?.[0] ?? 'NAME';
    const message = `group \`${group}\` gets no values: the text below \`vars\` is the name of one variable`;
    const help = `write \`${name}: …\`, with a colon and a space, on a line for each variable`;
    return hideSecret(report(item, message, help), text, value);
  }
  if (role === 'hosts' && text.includes('='))
    return hideSecret(reportAssignment(item, text, group, false), text, value);
  const names = splitNames(text);
  if (names.length < 2 && !/[,;]/.test(text)) return undefined;
  return reportJoined(item, names, role === 'hosts' ? 'host' : 'group', ':');
}

function splitNames(text: string): readonly string[] {
  return text.split(/[\s,;]+/).filter((name) => name !== '');
}

/** Reports several names that Ansible reads as one. `suffix` must follow each name: a colon in YAML, and nothing in INI. */
function reportJoined(
  place: Span,
  names: readonly string[],
  kind: 'host' | 'group',
  suffix: string,
): Diagnostic {
  const areNames = names.every((name) => /^[\p{L}\p{N}_.:[\]-]+$/u.test(name));
  const [first] = areNames ? names : [];
  if (first === undefined)
    return report(
      place,
      `Ansible reads this whole text as the name of one ${kind}`,
      `write each ${kind} on a line of its own, as \`NAME${suffix}\``,
    );
  if (names.length === 1)
    return report(
      place,
      `the punctuation beside \`${first}\` is part of the ${kind}'s name`,
      `write \`${first}${suffix}\``,
    );
  return report(
    place,
    `Ansible reads ${someNames(names)} as the name of one ${kind}`,
    `write each on a line of its own, as \`${first}${suffix}\``,
  );
}

/** `text` is a host's name with an equals sign in it: `port=80`, or with the host that was meant, `web1 port=80`. */
function reportAssignment(place: Span, text: string, group: string, isIni: boolean): Diagnostic {
  const words = (text.split('=', 1)[0] ?? '').trim().split(/\s+/);
  const variable = words.at(-1) ?? '';
  const host = words.at(-2);
  const message =
    host === undefined
      ? `\`${variable}\` is not set: Ansible reads it and its value as the name of a host`
      : `\`${variable}\` is not set: Ansible reads it as part of the name of the host \`${host}\``;
  const inIni =
    host === undefined
      ? `write it on the line of its host, as \`HOST ${variable}=…\`, or move it below \`[${group === 'ungrouped' ? 'all' : group}:vars]\``
      : `write \`${host} ${variable}=…\` with an ordinary space, and without quotes around both`;
  const help = isIni ? inIni : `write \`${host ?? 'HOST'}: {${variable}: …}\``;
  const finding = report(place, message, help);
  const equalsAt = textAt(place).indexOf('=');
  if (equalsAt < 0) return finding;
  return hideSecret(finding, text, { ...place, start: place.start + equalsAt + 1 });
}

function report(place: Span, message: string, help: string): Diagnostic {
  return diagnostic('lint/impossible-name', place, message, { help });
}

/** Keeps `value` out of excerpts if `text` may have a secret. */
function hideSecret(finding: Diagnostic, text: string, value: Span): Diagnostic {
  return mayAssignSecret(text) ? { ...finding, secrets: [[spanOf(value)]] } : finding;
}
