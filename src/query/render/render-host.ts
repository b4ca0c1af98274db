/**
 * The files of one host, for `render` and the preview in the editor.
 * Loads late: only these need it.
 */
import { resolve } from 'node:path';
import { openCatalog, listUnreadVaults } from '../../analysis/catalog/catalog.js';
import { listHostFiles, listUnknownOf } from '../../analysis/catalog/files-of-hosts.js';
import { chooseByPath } from '../../analysis/host-files/choose-by-path.js';
import { nameOf } from '../../analysis/host-files/contents.js';
import { liesBeside, type FileWrite } from '../../analysis/host-files/model.js';
import type { Plays } from '../../analysis/traces/open-plays.js';
import type { Gap } from '../../analysis/playbooks/project-files.js';
import { withVault } from '../../analysis/templates/open-vault.js';
import type { Decrypt } from '../../analysis/templates/read-secret.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { isSecretFile } from '../../base/secrecy/secret-files.js';
import { displayName, type Viewpoint } from '../../base/source/display-name.js';
import { formatLocation } from '../../base/source/position.js';
import type { Keyring } from '../../formats/vault/keyring.js';
import { countCauses, toParts, type Part } from './show-content.js';
import { findVarsParent } from '../../ansible/files/path-kind.js';

export interface RenderRequest {
  readonly host: string;
  /** A destination, or the path of a template or of a copied file. The end of either is enough. */
  readonly file?: string | undefined;
  readonly reveals: boolean;
  readonly openKeyring: () => Keyring;
}

/** One way in which a destination is written. All paths are as messages show them. */
export interface ShownFile {
  readonly path: string;
  readonly status: 'whole' | 'holes' | 'not rendered' | 'fails';
  readonly source: string | undefined;
  /** The place of the task or config. */
  readonly task: string;
  readonly playbooks: readonly string[];
  readonly conditions: readonly string[];
  readonly attributes: Readonly<Record<string, string>>;
  readonly notifies: readonly string[];
  readonly parts: readonly Part[];
  /** Sentences about why a play may write something else. Absent if there are none. */
  readonly notes?: readonly string[];
  /** Why it fails, or is not rendered. */
  readonly reason: string | undefined;
  /** Set if a later task replaces it, unless the destination is a folder. */
  readonly replaced?: true;
}

export interface RenderedHost {
  readonly host: string;
  readonly files: readonly ShownFile[];
  /** The variables files that were not read. */
  readonly unread: readonly string[];
  /** The roles and other files that could not be read. */
  readonly unknown: readonly Gap[];
}

export async function renderHost(plays: Plays, request: RenderRequest): Promise<RenderedHost> {
  const { host, file, reveals, openKeyring } = request;
  const { system } = plays.project.files;

  const own = file === undefined ? '' : system.realPath(resolve(system.cwd, file));
  const isExact = (path: string, source: string | undefined): boolean =>
    path === file || (source !== undefined && system.realPath(source) === own);
  const isWanted = (path: string, source: string | undefined): boolean =>
    file === undefined ||
    isExact(path, source) ||
    [path, source].some((one) => one?.endsWith(`/${file}`));
  const tasks = file === undefined ? undefined : chooseByPath([file, own]);
  const list = (decrypt?: Decrypt): ReturnType<typeof listHostFiles> =>
    listHostFiles(plays, { host, isWanted, tasks, reveals, decrypt });
  const files = await plays.withDecrypted(openKeyring, () =>
    reveals ? withVault(openKeyring, list) : list(),
  );
  const exact = files.filter(({ writes }) =>
    writes.some(({ path, source }) => isExact(path, source)),
  );
  const shown = new Map<string, ShownFile & { readonly playbooks: string[] }>();
  for (const { playbook, writes } of exact.length > 0 ? exact : files)
    for (const one of writes.map((write) => describe(system, write, reveals))) {
      const { playbooks } = memo(shown, JSON.stringify(one), () => ({ ...one, playbooks: [] }));
      const name = playbook && displayName(system, playbook);
      if (name !== '' && !playbooks.includes(name)) playbooks.push(name);
    }
  const catalog = openCatalog(plays, {});
  const unknown = listUnknownOf(catalog, host, tasks);
  const broken = unknown.flatMap(({ kind, span: { source } }) =>
    kind === 'invalid' && findVarsParent(plays.project, source.path) !== undefined
      ? source.path
      : [],
  );
  return {
    host,
    unknown,
    files: [...shown.values()].sort((left, right) => byCodePoint(left.path, right.path)),
    unread: [...listUnreadVaults(catalog, host), ...broken].map((path) =>
      displayName(system, path),
    ),
  };
}

const sensitive: Part = { kind: 'hole', written: 'sensitive', cause: 'secret' };
const secret: Part = { ...sensitive, written: 'secret' };
const unlogged: Part = { ...sensitive, written: 'no_log' };

/** The hole that stands for all the content of a file, if none of it may be shown. */
function findCover({ path, isSensitive, isUnlogged }: FileWrite): Part | undefined {
  if (isSensitive === true) return sensitive;
  if (isSecretFile(path)) return secret;
  return isUnlogged === true ? unlogged : undefined;
}

function describe(
  from: Viewpoint,
  write: FileWrite,
  reveals: boolean,
): Omit<ShownFile, 'playbooks'> {
  const { path, source, content, conditions, attributes, notifies, span } = write;
  const shown = 'segments' in content ? toParts(content.segments, reveals) : [];
  const hidden = findCover(write);
  const parts = hidden && !reveals ? [hidden] : shown;
  const common = {
    path,
    source: source && displayName(from, source),
    task: formatLocation(span),
    conditions: conditions.map(({ written }) => written),
    attributes: Object.fromEntries(Array.from(attributes, ([key, value]) => [key, nameOf(value)])),
    notifies,
    parts,
    ...(liesBeside(write) && { replaced: true as const }),
  };
  if (!('segments' in content))
    return {
      ...common,
      status: 'fails',
      reason: `${formatLocation(content.span ?? span)}: ${content.message}`,
    };
  if (content.kind === 'not rendered')
    return { ...common, status: content.kind, reason: nameOf(content.segments, String) };
  return {
    ...common,
    status: countCauses(parts).size === 0 ? 'whole' : 'holes',
    reason: undefined,
    ...(content.notes?.length && { notes: content.notes }),
  };
}
