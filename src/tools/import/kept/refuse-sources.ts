/** The reasons to stop an import that keeps the variables files, before Ansible reads anything. */
import { fileStart } from '../../../ansible/ask/log-diagnostics.js';
import type { AnsibleSession } from '../../../ansible/ask/session.js';
import { refuseRunning } from '../../../ansible/ordinary/confine.js';
import { checkKeptFolders } from '../../../ansible/vars-files/kept-folders.js';
import { findSourceFolders } from '../../../ansible/vars-files/play-settings.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { System } from '../../../base/platform/system.js';
import { displayName } from '../../../base/source/display-name.js';
import { nowhere } from '../../../base/source/source.js';
import { fileWord } from '../../../base/text/shell-word.js';
import { findImportedSources, type SourcesRequest } from '../read-sources.js';

const otherWay = 'or pass `--all-variables` to copy all values into the inventory';

/**
 * Reports the sources that are not static, or else a wrong place for `target`. That is the absolute path of the new
 * inventory. Each error names both ways on.
 */
export function refuseSources(
  system: System,
  session: AnsibleSession,
  request: SourcesRequest,
  target: string,
): readonly Diagnostic[] {
  const { read } = findImportedSources(system, session, request);
  const dynamic = refuseDynamic(system, read);
  // Ansible names a missing source better than a complaint about its folder would.
  if (dynamic.length > 0 || read.length === 0) return dynamic;
  const wrong = checkKeptFolders(system, findSourceFolders(system, request.sources), target);
  if (wrong === undefined) return [];
  const help = `${wrong.help}; ${otherWay}`;
  return [diagnostic('import/wrong-folder', nowhere, wrong.message, { help })];
}

/**
 * Reports each source that is a script or needs a plugin. The result would freeze its hosts, and a plugin may also read
 * the kept files.
 */
function refuseDynamic(system: System, paths: readonly string[]): readonly Diagnostic[] {
  const dynamic = new Set(paths.filter((path) => refuseRunning(system, [path]).length > 0));
  const flags = paths
    .filter((path) => !dynamic.has(path))
    .map((path) => `-i ${fileWord(displayName(system, path))}`);
  const help =
    flags.length === 0
      ? 'import only static files; a host source can fetch the hosts of a script or plugin'
      : `import only the static files, with \`${flags.join(' ')}\`, and give Ansible this source beside the result`;
  return [...dynamic].map((path) => {
    const span = fileStart(system, path);
    const message = `\`${span.source.name}\` is a script or needs a plugin, and an import that keeps the variables files converts only static files`;
    return diagnostic('import/needs-running', span, message, { help: `${help}; ${otherWay}` });
  });
}
