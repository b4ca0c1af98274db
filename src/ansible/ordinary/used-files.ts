/** Reads the inventory files and the variables files that Ansible has used, for their positions. */
import { memo } from '../../base/data/memo.js';
import { fail, ok } from '../../base/data/result.js';
import type { AnsibleSession } from '../ask/session.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { System } from '../../base/platform/system.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import type { Source } from '../../base/source/source.js';
import type { PlaySettings } from '../vars-files/play-settings.js';
import {
  openPlayFolders,
  rankGroups,
  type PlannedSource,
  type RankedGroup,
} from '../vars-files/precedence.js';
import {
  decryptVarsFile,
  passwordHelp,
  readVarsFile,
  type Decrypter,
  type VarsPath,
} from '../vars-files/read-vars-file.js';
import type { VarsFolder } from '../vars-files/vars-folder.js';
import type { DriverReading } from './driver.js';
import { Positions } from './positions.js';

export interface HostPlan {
  readonly groups: readonly RankedGroup[];
  /** Lowest precedence first. */
  readonly sources: readonly PlannedSource[];
}

export interface UsedFiles {
  readonly plans: ReadonlyMap<string, HostPlan>;
  readonly varsFolders: readonly VarsFolder[];
  readonly varsFiles: ReadonlyMap<VarsPath, VarsFile>;
  readonly positions: Positions;
  readonly inventoryFiles: readonly Source[];
}

interface FilesRequest {
  readonly reading: DriverReading;
  readonly play: PlaySettings;
  /** The plugin that has read each inventory file. */
  readonly inventories: ReadonlyMap<string, string>;
  readonly hasPassword: boolean;
}

export async function readUsedFiles(
  system: System,
  session: AnsibleSession,
  { reading, play, inventories, hasPassword }: FilesRequest,
): Promise<UsedFiles> {
  const decrypt = async (text: string): Promise<string | undefined> =>
    (await session.decrypt([text])).result?.[0] ?? undefined;
  const keyring = borrowKeyring(decrypt, hasPassword);
  const readFile = (path: VarsPath): Promise<VarsFile> =>
    decryptVarsFile(readVarsFile(system, path), keyring);
  const folders = openPlayFolders(system, play);
  const rankGroupsOf = rankGroups(reading.groups);
  const shared = new Map<object, readonly PlannedSource[]>();
  const plans = new Map<string, HostPlan>();
  const varsFiles = new Map<VarsPath, VarsFile>();
  for (const [host, json] of reading.hosts) {
    if (json === null) continue;
    const groups = rankGroupsOf(host);
    const common = memo(shared, groups, () => folders.planGroups(groups));
    const sources = [...common, ...folders.planHost(host)];
    plans.set(host, { groups, sources });
    for (const source of sources)
      if (typeof source !== 'string' && !varsFiles.has(source))
        varsFiles.set(source, await readFile(source));
  }
  const positions = new Positions(new Set(reading.groups.map(({ name }) => name)));
  const inventoryFiles: Source[] = [];
  for (const [path, plugin] of inventories) {
    const source = readSource(system, path).value;
    if (source === undefined) continue;
    inventoryFiles.push(source);
    const isEncrypted = source.text.startsWith('$ANSIBLE_VAULT;');
    if (isEncrypted) positions.conceal(path);
    if (plugin === 'yaml')
      positions.addYaml((await readFile({ kind: 'group_vars', owner: 'all', path })).vars);
    if (plugin !== 'ini') continue;
    const text = isEncrypted ? await decrypt(source.text) : source.text;
    positions.addIni(scanIni({ ...source, text: text ?? '' }).root);
  }
  return { plans, varsFolders: folders.all, varsFiles, positions, inventoryFiles };
}

/** Only Ansible has the passwords, so that each is asked for once. */
function borrowKeyring(
  decrypt: (text: string) => Promise<string | undefined>,
  isConfigured: boolean,
): Decrypter {
  return {
    isConfigured,
    async decrypt(text) {
      const plaintext = await decrypt(text);
      return plaintext === undefined
        ? fail({
            message: 'no password fits',
            help: passwordHelp,
          })
        : ok({ plaintext });
    },
  };
}
