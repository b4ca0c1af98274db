/**
 * Prepares the sources for `import --keep-files`. They have only their inline values so far. This step reads the
 * variables files that stay, omits the inline group values that always lose to those, and stops at any that
 * sometimes loses.
 */
import { parseReading } from '../../../ansible/ask/ansible-document.js';
import { failureDiagnostics } from '../../../ansible/ask/failure-diagnostics.js';
import type { AnsibleSession } from '../../../ansible/ask/session.js';
import { rankGroups } from '../../../inventory/vars-files/group-ranks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../../base/diagnostics/diagnostic.js';
import type { System } from '../../../base/platform/system.js';
import { isGitCryptText, isVaultText } from '../../../base/secrecy/vault-text.js';
import { relativePath } from '../../../base/source/relative-path.js';
import { startOf } from '../../../base/source/source.js';
import { someNames } from '../../../base/text/some-names.js';
import { listPrioritizedGroups } from '../group-tree.js';
import type { Playbooks } from '../play-folders.js';
import type { Sources, SourcesRequest } from '../read-sources.js';
import {
  askForPassword,
  locateValue,
  nameRival,
  nameValue,
  reportConflict,
} from './inline-messages.js';
import { createJudge, type Fate, type Rival } from './inline-values.js';
import { isLocked, readKeptFiles, type KeptFiles } from './kept-files.js';

/** A fate in the plays of one folder, which is an absolute path. */
type FateInFolder = Fate & { readonly folder: string };

/** An inline value that a file overrides somewhere, with its fates on all hosts. */
interface Contested {
  readonly loss: FateInFolder;
  readonly rival: Rival;
  readonly fates: readonly FateInFolder[];
}

/**
 * Returns the sources with their kept files, and without the inline values that always lose. After an error, it returns
 * only diagnostics.
 */
export async function keepFiles(
  session: AnsibleSession,
  request: SourcesRequest,
  sources: Sources,
  { analysis, folders }: Playbooks,
): Promise<Outcome<Sources | undefined>> {
  const { system } = analysis.files;
  const playbookFolders = [sources.playbookFolder, ...folders.map(({ path }) => path)];
  const kept = await readKeptFiles(analysis.files, session, sources, playbookFolders);
  const fates = listFates(sources, kept);
  const contested = findContested(fates);
  const refusals = refusePassword(request, kept) ?? [
    ...refuseLocked(fates),
    ...contested.flatMap((value) => refuseConflict(system, sources, value) ?? []),
  ];
  if (refusals.length > 0) return { value: undefined, diagnostics: refusals };
  const withKept = { ...sources, kept: [...kept.byPath.keys()], keptFiles: kept };
  if (contested.length === 0) return { value: withKept, diagnostics: [] };
  const { result, log } = await session.omitValues(
    contested.map(({ loss }) => [loss.group, loss.variable]),
  );
  const inventory = parseReading(result);
  if (inventory === undefined)
    return { value: undefined, diagnostics: failureDiagnostics(system, session, request, log) };
  const notices = contested.map((value) => reportOmitted(sources, value));
  const omissions = notices.map(
    ({ span, message }) => ({ kind: 'value', count: 1, span, text: message }) as const,
  );
  return {
    value: { ...withKept, inventory, omissions: [...sources.omissions, ...omissions] },
    diagnostics: notices,
  };
}

function listFates({ inventory }: Sources, kept: KeptFiles): readonly FateInFolder[] {
  const judge = createJudge(inventory, kept);
  const groupsOf = rankGroups(listPrioritizedGroups(inventory));
  return kept.folders.flatMap(({ path, varsFolders }) =>
    [...varsFolders.planHosts(inventory.hosts, groupsOf)].flatMap(([host, plan]) =>
      judge(host, plan).map((fate) => ({ ...fate, folder: path })),
    ),
  );
}

function findContested(allFates: readonly FateInFolder[]): readonly Contested[] {
  const byValue = groupedBy(allFates, ({ group, variable }) => `${group}\n${variable}`);
  return [...byValue.values()].flatMap((fates) => {
    const loss = fates.find(({ rival }) => rival?.entry !== undefined);
    return loss?.rival === undefined ? [] : { loss, rival: loss.rival, fates };
  });
}

/** The error for a password that opens no vault. That is a mistake even if the import needs no password. */
function refusePassword(
  { vault }: SourcesRequest,
  { byPath }: KeptFiles,
): readonly Diagnostic[] | undefined {
  const vaults = [...byPath.values()].filter(({ isEncrypted }) => isEncrypted);
  const source = vaults
    .map(({ vars }) => vars.source)
    .find(({ text }) => isVaultText(text) && !isGitCryptText(text));
  if (vault.length === 0 || source === undefined || !vaults.every(isLocked)) return undefined;
  const message = `\`${source.name}\` is encrypted, but the vault password is wrong`;
  return [diagnostic('import/encrypted-file', startOf({ ...source, text: '' }), message)];
}

/** One error for each locked file that may override a value which would otherwise win. */
function refuseLocked(fates: readonly Fate[]): readonly Diagnostic[] {
  const doubtful = fates.filter(({ wins, rival }) => wins && rival && isLocked(rival.file));
  return [...groupedBy(doubtful, ({ rival }) => rival?.file).values()].flatMap(([fate]) =>
    fate.rival === undefined ? [] : askForPassword(fate, fate.rival),
  );
}

/** The error for an inline value that loses in one place and wins in another. Undefined if it wins nowhere. */
function refuseConflict(
  system: System,
  sources: Sources,
  { loss, rival, fates }: Contested,
): Diagnostic | undefined {
  const wins = fates.filter((fate) => fate.wins);
  const [firstWin] = wins;
  if (firstWin === undefined) return undefined;
  const hostsOf = (chosen: readonly FateInFolder[]): readonly string[] =>
    chosen.filter(({ folder }) => folder === loss.folder).map(({ host }) => host);
  const losers = hostsOf(fates.filter((fate) => fate.rival?.file === rival.file));
  const winners = hostsOf(wins);
  const start = `loses to ${nameRival(rival)} on ${someNames(losers)}`;
  if (loss.wins) return reportConflict(sources, loss, rival, `${start} with some of its keys`);
  const folder = relativePath(system.cwd, firstWin.folder) || '.';
  const where =
    winners.length > 0
      ? `on ${someNames(winners)}`
      : `for commands and plays in \`${folder}\`, where Ansible does not load that file`;
  return reportConflict(sources, loss, rival, `${start}, but wins ${where}`);
}

function reportOmitted(sources: Sources, { loss, rival }: Contested): Diagnostic {
  return diagnostic(
    'import/unused-value',
    locateValue(sources, loss),
    `${nameValue(loss)} is omitted, because no host gets it: ${nameRival(rival)} overrides it`,
  );
}
