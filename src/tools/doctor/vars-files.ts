/** Checks that Ansible can read the files in `group_vars` and `host_vars`. Which of their values win is a question for `lint`. */
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { allVarsFiles } from '../../ansible/ask/source-files.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { openPlayFolders } from '../../ansible/vars-files/precedence.js';
import { readBytes } from '../../base/platform/read-bytes.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { VarsKind } from '../../inventory/resolve/layer.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import type { CheckResult } from './finding.js';

/** `files` are those that the hosts of a typed inventory get. */
export function inspectVarsFiles(
  system: System,
  settings: PlaySettings,
  files: readonly VarsFile[] = [],
): readonly CheckResult[] {
  const folders = openPlayFolders(system, settings).all;
  return [
    ...folders.flatMap((folder) => inspectReadable(system, folder)),
    ...files.flatMap((file) => inspectLoaded(system, file)),
  ];
}

/** An unreadable file is an error, because Ansible aborts on it. */
function inspectReadable(system: System, folder: VarsFolder): readonly CheckResult[] {
  const name = (path: string): string => displayName(system, path);
  const files = allVarsFiles([folder]).flatMap((path) => {
    const read = readBytes(system, path);
    return read.ok ? [] : `cannot read \`${name(path)}\`: ${read.error.detail}`;
  });
  const unlisted = folder.unlisted.map(
    (path) => `\`${name(path)}\` cannot be listed: permission denied`,
  );
  return [...unlisted, ...files].map((message) => ({
    subject: subjectOf(folder),
    level: 'error',
    message,
    remedy: 'make it readable for the user who runs Ansible',
  }));
}

/** A missing password is no fault of the set-up, and a file that cannot be opened has an error already. */
function inspectLoaded(system: System, file: VarsFile): CheckResult | [] {
  const { unread, isEncrypted, vars } = file;
  if (unread === undefined || isEncrypted || !readBytes(system, vars.source.path).ok) return [];
  return {
    subject: subjectOf(file),
    level: 'note',
    message: unread.message,
    ...(unread.help && { remedy: unread.help }),
  };
}

export function subjectOf({ kind }: { readonly kind: VarsKind }): CheckResult['subject'] {
  return kind === 'group_vars' ? 'group-vars' : 'host-vars';
}
