/**
 * The files in `group_vars` and `host_vars` that stay where they are with `--keep-files`. Only the names
 * of their variables count. An encrypted file is decrypted to learn those, if a password opens it.
 */
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import type { Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { adviseToOpen } from '../../ansible/vars-files/read-vars-file.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isGitCryptText, isVaultText } from '../../base/secrecy/vault-text.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import { ownVariable } from '../import/compare.js';
import { listVarsFiles, readVariables, type OwnedFile } from './copied-files.js';
import type { Placement, PlacementInput } from './place-values.js';
import { joinableTester } from './project-reads.js';
import type { TypedHost } from './typed-values.js';

export interface KeptFile extends OwnedFile {
  /** The names of the variables that it sets. Empty if it is locked. */
  readonly names: readonly string[];
  /** True if it is encrypted as a whole, and no password opens it. */
  readonly isLocked: boolean;
  /** True if `group_by` can put any host into its group. */
  readonly isJoinable: boolean;
}

/** Reads the files of the inventory's groups and hosts, and of the groups that `group_by` can fill. */
export async function readKeptFiles(
  session: AnsibleSession,
  inventory: OpenInventory,
  parents: readonly string[],
): Promise<readonly KeptFile[]> {
  const { files } = inventory;
  const owners = {
    group: new Set(['all', 'ungrouped', ...inventory.listGroups().map(({ name }) => name)]),
    host: new Set(inventory.listHosts()),
  };
  const canJoin = joinableTester(inventory);
  const kept: KeptFile[] = [];
  for (const file of listVarsFiles(files, parents, session.settings.varsExtensions)) {
    const { kind, name } = file.owner;
    const isJoinable = kind === 'group' && canJoin(name);
    if (!isJoinable && !owners[kind].has(name)) continue;
    const names = await readNames(files, session, file.path);
    kept.push({ ...file, names: names ?? [], isLocked: names === undefined, isJoinable });
  }
  return kept;
}

/** Undefined if the file is locked. If it cannot be read for another reason, Ansible says why. */
async function readNames(
  files: Files,
  session: AnsibleSession,
  path: string,
): Promise<readonly string[] | undefined> {
  const read = files.read(path);
  if (!read.ok) return [];
  const source = read.value;
  if (isGitCryptText(source.text)) return undefined;
  const text = isVaultText(source.text)
    ? (await session.decrypt([source.text])).result?.[0]
    : source.text;
  return typeof text === 'string' ? [...readVariables({ ...source, text }).keys()] : undefined;
}

/** Reports each locked file of `group_vars` that might override a value which one of its hosts gets from a group. */
export function checkLockedFiles(
  files: Files,
  kept: readonly KeptFile[],
  { typed, groupsOf, yieldsToFiles }: Pick<PlacementInput, 'typed' | 'groupsOf' | 'yieldsToFiles'>,
  placement: Placement,
): Diagnostic[] {
  const locked = kept.filter(({ isLocked, owner }) => isLocked && owner.kind === 'group');
  if (locked.length === 0) return [];
  const listExposed = ({ host: { name: host }, values }: TypedHost): readonly string[] =>
    [...values.keys()].filter(
      (name) =>
        placement.hosts.get(host)?.has(name) !== true &&
        !ownVariable.test(name) &&
        !yieldsToFiles(host, name),
    );
  // Each group maps to the values of its first host that has any.
  const exposed = new Map<string, readonly string[]>();
  for (const typedHost of typed.hosts) {
    const names = listExposed(typedHost);
    for (const group of names.length === 0 ? [] : groupsOf(typedHost.host.name))
      if (!exposed.has(group)) exposed.set(group, names);
  }
  return locked.flatMap(({ path, owner, isJoinable }) => {
    const names = exposed.get(isJoinable ? 'all' : owner.name);
    const read = files.read(path);
    if (names === undefined || !read.ok) return [];
    const span = fileStart(files.system, path);
    const message = `\`${span.source.name}\` cannot be decrypted, and might override ${someNames(names)} once ${agreeing(names, 'it stands', 'they stand')} on a group`;
    return diagnostic('import/encrypted-file', span, message, { help: adviseToOpen(read.value) });
  });
}
