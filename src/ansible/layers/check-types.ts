/** Checks the `group_vars` and `host_vars` beside a playbook or another source against the declared variables. The inventory checks its own. */
import { dirname, join } from 'node:path';
import { identify } from '../../base/diagnostics/folding.js';
import { isWithin } from '../../base/source/relative-path.js';
import { projectMergesMaps } from '../../inventory/vars-files/open-beside.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { inReadingOrder, type Resolution } from '../../inventory/pipeline.js';
import type { System } from '../../base/platform/system.js';
import { checkDeclaredVariables } from '../../inventory/resolve/declared-variables.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import { findIgnoreComments, withoutSilenced } from '../../formats/yaml/ignore-comments.js';
import { findDeadLines } from './dead-lines.js';
import { viewAsPlay } from './play-view.js';
import { openTyped, type OpenInventory } from './open-inventory.js';
import { openFiles } from '../files/files.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';

/** Adds a warning for each violation and dead line that no comment silences. */
export function withFileWarnings(
  system: System,
  resolution: Resolution,
  playbookDir: string | undefined,
): Resolution {
  const { loaded, diagnostics, silencing } = resolution;
  const { violations, hosts } = findWrongTypes(
    { files: openFiles(system), varsFiles: new Map() },
    resolution,
    playbookDir,
  );
  const findings = [
    ...violations,
    ...findDeadLines(resolution, projectMergesMaps(system, loaded.workspace.path)),
  ];
  if (findings.length === 0) return resolution;
  const files = [
    ...hosts.flatMap((host) => listFiles(host.files)),
    ...(loaded.openBeside()?.listFiles() ?? []),
  ];
  const inFiles = [...new Set(files.map(({ vars }) => vars))].flatMap((root) =>
    findIgnoreComments({ source: root.source, root, usesMarkers: false }),
  );
  const warnings = withoutSilenced(findings, (warning) => warning, [
    ...(silencing?.comments ?? []),
    ...inFiles,
  ]);
  return { ...resolution, diagnostics: inReadingOrder(loaded, [...diagnostics, ...warnings]) };
}

/**
 * The violations for the playbooks in one folder, and the hosts that have files there. Only a valid inventory is checked, so
 * every violation is due to a file. An encrypted file counts if `varsFiles` has its text.
 */
export function findWrongTypes(
  { files, varsFiles }: Pick<OpenInventory, 'files' | 'varsFiles'>,
  { loaded, resolved, valid, diagnostics, silencing }: Resolution,
  playbookDir: string | undefined,
): { readonly violations: readonly Diagnostic[]; readonly hosts: readonly ResolvedHost[] } {
  const declared = loaded.declarations?.variables.variables ?? [];
  if (!valid || declared.length === 0) return { violations: [], hosts: [] };
  const view = viewAsPlay(
    { ...openTyped(files, loaded), varsFiles },
    resolved.merged?.typed ?? resolved,
    {
      playbookDir,
    },
  );
  const hosts = view.value.hosts.filter((host) => host.files !== undefined);
  const errors = checkDeclaredVariables(hosts, {
    declared,
    inventory: loaded.inventory,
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
        ? 'set it; a map in `group_vars` or `host_vars` replaces a lower one whole, and so needs each required key'
        : help,
  });
}
