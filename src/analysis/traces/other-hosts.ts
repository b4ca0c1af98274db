/**
 * Loads the whole inventory for a command that was asked about a few hosts, once a template reads `groups` or
 * `hostvars`. For `{{ hostvars.db1.port }}`, it reads the `group_vars` and `host_vars` of all hosts, but decrypts
 * nothing. If some were left unread, `complete` tries to read them, and the command evaluates its templates again.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { everything } from '../../inventory/resolve/select.js';
import { listInventoryPaths, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay, viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import type { PlaybookOptions } from './named-plays.js';
import { readController } from '../templates/controller.js';
import type { WholeInventory } from '../templates/resolved-variables.js';

export interface OtherHosts {
  /** `folder` is that of a named playbook. */
  readonly describe: (folder: string | undefined) => WholeInventory;
  /**
   * Tries to read the variables files that a template has met, but that were encrypted or unreadable. Returns false if
   * there is nothing to try.
   */
  readonly complete: () => Promise<boolean>;
}

export function createOtherHosts(start: OpenInventory, options: PlaybookOptions): OtherHosts {
  const { openKeyring } = options;
  const files = listInventoryPaths(start);
  let inventory = start;
  const selectAll = oncePerObject((current: OpenInventory) => current.select(everything).value);
  const listAll = (): ResolvedInventory => selectAll(inventory);
  const controller = readController(start.files.system, start.readSettings(undefined));
  // For each playbook folder, all hosts with the values of their `group_vars` and `host_vars`.
  const views = new Map<string | undefined, ResolvedInventory>();
  return {
    describe: (folder) => ({
      files,
      playbookDir: folder,
      controller,
      listAll,
      viewAll: () =>
        memo(
          views,
          folder ?? options.playbookDir,
          (playbookDir) => viewAsPlay(inventory, listAll(), { playbookDir }).value,
        ),
    }),
    async complete() {
      const unread = [...views.values()]
        .flatMap(({ hosts }) => listAllFiles(hosts))
        .filter((file) => file.unread !== undefined);
      // Ansible may be able to read a plain file that this tool cannot. `loadWhole` asks it for the values of all
      // hosts.
      if (unread.some(({ isEncrypted }) => !isEncrypted))
        inventory = (await start.loadWhole?.()) ?? start;
      const decrypts = unread.some(({ isEncrypted }) => isEncrypted) && openKeyring().isConfigured;
      if (!decrypts && inventory === start) return false;
      for (const playbookDir of views.keys()) {
        const view = await viewAsPlayDecrypted(inventory, listAll(), { playbookDir, openKeyring });
        views.set(playbookDir, view.value);
      }
      return true;
    },
  };
}
