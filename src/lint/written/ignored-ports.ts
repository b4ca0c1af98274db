/** Finds ports that Ansible ignores, because it only takes a host's port from its first mention. */
import { hostsOf, patternOf } from '../../ansible/ask/outline/outline.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf } from '../../base/source/source.js';
import type { Item } from '../../formats/inventory-text/item.js';
import { listSections } from './inventory-lines.js';
import { foldValue } from '../../ansible/layers/fold.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';

export function findIgnoredPorts(
  { scanned }: LintedFiles,
  { views }: LintedHosts,
): readonly Foldable[] {
  const lines = listSections(scanned, 'hosts').flatMap((section) => section.lines);
  if (lines.every((line) => portOf(line) === undefined)) return [];
  const layersOf = new Map(
    views.all.flatMap((view) => view.listHosts()).map(({ name, layers }) => [name, layers]),
  );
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
    return { diagnostic: finding };
  });
}

function portOf(line: Item): string | undefined {
  return patternOf(line) === line.key ? undefined : /\d+$/.exec(line.key ?? '')?.[0];
}
