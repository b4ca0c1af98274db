/** Finds the lines of `group_vars/web.yml` that the `vars` of the tag `web` override with another value. Plays do not wait for this. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { findEntry, markerOf } from '../../formats/yaml/node.js';
import { indexTagsByGroup } from '../../inventory/model/tag-groups.js';
import type { Resolution } from '../../inventory/pipeline.js';
import { identical } from '../../inventory/resolve/unify.js';

export function findDeadLines(
  { valid, loaded, diagnostics, silencing }: Resolution,
  mergesMaps: boolean,
): readonly Diagnostic[] {
  const { inventory } = loaded;
  const isContested =
    inventory.ansible.variables === 'hosts' &&
    [...inventory.tags.values()].some(({ vars }) => vars);
  const files = valid && isContested ? (loaded.openBeside()?.listFiles() ?? []) : [];
  const reported = new Set(
    (silencing?.unfiltered ?? diagnostics)
      .flatMap(({ span, related }) => [span, ...related.map((note) => note.span)])
      .map(identifySpan),
  );
  return files.flatMap(({ kind, owner, vars }) => {
    const tag = kind === 'group_vars' ? indexTagsByGroup(inventory).get(owner) : undefined;
    return vars.entries.flatMap((entry) => {
      const winner = tag?.vars && findEntry(tag.vars, entry.key);
      if (
        !winner ||
        markerOf(winner.value) ||
        (winner.value.kind === 'map' && mergesMaps) ||
        identical(winner.value, entry.value) ||
        reported.has(identifySpan(entry))
      )
        return [];
      const finding = diagnostic(
        'import/unused-value',
        entry,
        `\`${entry.key}\` loses to the \`vars\` of tag \`${tag.name}\``,
        {
          related: [
            {
              span: spanOf(winner),
              message: 'this value wins, because `vars` override `group_vars`',
            },
          ],
          help: 'delete this line; if it has the value that you mean, write that into the tag',
        },
      );
      return { ...finding, secrets: [[spanOf(entry.value), spanOf(winner.value)]] };
    });
  });
}

function identifySpan({ source, start }: Span): string {
  return `${start} ${source.path}`;
}
