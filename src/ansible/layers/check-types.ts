/** Checks the `group_vars` and `host_vars` beside a playbook or another source against the declared variables. The inventory checks its own. */
import { dirname, join } from 'node:path';
import { identify } from '../../base/diagnostics/folding.js';
import { isWithin } from '../../base/source/relative-path.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { inReadingOrder, type Resolution } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import { checkDeclaredVariables } from '../../inventory/resolve/declared-variables.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import { findIgnoreComments, withoutSilenced } from '../../formats/yaml/ignore-comments.js';
import { viewAsPlay } from './play-view.js';
import { openTyped } from './open-inventory.js';
import { openFiles, type Files } from '../files/files.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';

/** Adds a warning for each violation that no comment silences. */
export function withFileWarnings(
  system: System,
  resolution: Resolution,
  playbookDir: string | undefined,
): Resolution {
  const { loaded, diagnostics, silencing } = resolution;
  const { violations, hosts } = findWrongTypes(openFiles(system), resolution, playbookDir);
  if (violations.length === 0) return resolution;
  const inFiles = [
    ...new Set(hosts.flatMap(({ files }) => listFiles(files).map(({ vars }) => vars))),
  ].flatMap((root) => findIgnoreComments({ source: root.source, root, usesMarkers: false }));
  const warnings = withoutSilenced(violations, (warning) => warning, [
    ...(silencing?.comments ?? []),
    ...inFiles,
  ]);
  return { ...resolution, diagnostics: inReadingOrder(loaded, [...diagnostics, ...warnings]) };
}

/**
 * The violations for the playbooks in one folder, and the hosts that have files there. Only a valid inventory is checked, so
 * every violation is due to a file. Encrypted files are not read.
 */
export function findWrongTypes(
  files: Files,
  { loaded, resolved, valid, diagnostics, silencing }: Resolution,
  playbookDir: string | undefined,
): { readonly violations: readonly Diagnostic[]; readonly hosts: readonly ResolvedHost[] } {
  const declared = loaded.declarations?.variables.variables ?? [];
  if (!valid || declared.length === 0) return { violations: [], hosts: [] };
  const view = viewAsPlay(openTyped(files, loaded), resolved.merged?.typed ?? resolved, {
    playbookDir,
  });
  const hosts = view.value.hosts.filter((host) => host.files !== undefined);
  const errors = checkDeclaredVariables(hosts, {
    declared,
    describeHosts: hostDescriber(loaded.inventory.hosts),
    referenceTypeOf: loaded.workspace.upstreams?.referenceTypeOf,
    lacksLayer: () => false,
  }).filter(({ severity }) => severity === 'error');
  const ownFolders = varsKinds.map((kind) => join(dirname(loaded.workspace.path), kind));
  const judged = new Set((silencing?.unfiltered ?? diagnostics).map(identify));
  const isNew = (warning: Diagnostic): boolean =>
    !judged.has(identify(warning)) &&
    !ownFolders.some((folder) => isWithin(folder, warning.span.source.path));
  return { violations: errors.map(toWarning).filter(isNew), hosts };
}

/** Drops suggested edits, because `--fix` changes only the inventory. */
function toWarning({ code, span, message, related, help }: Diagnostic): Diagnostic {
  return diagnostic('ansible/vars-file-type', span, message, {
    related,
    help:
      code === 'resolve/required-variable'
        ? 'a file in `group_vars` or `host_vars` replaces the whole map: set the key there too'
        : help,
  });
}
