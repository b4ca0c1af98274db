/**
 * The part of the proof for variables files that stay in place, which the rest of the import takes for empty.
 * For each folder of playbooks, Ansible reads them with the sources, and then with the result. Both times, each of
 * their values is replaced by a mark of its file, so the same file must win even if a rival has the same value today.
 * No message shows a value.
 */
import { dirname } from 'node:path';
import {
  noVariables,
  parseAnsibleDocument,
  type AnsibleDocument,
  type PlayFacts,
  type Variables,
} from '../../ansible/ask/ansible-document.js';
import type { NamedSources } from '../../ansible/ask/failure-diagnostics.js';
import { mapAllLeaves } from '../../ansible/ask/leaves.js';
import { fileStart } from '../../ansible/ask/log-diagnostics.js';
import type { MarkedRequest } from '../../ansible/ask/session.js';
import { openVarsFolders } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { ok, type Result } from '../../base/data/result.js';
import {
  diagnostic,
  hasErrors,
  withoutRepeats,
  type Diagnostic,
} from '../../base/diagnostics/diagnostic.js';
import { agreeing, someNames } from '../../base/text/some-names.js';
import type { Node } from '../../formats/yaml/node.js';
import { findDifferences } from './compare.js';
import { decryptBoth } from './decrypt-both.js';
import { joinedHelp } from './folder-caveats.js';
import { listLocked } from './kept/kept-files.js';
import { listRedundantNames, listSampleHosts } from './kept/redundant-names.js';
import { listFilesBeside } from './old-files.js';
import { compareAddedHosts, compareKeyOrder } from './play-proof.js';
import { locateCopy, type Proof } from './proof.js';
import { readForPlays, type PlayReading } from './read-for-plays.js';
import type { Sources } from './read-sources.js';

/** What precedes the path of a file in its mark. */
const markPrefix = 'inventory-script keeps ';

/** Call it after the rest of the proof has passed. `target` is the absolute path of the new inventory. */
export async function proveKept(
  proof: Proof,
  request: NamedSources,
  target: string,
): Promise<readonly Diagnostic[]> {
  const { kept, keptFiles, playbookFolder } = proof.sources;
  if (keptFiles === undefined)
    return kept.length === 0 ? [] : await proveInFolder(proof, request, target, playbookFolder);
  let findings: readonly Diagnostic[] = [];
  for (const { path } of keptFiles.folders) {
    findings = withoutRepeats([
      ...findings,
      ...(await proveInFolder(proof, request, target, path)),
    ]);
    if (hasErrors(findings)) break;
  }
  return findings;
}

async function proveInFolder(
  proof: Proof,
  request: NamedSources,
  target: string,
  playbookFolder: string,
): Promise<readonly Diagnostic[]> {
  const { system, sources } = proof;
  const marks = Object.fromEntries(
    sources.kept.map((path) => [system.realPath(path), markPrefix + path]),
  );
  const locked = listLocked(sources.keptFiles).map((path) => system.realPath(path));

  const dropped = sources.keptFiles ? listRedundantNames(sources.inventory, sources.keptFiles) : [];
  const samples =
    sources.keptFiles && listSampleHosts(sources.inventory, sources.keptFiles, dropped);
  const reading = {
    marks,
    dropped,
    only_hosts: samples,
    hidden: locked,
    playbook_dir: playbookFolder,
  };
  const before = await readMarked(proof, request, reading);
  if (!before.ok) return before.error;
  const keepsAll = sources.keptFiles !== undefined;
  const lostOnJoining = keepsAll ? [] : await findLostOnJoining(proof, before.value);
  const imported = keepsAll ? [] : [...listFilesBeside(proof, [dirname(target), playbookFolder])];
  const after = await readMarked(proof, request, {
    ...reading,
    hidden: [...locked, ...imported.filter((path) => !(path in marks))],
    result: { copy: locateCopy(proof), target },
  });
  if (!after.ok) return after.error;
  const errors = compareWinners(proof, before.value, after.value);
  return errors.length > 0
    ? errors
    : [...lostOnJoining, ...compareInPlays(proof, before.value, after.value)];
}

async function readMarked(
  proof: Proof,
  request: NamedSources,
  marked: MarkedRequest,
): Promise<Result<PlayReading, readonly Diagnostic[]>> {
  const { system, session, sources } = proof;
  const reading = await readForPlays(system, session, request.sources, marked);
  if (!reading.ok || sources.encrypted.length === 0) return reading;
  // The strings of an encrypted source are vault values in the result.
  const [hostvars, added] = await decryptBoth(proof, reading.value.hostvars, reading.value.added);
  const asText = (leaf: Node): Node => (leaf.kind === 'vault' ? { ...leaf, kind: 'string' } : leaf);
  return ok({
    ...reading.value,
    hostvars: mapAllLeaves(hostvars, asText),
    added: mapAllLeaves(added, asText),
  });
}

