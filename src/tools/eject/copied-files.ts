/**
 * The files in `group_vars` and `host_vars` beside a typed inventory, which the ordinary one takes along.
 * The inventory overrides `group_vars` today, so their overridden values are left out: they could now
 * win. A vault is decrypted only to learn the names of its variables, and is copied whole. So is a file
 * of SOPS, whose checksum covers all its values.
 */
import { relative } from 'node:path';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { AnsibleSession } from '../../ansible/ask/session.js';
import type { Files } from '../../ansible/files/files.js';
import { listVarsPlugins } from '../../inventory/vars-files/folder-settings.js';
import { readSopsPlugin } from '../../inventory/vars-files/sops-plugin.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import { isGitCryptText, isVaultText } from '../../base/secrecy/vault-text.js';
import { unlockHelp } from '../../base/source/git-crypt.js';
import type { Source } from '../../base/source/source.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Entry } from '../../formats/yaml/node.js';
import { parseAnsibleYaml } from '../../formats/yaml/read/ansible-yaml.js';
import { readSopsValues, sopsKey } from '../../formats/yaml/read/sops-values.js';
import { withoutVariables } from '../import/variable/entry-lines.js';

export interface CopiedFile {
  readonly owner: Owner;
  /** The absolute path of the original. */
  readonly path: string;
  /** Its path within `group_vars` or `host_vars`, such as `web.yml` or `web/vault.yml`. */
  readonly name: string;
  /** True if the vars plugin of SOPS reads it. That plugin finds it by the ending of its name. */
  readonly isOfSopsPlugin: boolean;
  /** The text of the copy. */
  readonly text: string;
  readonly isEncrypted: boolean;
  /** The variables of the copy, each with its key in the original. */
  readonly variables: ReadonlyMap<string, Entry>;
  /** The variables that are left out. */
  readonly overridden: readonly string[];
}

export interface CopiedFiles {
  /** In the order in which Ansible reads those of one group or host. */
  readonly all: readonly CopiedFile[];
  /** The files that have overridden values. One that has no others is not copied. */
  readonly pruned: readonly CopiedFile[];
  of(kind: Owner['kind'], name: string): readonly CopiedFile[];
  /** The file of a group or host from which Ansible takes a variable. */
  find(kind: Owner['kind'], name: string, variable: string): CopiedFile | undefined;
}

/** Whether the typed inventory overrides this value of a group's file on every host of the group. */
export type IsOverridden = (group: string, entry: Entry) => boolean;

/** `folder` has the typed inventory. A file that cannot be read is an error. */
export async function readCopiedFiles(
  files: Files,
  session: AnsibleSession,
  folder: string,
  isOverridden: IsOverridden,
): Promise<Outcome<CopiedFiles>> {
  const all: CopiedFile[] = [];
  const pruned: CopiedFile[] = [];
  const diagnostics: Diagnostic[] = [];
  for (const original of listOriginals(files, folder, session.settings.varsExtensions)) {
    const read = files.read(original.path);
    // An image has no variables. If Ansible does read such a file, the verification fails.
    if (!read.ok && read.error.failure === 'not-text') continue;
    if (!read.ok || isGitCryptText(read.value.text)) {
      const span = fileStart(files.system, original.path);
      const message = `\`${span.source.name}\` cannot be read, and so cannot be copied`;
      const help = read.ok ? unlockHelp : 'make it readable, or remove it';
      diagnostics.push(diagnostic('eject/not-written', span, message, { help }));
      continue;
    }
    const source = read.value;
    const copy = isVaultText(source.text)
      ? await readEncrypted(session, source)
      : readPlain(source, original.owner, isOverridden);
    const file = { ...original, ...copy };
    if (copy.overridden.length > 0) pruned.push(file);
    if (copy.overridden.length === 0 || copy.variables.size > 0) all.push(file);
  }
  return { value: indexCopies(all, pruned), diagnostics };
}

export const noCopies: CopiedFiles = indexCopies([], []);

function indexCopies(all: readonly CopiedFile[], pruned: readonly CopiedFile[]): CopiedFiles {
  const byOwner = groupedBy(all, ({ owner }) => `${owner.kind} ${owner.name}`);
  const of: CopiedFiles['of'] = (kind, name) => byOwner.get(`${kind} ${name}`) ?? [];
  const find: CopiedFiles['find'] = (kind, name, variable) =>
    all.length === 0
      ? undefined
      : of(kind, name).findLast(({ variables }) => variables.has(variable));
  return { all, pruned, of, find };
}

/** Also the files of groups and hosts that the inventory lacks, since a play may add those. */
function listOriginals(
  files: Files,
  parent: string,
  extensions: readonly string[],
): readonly Omit<CopiedFile, keyof Content>[] {
  const sops = readSopsPlugin(files.config(), listVarsPlugins(files.config()));
  // The plain files are listed even if only the plugin of SOPS is enabled, so that no copy is missing.
  const plugin = sops?.rank === 'alone' ? ({ ...sops, rank: 'above' } as const) : sops;
  return openVarsFolders(files.system, [parent], extensions, plugin).flatMap((folder) => {
    const kind = folder.kind === 'group_vars' ? 'group' : 'host';
    const owners = new Set(folder.entries.map((entry) => folder.findOwner(entry)));
    return [...owners].flatMap((name) =>
      folder.findFiles(name).map((path) => ({
        owner: { kind, name } as const,
        path,
        name: relative(folder.path, path),
        isOfSopsPlugin: sops?.extensions.some((ending) => path.endsWith(ending)) === true,
      })),
    );
  });
}

type Content = Pick<CopiedFile, 'text' | 'isEncrypted' | 'variables' | 'overridden'>;

/** Empty if the text cannot be parsed. If a host needs the file, Ansible then says why. */
function readVariables(source: Source): ReadonlyMap<string, Entry> {
  const root = parseAnsibleYaml(source);
  return new Map(entriesOf(root.ok ? root.value : undefined).map((entry) => [entry.key, entry]));
}

async function readEncrypted(session: AnsibleSession, source: Source): Promise<Content> {
  const text = (await session.decrypt([source.text])).result?.[0] ?? '';
  // Only the names leave this function: each entry gets no value, and a place that shows no text.
  const span = { source: { ...source, text: '' }, start: 0, end: 0 };
  const variables = [...readVariables({ ...source, text }).keys()].map(
    (key) => [key, { key, value: { kind: 'null', ...span }, ...span }] as const,
  );
  return { text: source.text, isEncrypted: true, variables: new Map(variables), overridden: [] };
}

function isSopsFile(source: Source): boolean {
  const root = parseAnsibleYaml(source);
  const values = root.ok ? readSopsValues(root.value) : undefined;
  return values?.kind === 'map' && values.isFromSops === true;
}

function readPlain(source: Source, owner: Owner, isOverridden: IsOverridden): Content {
  const variables = readVariables(source);
  if (variables.has(sopsKey) && isSopsFile(source))
    return { text: source.text, isEncrypted: true, variables, overridden: [] };
  const overridden = [...variables.values()]
    .filter((entry) => owner.kind === 'group' && isOverridden(owner.name, entry))
    .map(({ key }) => key);
  const text = overridden.length === 0 ? undefined : withoutVariables(source, new Set(overridden));
  // If they cannot be cut out, the file stays whole, and the placement lets the right values win.
  if (text === undefined)
    return { text: source.text, isEncrypted: false, variables, overridden: [] };
  const kept = new Map(variables);
  for (const name of overridden) kept.delete(name);
  return { text, isEncrypted: false, variables: kept, overridden };
}
