/** The line that names the variables files that were not read, such as vaults without a password. */
import type { JSX } from 'preact';
import { counted, SourceLocation } from './parts.js';
import type { PageUnreadFile } from './shape.js';

/** More files are folded. */
const maxNamedFiles = 3;

export function UnreadFiles({
  files,
}: {
  readonly files: readonly PageUnreadFile[];
}): JSX.Element | null {
  if (files.length === 0) return null;
  const noun = files.every(({ isEncrypted }) => isEncrypted) ? 'encrypted file' : 'file';
  const sentence = `${counted(files.length, noun)} ${files.length === 1 ? 'was' : 'were'} not read, and may set other values`;
  const names = files.map(({ name }, index) => [
    index > 0 && ', ',
    <SourceLocation location={name} />,
  ]);
  return files.length > maxNamedFiles ? (
    <details class="health fair unread">
      <summary>{sentence}.</summary>
      {names}
    </details>
  ) : (
    <p class="health fair unread">
      {sentence}: {names}
    </p>
  );
}
