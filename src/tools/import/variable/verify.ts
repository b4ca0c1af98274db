/** Lets Ansible read the project as it is and as it would be, for each folder of playbooks. No message shows a value. */
import { join } from 'node:path';
import {
  implicitHost,
  noVariables,
  parseAnsibleDocument,
  parsePlayFacts,
  type Variables,
} from '../../../ansible/ask/ansible-document.js';
import { failureDiagnostics } from '../../../ansible/ask/failure-diagnostics.js';
import { hasUnreadSource } from '../../../ansible/ask/log-diagnostics.js';
import {
  temporaryFileFault,
  withAnsible,
  type AnsibleSession,
} from '../../../ansible/ask/session.js';
import { emitForProof } from '../../../ansible/output/list.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { fail, ok, type Result } from '../../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import type { System } from '../../../base/platform/system.js';
import { nowhere } from '../../../base/source/source.js';
import { someNames } from '../../../base/text/some-names.js';
import { isSameInOrder } from '../../../inventory/resolve/key-order.js';
import type { ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { writeJsonScript } from '../serve-json.js';

interface Comparison {
  readonly before: ResolvedInventory;
  readonly after: ResolvedInventory;
  /** Maps the real path of each changed variables file to its new text. */
  readonly texts: ReadonlyMap<string, string>;
  /** The real paths of the encrypted files. They count as empty, so Ansible needs no password. */
  readonly hidden: readonly string[];
  readonly playFolders: readonly [string, ...string[]];
  /** The groups in which a host that the inventory does not list must keep its values; `all` stands for `localhost`. */
  readonly openGroups: readonly string[];
  /** Whether a marker that had nothing to act on is meant to change this value. */
  readonly mayChange: (host: string, variable: string) => boolean;
}

type Reading = Record<'listed' | 'unlisted', ReadonlyMap<string, Variables>>;

/** Returns no error if every host keeps all its values. */
export async function verifyMove(
  system: System,
  comparison: Comparison,
): Promise<readonly Diagnostic[]> {
  const result = await withAnsible(
    system,
    (session) => verifyWith(system, session, comparison),
    // The project may enable only our plugin. Its other settings count.
    () => ({ ...system.env, ANSIBLE_INVENTORY_ENABLED: 'script,yaml' }),
  );
  return result.ok ? result.value : [result.error];
}

async function verifyWith(
  system: System,
  session: AnsibleSession,
  comparison: Comparison,
): Promise<readonly Diagnostic[]> {
  const { before, after, texts, hidden, playFolders } = comparison;
  const target = before.inventory.path;
  const locate = (name: string): string => join(session.folder, name);
  const copies = Object.fromEntries([...texts.keys()].map((path, n) => [path, locate(`${n}.yml`)]));
  const [failure] = [
    system.createFile(locate('empty.yml'), 'all: {}\n', 0o600),
    ...[...texts.values()].map((text, n) => system.createFile(locate(`${n}.yml`), text, 0o600)),
  ].filter(Boolean);
  const fault =
    (failure && temporaryFileFault(failure)) ??
    writeJsonScript(system, locate('before'), emitForProof(before)) ??
    writeJsonScript(system, locate('after'), emitForProof(after));
  if (fault !== undefined) return [fault];
  const named = { sources: [target], playbookDir: playFolders[0] };
  const start = await session.readSources(
    [`--inventory=${locate('empty.yml')}`, `--playbook-dir=${playFolders[0]}`],
    { is_inline_only: true, is_password_optional: true },
  );
  if (start.result === undefined) return failureDiagnostics(system, session, named, start.log);
  const read = async (side: string, folder: string): Promise<Result<Reading, Diagnostic[]>> => {
    const { result, log } = await session.readMarked({
      marks: {},
      hidden,
      copies: side === 'after' ? copies : {},
      result: { copy: locate(side), target },
      playbook_dir: folder,
    });
    const document = hasUnreadSource(system, log) ? undefined : parseAnsibleDocument(result);
    const plays = document && parsePlayFacts((await session.readPlays()).result);
    return document && plays
      ? ok({ listed: document.hostvars, unlisted: plays.added })
      : fail(failureDiagnostics(system, session, named, log));
  };
  for (const folder of playFolders) {
    const old = await read('before', folder);
    if (!old.ok) return old.error;
    const moved = await read('after', folder);
    const errors = moved.ok ? compare(old.value, moved.value, comparison) : moved.error;
    if (errors.length > 0) return errors;
  }
  return [];
}

function compare(
  before: Reading,
  after: Reading,
  { openGroups, mayChange }: Comparison,
): Diagnostic[] {
  const listed = [...new Set([...before.listed.keys(), ...after.listed.keys()])].flatMap((host) =>
    listChanged(before.listed.get(host), after.listed.get(host))
      .filter((variable) => !mayChange(host, variable))
      .map((variable) => ({ variable, name: host })),
  );
  const unlisted = openGroups.flatMap((group) => {
    const key = group === 'all' ? implicitHost : group;
    const changed = listChanged(before.unlisted.get(key), after.unlisted.get(key));
    return changed.map((variable) => ({ variable, name: group }));
  });
  const changes = listed.length > 0 ? listed : unlisted;
  return [...groupedBy(changes, ({ variable }) => variable)].map(([variable, ofVariable]) => {
    const names = someNames(ofVariable.map(({ name }) => name));
    const hosts = listed.length > 0 ? names : `a host of ${names} that the inventory does not list`;
    const message = `the move would change \`${variable}\` on ${hosts}`;
    const help = 'move this variable by hand, and let `diff` show what changes';
    return diagnostic('import/cannot-move', nowhere, message, { help });
  });
}

/** `inventory_tags` is sorted by `order`, and so may change with it. */
function listChanged(before: Variables = noVariables, after: Variables = noVariables): string[] {
  return [...new Set([...before.keys(), ...after.keys()])].filter(
    (name) => name !== 'inventory_tags' && !isSameInOrder(before.get(name), after.get(name)),
  );
}
