/** Reads the inventory files and the variables files that Ansible has used, for their positions. */
import { fail, ok } from '../../base/data/result.js';
import type { LayersSession, DriverReading } from '../ask/session.js';
import { scanIni } from '../../formats/inventory-text/scan-ini.js';
import { readSource } from '../../inventory/load/read-source.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import type { System } from '../../base/platform/system.js';
import type { Source } from '../../base/source/source.js';
import type { PlaySettings } from '../vars-files/play-settings.js';
import { openPlayFolders, listPlannedFiles } from '../vars-files/precedence.js';
import { rankGroups } from '../../inventory/vars-files/group-ranks.js';
import { decryptVarsFile } from '../vars-files/decrypt-vars-file.js';
import {
  passwordHelp,
  readVarsFile,
  type VarsPath,
} from '../../inventory/vars-files/read-vars-file.js';
import { Positions, type Written } from './positions.js';
import { withPythonTypes } from './python-types.js';
import { type Node, type Entry, findEntry, withKeyType } from '../../formats/yaml/node.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Decrypter, Files } from '../files/files.js';
import { decodeLeniently, decodeText } from '../../base/source/decode.js';

export interface UsedFiles {
  /** By path. */
  readonly varsFiles: ReadonlyMap<string, VarsFile>;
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
  files: Files,
  session: LayersSession,
  { reading, play, inventories, hasPassword }: FilesRequest,
): Promise<UsedFiles> {
  const { system } = files;
  const decrypt = async (text: string): Promise<string | undefined> =>
    (await session.decrypt([text])).result?.[0] ?? undefined;
  const keyring = borrowKeyring(decrypt, hasPassword);
  const readFile = (path: VarsPath): Promise<VarsFile> =>
    decryptVarsFile(files, readVarsFile(files, path), keyring);
  const positions = new Positions(new Set(reading.groups.map(({ name }) => name)));
  const varsFiles = new Map<string, VarsFile>();
  for (const planned of planUsedFiles(system, reading, play))
    varsFiles.set(planned.path, withoutText(await readFile(planned), positions));
  const inventoryFiles: Source[] = [];
  for (const [path, plugin] of inventories) {
    const source = readSource(
      system,
      path,
      undefined,
      plugin === 'ini' ? decodeIni : decodeText,
    ).value;
    if (source === undefined) continue;
    inventoryFiles.push(source);
    const isEncrypted = isVaultText(source.text);
    if (isEncrypted || files.isUnlocked(path)) positions.conceal(path);
    if (plugin === 'yaml')
      positions.addYaml((await readFile({ kind: 'group_vars', owner: 'all', path })).vars);
    if (plugin !== 'ini') continue;
    const text = isEncrypted ? await decrypt(source.text) : source.text;
    positions.addIni(scanIni({ ...source, text: text ?? '' }).root);
  }
  return { varsFiles, positions, inventoryFiles };
}

/** Ansible tolerates other encodings in the comments of an INI file. */
const decodeIni: typeof decodeText = (bytes) =>
  ok({ text: decodeLeniently(bytes), hasMark: false });

/** The variables files of the hosts whose final values Ansible has given. */
export function planUsedFiles(
  system: System,
  { hosts, groups }: DriverReading,
  play: PlaySettings,
): ReadonlySet<VarsPath> {
  const names = hosts.filter(([, json]) => json !== null).map(([name]) => name);
  return listPlannedFiles(openPlayFolders(system, play).planHosts(names, rankGroups(groups)));
}

/** Keeps the decrypted text of a file out of excerpts. */
export function withoutText(file: VarsFile, positions = new Positions(new Set())): VarsFile {
  if (!file.isEncrypted || file.unread !== undefined) return file;
  positions.conceal(file.vars.source.path);
  const entries = file.vars.entries.map((entry) => place(entry.value, entry, positions));
  return { ...file, vars: { ...file.vars, ...positions.publish(file.vars), entries } };
}

/** Gives a value and its parts the positions where they are written. */
export function place(value: Node, written: Written, positions: Positions): Entry {
  const text = written.value;
  const placeInner = (entry: Entry): Entry => {
    const { key, value: inner } = entry;
    const inText = 'kind' in text && text.kind === 'map' ? findEntry(text, key) : undefined;
    const { keyType } = inText ?? entry;
    return withKeyType(place(inner, inText ?? { ...written, key }, positions), keyType);
  };
  const parts =
    value.kind === 'map'
      ? { ...value, entries: value.entries.map(placeInner) }
      : withPythonTypes(value, text);
  return {
    ...positions.publish(written),
    key: written.key,
    value: { ...parts, ...positions.publish(text) },
  };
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
