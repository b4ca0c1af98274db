/**
 * Chooses and loads the sides of `diff` for an inventory in Ansible's own formats.
 * Loads late: only `diff` needs it.
 */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { readController } from '../../ansible/templates/controller.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { hasErrors } from '../../base/diagnostics/diagnostic.js';
import { revisionOf } from '../../tools/diff/operands.js';
import type { PairOptions } from '../../tools/diff/pair-inventories.js';
import type { LoadedSide, SideOrigin } from '../../tools/diff/side.js';
import { openRevisionFiles, readFetching } from '../../ansible/files/revision-files.js';
import { loadUnconverted } from '../../ansible/unconverted/load-unconverted.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import type { Context } from '../arguments/context.js';
import { detectUnconverted, type UnconvertedFlagValues } from '../inventory/unconverted-flags.js';
import { resolveUnconverted } from '../inventory/with-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import type { Files } from '../../ansible/files/files.js';

export interface UnconvertedSides {
  /** The operands that name the two sides. */
  readonly operands: readonly string[];
  /** A path in the repository; undefined if two paths are compared. */
  readonly file: string | undefined;
  readonly runsSources: boolean;
  readonly load: (origin: SideOrigin, machine: Files) => Promise<LoadedSide>;
}

/** Undefined if the inventory is in our format. */
export function findUnconvertedSides(
  context: Context,
  { operands, git }: PairOptions,
  flags: UnconvertedFlagValues,
): UnconvertedSides | undefined {
  const { system } = context;
  const paths = operands.filter(
    (word, index) =>
      word !== '' && !(git && index === 0) && system.kindOf(resolve(system.cwd, word)),
  );
  const revisions = operands.filter((word) => !paths.includes(word));
  const inRevisions = revisions.flatMap((word) => revisionOf(word).path ?? []);
  const files = [...context.files, ...paths, ...inRevisions];
  const { unconverted } = detectUnconverted({ ...context, files }, flags);
  if (unconverted === undefined || revisions.length > 2) return undefined;
  const areTwoPaths = paths.length === 2 && operands.length + context.files.length === 2;
  const namesEachSide = areTwoPaths || inRevisions.length > 0;
  const load = async (origin: SideOrigin, machine: Files): Promise<LoadedSide> => {
    const { tree, target } = origin;
    const config = await readFetching(tree, openRevisionFiles(machine, tree), (own) =>
      own.config(),
    );
    const configured = unconverted.areConfigured
      ? config.get(settings.DEFAULT_HOST_LIST)?.value
      : undefined;
    const listed = namesEachSide ? [target] : (configured ?? unconverted.sources);
    const exists = (source: string): boolean =>
      (tree?.system ?? system).kindOf(source) !== undefined;
    const sources = listed
      .map((source) => (isAbsolute(source) ? followFolders(system, source) : source))
      .filter((source) => !isAbsolute(source) || exists(source) || isMisspelt(source));
    return describeSide(
      system,
      origin,
      sources,
      await loadUnconverted(openRevisionFiles(machine, tree), { ...unconverted, sources }),
    );
  };
  const isMisspelt = (source: string): boolean =>
    !namesEachSide && !unconverted.areConfigured && system.kindOf(source) === undefined;
  const { runsSources } = unconverted;
  return areTwoPaths
    ? { operands, file: undefined, runsSources, load }
    : {
        operands: revisions,
        file: unconverted.sources.find((source) => isAbsolute(source)),
        runsSources,
        load,
      };
}

/** The files of a revision are known by their real folders. */
function followFolders(system: System, path: string): string {
  return join(system.realPath(dirname(path)), basename(path));
}

function describeSide(
  system: System,
  { kind, name, commit, target }: SideOrigin,
  [path]: readonly string[],
  loaded: Awaited<ReturnType<typeof loadUnconverted>>,
): LoadedSide {
  const { inventory, resolved, diagnostics } = resolveUnconverted(loaded);
  const shown = displayName(system.cwd, path ?? target);
  return {
    name: { kind, name, commit, path: shown, exists: path !== undefined },
    inventory: path === undefined ? undefined : inventory,
    side: {
      resolved,
      documents: [],
      exports: [],
      uses: [],
      folder: dirname(path ?? target),
      controller: readController(system, inventory.readSettings(undefined)),
    },
    diagnostics: [...diagnostics, ...viewAsPlay(inventory, resolved).diagnostics],
    valid: !hasErrors(diagnostics),
    path,
  };
}