/** The path of a kept file from which the value, or a part of it, comes. */
function findKeptFile(value: Node | undefined): string | undefined {
  if (value?.kind === 'map')
    return value.entries.map((entry) => findKeptFile(entry.value)).find(Boolean);
  return (value?.kind === 'string' || value?.kind === 'unsafe') &&
    value.value.startsWith(markPrefix)
    ? value.value.slice(markPrefix.length)
    : undefined;
}

function compareWinners(
  { system, sources }: Proof,
  before: AnsibleDocument,
  after: AnsibleDocument,
): readonly Diagnostic[] {
  const groups = new Map([...sources.inventory.groups, ...before.groups]);
  const expected = { ...sources.inventory, groups, final: before.hostvars };
  const changes = findDifferences(expected, after).map(({ owner, variable = '' }) => ({
    host: owner.name,
    variable,
    loser: findKeptFile(before.hostvars.get(owner.name)?.get(variable)),
    winner: findKeptFile(after.hostvars.get(owner.name)?.get(variable)),
  }));
  const causes = groupedBy(changes, ({ variable, loser, winner }) =>
    [variable, loser, winner].join('\n'),
  );
  return [...causes.values()].map((cause) => {
    const [{ variable, loser, winner }] = cause;
    const path = loser ?? winner;
    const hosts = someNames(cause.map(({ host }) => host));
    if (path === undefined) return reportUnmarked(sources, variable, hosts);
    const span = fileStart(system, path);
    const otherWay =
      sources.keptFiles === undefined ? 'omit `--keep-encrypted`' : 'pass `--all-variables`';
    return diagnostic(
      'import/mismatch',
      span,
      `\`${span.source.name}\` cannot be kept, because another definition of \`${variable}\` would win on ${hosts}`,
      {
        help: `remove the definition that loses today, or ${otherWay}; the inventory wins over \`group_vars\`, and loses to \`host_vars\``,
      },
    );
  });
}

/** Reports a difference in which no kept file wins on either side. */
function reportUnmarked({ span, keptFiles }: Sources, variable: string, hosts: string): Diagnostic {
  const subject = variable === '' ? 'groups' : `\`${variable}\``;
  return keptFiles === undefined
    ? diagnostic(
        'import/mismatch',
        span,
        `a plugin computes ${subject} from an encrypted file, which therefore cannot be kept`,
        { help: 'omit `--keep-encrypted`' },
      )
    : diagnostic(
        'import/mismatch',
        span,
        `${subject} would change on ${hosts} once vars plugins run`,
      );
}

/** Compares the order of keys, and the values of unlisted hosts, for the variables of the kept files. */
function compareInPlays(
  { sources }: Proof,
  before: PlayReading,
  after: PlayReading,
): readonly Diagnostic[] {
  const names = new Set(
    [before.hostvars, before.added, after.added].flatMap((owners) =>
      [...owners.values()].flatMap(listKeptNames),
    ),
  );
  const narrow = (owners: ReadonlyMap<string, Variables>): ReadonlyMap<string, Variables> =>
    new Map(
      [...owners].map(([owner, vars]) => [
        owner,
        new Map([...vars].filter(([name]) => names.has(name))),
      ]),
    );
  const inventory = { ...sources.inventory, final: narrow(before.hostvars) };
  return [
    ...compareAddedHosts(
      sources,
      { ...before, added: narrow(before.added) },
      { ...after, added: narrow(after.added) },
    ),
    ...compareKeyOrder({ ...sources, inventory }, after),
  ];
}

function listKeptNames(vars: Variables = noVariables): readonly string[] {
  return [...vars].flatMap(([name, value]) => (findKeptFile(value) === undefined ? [] : name));
}

/** Warns about the kept values of groups that only a play fills, if an imported group sets them too. */
async function findLostOnJoining(
  { system, session, sources }: Proof,
  { members }: PlayFacts,
): Promise<readonly Diagnostic[]> {
  const empty = openVarsFolders(system, sources.varsParents, session.settings.varsExtensions)
    .filter(({ kind }) => kind === 'group_vars')
    .flatMap((folder) => folder.entries.map((entry) => folder.findOwner(entry)))
    .filter((group) => (members.get(group) ?? []).length === 0);
  const imported = new Set(
    [...sources.inventory.groupVars.values()].flatMap((vars) => [...vars.keys()]),
  );
  const { result } = await session.addGroups([...new Set(empty)]);
  return [...(parseAnsibleDocument(result)?.groupVars ?? [])].flatMap(([group, vars]) => {
    const names = listKeptNames(vars).filter((name) => imported.has(name));
    const path = findKeptFile(vars.get(names[0] ?? ''));
    if (path === undefined) return [];
    const message = `if a play puts a listed host into \`${group}\`, the group's ${agreeing(names, 'value', 'values')} of ${someNames(names)} will not override the inventory`;
    return diagnostic('import/play-differs', fileStart(system, path), message, {
      help: joinedHelp,
    });
  });
}
