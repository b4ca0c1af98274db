/** The messages about inline group values that compete with `group_vars`. None shows a line of an encrypted file. */
import { adviseToOpen } from '../../../ansible/vars-files/read-vars-file.js';
import { diagnostic, type Diagnostic, type Related } from '../../../base/diagnostics/diagnostic.js';
import { formatLocation } from '../../../base/source/position.js';
import { startOf, type Span } from '../../../base/source/source.js';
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

export function relateRival({ file, entry }: Rival): readonly Related[] {
  return entry === undefined || file.isEncrypted
    ? []
    : [{ span: entry, message: 'this value overrides it today' }];
}

/** `problem` completes a sentence that starts with the value. */
export function reportConflict(
  sources: Sources,
  value: InlineValue,
  rival: Rival,
  problem: string,
): Diagnostic {
  return diagnostic(
    'import/inline-conflict',
    locateValue(sources, value),
    `${nameValue(value)} ${problem}; in a typed inventory, it would always win`,
    {
      related: relateRival(rival),
      help: `move it to the \`group_vars\` of \`${value.group}\` beside the sources, let \`diff\` show that no host changes, and import again`,
    },
  );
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
