/**
 * Applies the limits on size, aliases and ranges to ordinary inventories, before Ansible reads them. It
 * has no limits itself, and would run until the memory ends.
 */
import { spanOf, type Source, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import { foldersOf, type NamedSources } from './failure-diagnostics.js';
import { pushAll } from '../../base/data/arrays.js';
import { type Diagnostic, diagnostic } from '../../base/diagnostics/diagnostic.js';
import { canHold, weighText } from '../../base/platform/capacity.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { hasShebang } from '../../base/text/shebang.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import {
  refuseMore,
  refuseTooLarge,
  startTally,
  type Tally,
} from '../../formats/yaml/read/too-large.js';
import { countOf } from '../../base/text/count-of.js';
import { readSource } from '../../inventory/load/read-source.js';
import { rangeAdvice, refuseHosts } from '../../inventory/model/excess-hosts.js';
import { measureRange, maxHostsOfRange } from '../../inventory/model/host-range.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { fileStart } from './log-diagnostics.js';
import { patternOf } from './outline/outline.js';
import type { AnsibleSession } from './session.js';
import { findSourceFiles, allVarsFiles } from './source-files.js';
import { listYamlGroups } from './yaml-groups.js';

type Pattern = Span & { readonly key?: string | undefined };

/** Higher than in our own format: Ansible reads a file in which many hosts share one large map. */
const maxRepeatedValues = 2_000_000;

/** Reports at most one error. Each file counts `copies` times. */
export function checkLimits(
  system: System,
  session: Pick<AnsibleSession, 'settings'>,
  request: NamedSources,
  copies = 1,
): readonly Diagnostic[] {
  const { settings } = session;
  const inventories = new Set(findSourceFiles(system, request.sources, settings).read);
  const folders = openVarsFolders(
    system,
    foldersOf(system, session, request),
    settings.varsExtensions,
  );
  const patterns: Pattern[] = [];
  const tally = startTally();
  for (const path of [...inventories, ...allVarsFiles(folders)]) {
    const read = readBytes(system, path);
    if (!read.ok && read.error.failure === 'too-large') return readSource(system, path).diagnostics;
    const text = read.ok ? decodeLeniently(read.value) : '';
    const source = { ...fileStart(system, path).source, text };
    for (let copy = 0; copy < copies; copy++) {
      const tooLarge = refuseFile(source, tally);
      if (tooLarge !== undefined) return [tooLarge];
    }
    const hasManyHosts = inventories.has(path) && mayHaveManyHosts(text) && !hasShebang(text);
    if (!hasManyHosts && !(/&[\w-]/.test(text) && /\*[\w-]/.test(text))) continue;
    const root = startsWithSection(text)
      ? undefined
      : parseAnsibleYaml(source, undefined, maxRepeatedValues);
    if (root?.ok === false && /too-many-aliases|too-deep/.test(root.error.code))
      return [root.error];
    if (hasManyHosts) pushAll(patterns, listPatterns(source, root?.ok ? root.value : undefined));
  }
  return findExcessRange(patterns);
}

function refuseFile(source: Source, tally: Tally): Diagnostic | undefined {
  return startsWithSection(source.text)
    ? refuseMore(source, tally, weighIni(source.text))
    : refuseTooLarge(source, tally);
}

/** True for a text with a range, or with more lines than there may be hosts. */
function mayHaveManyHosts(text: string): boolean {
  return /\[\w*:\w+(?::\d+)?\]/.test(text) || !canHold('hosts', countOf(text, '\n'));
}

/** A host has a name and a map, and a variable has a name and a value. */
function weighIni(text: string): number {
  return weighText(text) + 2 * (countOf(text, '\n') + countOf(text, '='));
}

/** YAML ends after such a line, so the file can only be INI. */
function startsWithSection(text: string): boolean {
  return /^\[[\w.-]+\][ \t]*$/.test(/^(?![ \t]*(?:#|$)).+/m.exec(text)?.[0] ?? '');
}

function listPatterns(source: Source, root: Node | undefined): readonly Pattern[] {
  if (root?.kind !== 'map')
    return scanIni(source).root.children.flatMap(({ key = '', children }) =>
      key.includes(':') ? [] : children,
    );
  return listYamlGroups(root).flatMap<Pattern>(([group]) => {
    const hosts = nodeAt(group.value, 'hosts');
    return hosts?.kind === 'string' ? [{ ...hosts, key: hosts.value }] : entriesOf(hosts);
  });
}

function findExcessRange(patterns: readonly Pattern[]): readonly Diagnostic[] {
  let total = 0;
  // Unlike our own format, these repeat a range in each of its groups.
  for (const pattern of new Map(patterns.map((each) => [each.key, each])).values()) {
    const count = Math.max(measureRange(patternOf(pattern)) || 1, 1);
    total += count;
    const name = pattern.key ?? '';
    if (count > maxHostsOfRange) {
      const message = `\`${name}\` expands to more than ${maxHostsOfRange} hosts`;
      return [diagnostic('check/host-range', pattern, message, { help: rangeAdvice })];
    }
    const tooMany = refuseHosts({ ...spanOf(pattern), name }, { inRanges: total, total });
    if (tooMany !== undefined) return [tooMany];
  }
  return [];
}
