/** The messages about inline group values that compete with `group_vars`. None shows a line of an encrypted file. */
import { rankGroups } from '../../../inventory/vars-files/group-ranks.js';
import { adviseToOpen } from '../../../inventory/vars-files/read-vars-file.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { formatLocation } from '../../../base/source/position.js';
import { startOf, type Span } from '../../../base/source/source.js';
import { listPrioritizedGroups } from '../group-tree.js';
import type { Sources } from '../read-sources.js';
import { spanIn } from '../source-spans.js';
import type { InlineValue, Rival } from './inline-values.js';

export function locateValue(sources: Sources, { group, variable }: InlineValue): Span {
  return spanIn(sources, { kind: 'group', name: group }, variable);
}

export function nameValue({ group, variable }: InlineValue): string {
  return `\`${variable}\` of group \`${group}\``;
}

/** The file and line of the rival. In an encrypted file, the line is that of `ansible-vault view`. */
export function nameRival({ file, entry }: Rival): string {
  return entry === undefined ? `\`${file.vars.source.name}\`` : `\`${formatLocation(entry)}\``;
}

/**
 * The error for an inline value that a typed inventory cannot keep. `problem` completes a sentence that starts with the
 * value.
 */
export function reportConflict(
  sources: Sources,
  value: InlineValue,
  rival: Rival,
  problem: string,
): Diagnostic {
  const move = `move it to the \`group_vars\` of \`${value.group}\` beside the sources, and import again`;
  return diagnostic(
    'import/inline-conflict',
    locateValue(sources, value),
    `${nameValue(value)} ${problem}; in a typed inventory, it would always win`,
    { help: `${move}; ${describeMove(sources, value, rival)}` },
  );
}

/**
 * The advice for moving an inline value to `group_vars`. In a file, the value ranks by its group, so it may overtake
 * its rival.
 */
function describeMove({ inventory }: Sources, { group }: InlineValue, { file }: Rival): string {
  const { owner } = file;
  const check = '`diff` shows whether a host changes';
  if (group === 'all' || group === owner) return check;
  const ranked = rankGroups(listPrioritizedGroups(inventory), () => [group, owner])('');
  const [moved, kept] = [group, owner].map((name) => ranked.find((rank) => rank.name === name));
  if (moved === undefined || kept === undefined) return check;
  if (owner === 'all' || moved.depth > kept.depth)
    return `it may then override the value of \`${owner}\`, so put that into the \`host_vars\` of the hosts that need it; ${check}`;
  return ranked.indexOf(moved) > ranked.indexOf(kept)
    ? `so that \`${owner}\` still wins, also set \`ansible_group_priority=${moved.priority + 1}\` for it in the sources; ${check}`
    : check;
}

/** The error for a locked file that may override an inline value. */
export function askForPassword(value: InlineValue, { file }: Rival): Diagnostic {
  const { source } = file.vars;
  return diagnostic(
    'import/encrypted-file',
    startOf({ ...source, text: '' }),
    `\`${source.name}\` cannot be decrypted, and may override ${nameValue(value)}, which the sources set inline`,
    { help: `${adviseToOpen(source)}, or move the inline values to \`group_vars\`` },
  );
}
