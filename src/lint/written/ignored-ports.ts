/**
 * Finds ports that Ansible ignores, because it takes the port of a host only from its first mention:
 *
 *     [web]
 *     server:2201
 *     [db]
 *     server:2202    # the same host, still on port 2201
 */
import { hostsOf } from '../../ansible/ask/outline/outline.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { listLines, portOf } from './inventory-lines.js';
import { foldValue } from '../../ansible/layers/fold.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { plain } from '../finding.js';

export function findIgnoredPorts(
  { scanned }: LintedFiles,
  { views }: LintedHosts,
): readonly Foldable[] {
  const lines = listLines(scanned, 'hosts');
  if (lines.every((line) => portOf(line) === undefined)) return [];
  const layersOf = new Map(views.listHosts().map(({ name, layers }) => [name, layers]));
  // The `ansible_port` that a host ends up with, from all its variables.
  const findFinalPort = (host: string): string | undefined => {
    const port = foldValue(layersOf.get(host) ?? [], 'ansible_port');
    return port !== undefined && 'value' in port ? String(port.value) : undefined;
  };
  const firstLines = new Map<string, Item>();
  return lines.flatMap((line) => {
    const port = portOf(line);
    // A line with a range names several hosts.
    const hosts = hostsOf(line);
    for (const name of hosts) memo(firstLines, name, () => line);
    if (port === undefined) return [];
    // An ignored port does no harm if the host has that port anyway.
    const [host] = hosts.filter(
      (name) =>
        portOf(firstLines.get(name) ?? line) !== port && (findFinalPort(name) ?? '22') !== port,
    );
    if (host === undefined) return [];
    const first = firstLines.get(host) ?? line;
    const message = `port ${port} is ignored: \`${host}\` is one host, and only its first mention sets the port`;
    const finding = diagnostic('lint/ignored-port', line, message, {
      related: [{ span: spanOf(first), message: 'the first mention' }],
      help:
        portOf(first) === undefined
          ? 'move the port to the first mention'
          : 'give each machine its own name, with `ansible_host` and `ansible_port`',
    });
    return plain(finding);
  });
}
