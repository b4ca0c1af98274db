/**
 * The entry point from which every command opens its inventories, which are either *typed*, in this program's own
 * format, or *ordinary*, in Ansible's formats:
 *
 *     const analysis = openAnalysis(system);
 *     const { value: inventory, diagnostics } = await analysis.openTyped(path);
 *
 * An `Analysis` reads what a question needs and caches the result, but no answer depends on what was asked before. It
 * never changes. After an edit, `change` gives a new analysis, which parses only the changed file again. The new one
 * also keeps what Ansible has answered about an ordinary inventory, unless one of its sources has changed.
 */
import type { Outcome } from '../base/diagnostics/diagnostic.js';
import type { System } from '../base/platform/system.js';
import { createFileStore } from '../inventory/load/file-store.js';
import { loadApplied } from '../inventory/pipeline.js';
import type { Environment } from '../ansible/environments/environment.js';
import { findEnvironments } from '../ansible/environments/find-environments.js';
import { listUnignored } from '../ansible/environments/search-folders.js';
import { openFiles, type Files } from '../ansible/files/files.js';
import { openTyped, type OpenInventory } from '../ansible/layers/open-inventory.js';
import type { OrdinaryRequest } from '../ansible/ordinary/ask-ansible.js';
import type { KeptAnswers } from '../ansible/ordinary/kept-answers.js';
import { loadMixed } from '../ansible/ordinary/load-mixed.js';
import { loadOrdinary } from '../ansible/ordinary/load-ordinary.js';

export interface Analysis {
  readonly files: Files;
  /** The environments below a folder, without those that Git ignores. */
  listEnvironments(folder: string): readonly Environment[];
  /**
   * Reads an environment with the settings of its `ansible.cfg`, and merges its sources as Ansible does.
   * The diagnostics are those of loading. A typed inventory among the sources is opened with `loadTyped` if that is
   * given, and otherwise with `openTyped`, which also reads the state files of other inventories.
   */
  open(
    environment: Environment,
    options: OpenOptions,
    loadTyped?: LoadTyped,
  ): Promise<Outcome<OpenInventory>>;
  /** Opens an inventory in our own format. */
  openTyped(path: string): Promise<Outcome<OpenInventory>>;
  /** Opens an inventory in Ansible's formats, by asking Ansible. */
  openOrdinary(request: OrdinaryRequest): Promise<Outcome<OpenInventory>>;
  /**
   * A new analysis, with `text` as the unsaved content of a file. Without `text`, the file is read again from the disk,
   * and may be new or gone.
   */
  change(path: string, text?: string): Analysis;
}

type LoadTyped = (files: Files, path: string) => Outcome<OpenInventory>;

export type OpenOptions = Omit<OrdinaryRequest, 'sources'>;

export function openAnalysis(system: System): Analysis {
  return createAnalysis(system, openFiles(system));
}

/**
 * `machine` is the real system, from which state files are read, because another run may be writing them. `kept` has
 * the earlier answers of Ansible.
 */
export function createAnalysis(
  machine: System,
  files: Files,
  kept: KeptAnswers = new Map(),
): Analysis {
  // `files.keep(owner, key, compute)` caches a result until a file changes. The owner only tells the caches apart.
  const withConfig = (path: string): Analysis =>
    files.keep(createAnalysis, path, () => createAnalysis(machine, files.withConfig(path), kept));
  const analysis: Analysis = {
    files,
    open(environment, options, loadTyped) {
      const {
        sources,
        typed: [typedPath],
        config,
      } = environment;
      if (config !== undefined)
        return withConfig(config).open({ ...environment, config: undefined }, options, loadTyped);
      const request = { ...options, sources };
      if (typedPath === undefined) return analysis.openOrdinary(request);
      const openTypedPart = (): Promise<Outcome<OpenInventory>> =>
        loadTyped ? Promise.resolve(loadTyped(files, typedPath)) : analysis.openTyped(typedPath);
      if (sources.every((source) => source === typedPath)) return openTypedPart();
      // The environment mixes a typed inventory with ordinary sources. The key only says whether `loadTyped` is given,
      // since the editor alone passes it, and always the same function.
      return files.keep(
        loadMixed,
        JSON.stringify([typedPath, request, loadTyped === undefined]),
        async () => loadMixed(await openTypedPart(), request, kept),
      );
    },
    listEnvironments: (folder) =>
      files.keep(findEnvironments, folder, () =>
        findEnvironments(files, folder, listUnignored(files, folder)),
      ),
    openTyped: (path) =>
      files.keep(openTyped, path, async () => {
        // For a revision of Git, a state file comes from the commit, or from the disk if the commit lacks it.
        const states = files.revision?.withUntracked ?? machine;
        // `isProtected` says which files git-crypt protects, so that their variables are secrets.
        const { isProtected } = files.store();
        const store = { ...createFileStore(files.system, files.texts.parseTyped), isProtected };
        const options = { store, states };
        // `loadApplied` loads the inventory with the values that other inventories have exported in their states.
        const { value, diagnostics } = await loadApplied(files.system, path, machine, options);
        return { value: openTyped(files, value), diagnostics };
      }),
    openOrdinary: (request) =>
      files.keep(loadOrdinary, JSON.stringify(request), () => loadOrdinary(files, request, kept)),
    change: (path, text) =>
      createAnalysis(
        machine,
        files.change(path, text),
        text === undefined ? noteSaved(kept, path) : kept,
      ),
  };
  return analysis;
}

/**
 * Records in each kept answer that a file has changed on disk, so that the answer is checked before it is used again.
 */
function noteSaved(kept: KeptAnswers, path: string): KeptAnswers {
  return new Map(
    [...kept].map(([key, answer]) => [key, { ...answer, saved: new Set(answer.saved).add(path) }]),
  );
}
