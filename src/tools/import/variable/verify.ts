/** Lets Ansible read the project as it is and as it would be, for each folder of playbooks. No message shows a value. */
import { join } from 'node:path';
import { implicitHost } from '../../../ansible/ask/ansible-document.js';
import { failureDiagnostics } from '../../../ansible/ask/failure-diagnostics.js';
import {
  temporaryFileFault,
  withAnsible,
  type AnsibleSession,
} from '../../../ansible/ask/session.js';
import { emitForProof } from '../../../ansible/output/list.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import type { Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { ResolvedInventory, ResolvedHost } from '../../../inventory/resolve/resolved-host.js';
import { listChanged } from '../compare.js';
import { readForPlays, type PlayReading } from '../read-for-plays.js';
import { writeJsonScript } from '../serve-json.js';
import type { Scene } from './scene.js';

interface Comparison {
  readonly after: ResolvedInventory;
  /** Maps the real path of each changed file to its new text. */
  readonly texts: ReadonlyMap<string, string>;
  /** The names of the variables that move. */
  readonly moved: ReadonlySet<string>;
  /** The groups in which a host that the inventory does not list must keep its values; `all` stands for `localhost`. */
  readonly openGroups: readonly string[];
}

export interface Change {
  readonly variable: string;
  /** A host, or else a group in which a host that the inventory does not list gets another value. */
  readonly name: string;
  readonly isListed: boolean;
}

type Changes = Result<readonly Change[], readonly Diagnostic[]>;

/** Of the hosts that have the same layers, only one is compared. Encrypted files count as empty, so Ansible needs no password. */
export async function listChanges(scene: Scene, comparison: Comparison): Promise<Changes> {
  const { system } = scene.open.files;
  const result = await withAnsible(
    system,
    (session) => compareWith(scene, session, comparison),
    // The project may enable only our plugin. Its other settings count.
    () => ({ ...system.env, ANSIBLE_INVENTORY_ENABLED: 'script,yaml' }),
  );
  return result.ok ? result.value : fail([result.error]);
}

async function compareWith(
  scene: Scene,
  session: AnsibleSession,
  comparison: Comparison,
): Promise<Changes> {
  const {
    open,
    resolved,
    files,
    around: { playFolders },
  } = scene;
  const { system } = open.files;
  const { after, texts, moved, openGroups } = comparison;
  const target = resolved.inventory.path;
  const locate = (name: string): string => join(session.folder, name);
  const copies = Object.fromEntries([...texts.keys()].map((path, n) => [path, locate(`${n}.yml`)]));
  const hidden = files.flatMap((file) => (file.isEncrypted ? system.realPath(file.path) : []));
  const samples = chooseSamples(scene, moved);
  const emit = (side: ResolvedInventory): string =>
    emitForProof({ ...side, hosts: side.hosts.filter(({ host }) => samples.has(host.name)) });
  const [failure] = [
    system.createFile(locate('empty.yml'), 'all: {}\n', 0o600),
    ...[...texts.values()].map((text, n) => system.createFile(locate(`${n}.yml`), text, 0o600)),
  ].filter(Boolean);
  const fault =
    (failure && temporaryFileFault(failure)) ??
    writeJsonScript(system, locate('before'), emit(resolved)) ??
    writeJsonScript(system, locate('after'), emit(after));
  if (fault !== undefined) return fail([fault]);
  const named = { sources: [target], playbookDir: playFolders[0] };
  const start = await session.readSources(
    [`--inventory=${locate('empty.yml')}`, `--playbook-dir=${playFolders[0]}`],
    { is_inline_only: true, is_password_optional: true },
  );
  if (start.result === undefined)
    return fail(failureDiagnostics(system, session, named, start.log));
  for (const folder of playFolders) {
    const read = (side: string): ReturnType<typeof readForPlays> =>
      readForPlays(system, session, [target], {
        marks: {},
        hidden,
        copies: side === 'after' ? copies : {},
        result: { copy: locate(side), target },
        playbook_dir: folder,
      });
    const old = await read('before');
    if (!old.ok) return old;
    const current = await read('after');
    if (!current.ok) return current;
    const changes = compare(old.value, current.value, samples, openGroups);
    if (changes.length > 0) return ok(changes);
  }
  return ok([]);
}

function compare(
  old: PlayReading,
  current: PlayReading,
  hosts: ReadonlySet<string>,
  groups: readonly string[],
): readonly Change[] {
  const listOf = (part: 'hostvars' | 'added', name: string, key = name): readonly Change[] =>
    listChanged(old[part].get(key), current[part].get(key))
      // It is sorted by `order`, and so may change with it.
      .filter((variable) => variable !== 'inventory_tags')
      .map((variable) => ({ variable, name, isListed: part === 'hostvars' }));
  return [
    ...[...hosts].flatMap((host) => listOf('hostvars', host)),
    ...groups.flatMap((group) => listOf('added', group, group === 'all' ? implicitHost : group)),
  ];
}

/** One host for each combination of groups and of the names that a host sets itself, and each host that sets a moved variable. */
function chooseSamples(
  { resolved, places }: Scene,
  moved: ReadonlySet<string>,
): ReadonlySet<string> {
  const ofHosts = groupedBy(
    places.filter(({ holder }) => holder.kind === 'host'),
    ({ holder }) => holder.name,
  );
  const describeLayers = (one: ResolvedHost): string => {
    const own = (ofHosts.get(one.host.name) ?? []).flatMap(({ vars }) =>
      vars.entries.map(({ key }) => key),
    );
    if (one.composed.length > 0 || own.some((name) => moved.has(name))) return one.host.name;
    const groups = [
      ...one.tags.map(({ name }) => name),
      ...one.constructedGroups().map(({ group }) => group),
    ];
    return `${groups.join()} ${own.join()}`;
  };
  return new Set(
    Array.from(groupedBy(resolved.hosts, describeLayers).values(), ([{ host }]) => host.name),
  );
}
