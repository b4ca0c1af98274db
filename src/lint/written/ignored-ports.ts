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
  const findPort = (host: string): string | undefined => {
    const port = foldValue(layersOf.get(host) ?? [], 'ansible_port');
    return port !== undefined && 'value' in port ? String(port.value) : undefined;
  };
  const firstLines = new Map<string, Item>();
  return lines.flatMap((line) => {
    const port = portOf(line);
    const [host] = hostsOf(line).filter((name) => {
      const first = memo(firstLines, name, () => line);
      return port !== undefined && portOf(first) !== port && (findPort(name) ?? '22') !== port;
    });
    if (host === undefined) return [];
    const first = firstLines.get(host) ?? line;
    const message = `port ${port ?? ''} is ignored: \`${host}\` is one host, and only its first mention sets the port`;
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
