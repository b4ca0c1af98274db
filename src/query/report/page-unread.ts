/** The variables files that were not read, such as vaults without a password, and the hosts that load them. */
import { memo } from '../../base/data/memo.js';
import { escapeControls } from '../../base/text/terminal.js';
import { listFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolve.js';
import type { PageData, PageUnreadFile } from '@inventory-script/report-page/shape';

export function pageUnread({ hosts }: ResolvedInventory): Pick<PageData, 'unread'> {
  const files: PageUnreadFile[] = [];
  const indexByName = new Map<string, number>();
  const sets = new Map<string, { files: number[]; hosts: number[] }>();
  for (const [hostIndex, host] of hosts.entries()) {
    const indexes = listFiles(host.files).flatMap(({ unread, vars, kind, owner, isEncrypted }) => {
      if (unread === undefined) return [];
      const name = escapeControls(vars.source.name);
      const file = { name, isEncrypted, ...(kind === 'group_vars' && { group: owner }) };
      return memo(indexByName, name, () => files.push(file) - 1);
    });
    if (indexes.length > 0)
      memo(sets, indexes.join(), () => ({ files: indexes, hosts: [] })).hosts.push(hostIndex);
  }
  return files.length === 0 ? {} : { unread: { files, sets: [...sets.values()] } };
}
