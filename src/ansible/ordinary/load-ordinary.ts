/**
 * Opens an ordinary inventory for the commands: its hosts, groups and inline values as
 * Ansible has read them from the disk, and its variables files as they are now.
 * Loads late: only ordinary inventories need it.
 */
import { once } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { sopsKey } from '../../formats/yaml/read/sops-values.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { fileStart } from '../ask/log-diagnostics.js';
import type { Files } from '../files/files.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { viewAsPlay } from '../layers/play-view.js';
import { withPlaybookFolder } from '../vars-files/play-settings.js';
import type { AnsibleAnswer, OrdinaryRequest } from './ask-ansible.js';
import { compareVarsFiles, reportUnsaved, type VarsFileChanges } from './changed-files.js';
import { nameIdlePlugins } from './confine.js';
import { createCrossCheck } from './cross-check.js';
import { withDecryptedValues } from './decrypted-by-sops.js';
import { listFinalNames } from './final-values.js';
import { createInlineLister } from './host-layers.js';
import { askUnlessKept, type KeptAnswers } from './kept-answers.js';
import { createSelector } from './members.js';

/** Without a readable source, or after an error, the inventory is empty. */
export async function loadOrdinary(
  files: Files,
  request: OrdinaryRequest,
  kept: KeptAnswers = new Map(),
): Promise<Outcome<OpenInventory>> {
  const { value: answer, diagnostics } = await askUnlessKept(files.saved(), request, kept);
  const changes = compareVarsFiles(files, answer);
  const isAsRead = changes.before.length + changes.after.length === 0;
  const opened = openWritten(files, request, answer, changes);
  const written = request.runsSources && isAsRead ? withDecryptedValues(answer, opened) : opened;
  const findLast = isAsRead
    ? createCrossCheck(answer, request, written)
    : createCrossCheck(
        answer,
        request,
        { ...written, files: answer.files, varsFiles: new Map(answer.varsFiles) },
        written,
      );
  const loadWhole = once(
    async () => (await loadOrdinary(files, { ...request, hosts: undefined }, kept)).value,
  );
  const inventory: OpenInventory = {
    ...written,
    loadWhole: isWhole(answer) ? undefined : loadWhole,
    select(selection) {
      const { value, diagnostics: later } = written.select(selection);
      return { value: viewAsPlay(inventory, value).value, diagnostics: later };
    },
    listHostLayers: (host, own) => ({
      ...written.listHostLayers(host, own),
      last: findLast(host.host.name),
    }),
  };
  return { value: inventory, diagnostics };
}

/** Has only the layers whose place is known, and selects hosts without their values. */
function openWritten(
  files: Files,
  request: OrdinaryRequest,
  answer: AnsibleAnswer,
  changes: VarsFileChanges,
): OpenInventory {
  const { system } = files;
  const { reading, play, inventoryFiles, isSound, unreadSources } = answer;
  const start = fileStart(system, request.sources[0] ?? '');
  const listInline = createInlineLister(system, answer);
  return {
    format: 'ansible',
    files,
    path: start.source.path,
    sourceFiles: inventoryFiles,
    isSound,
    warnings: listWarnings(files, request, answer),
    unreadSources,
    unknownHosts: request.unknownHosts,
    varsFiles: new Map(changes.present),
    select: createSelector(answer, start, listNames(answer, changes)),
    listHosts: once(() => reading.hosts.map(([name]) => name)),
    listGroups: () => reading.groups,
    readSettings: (playbookDir) => withPlaybookFolder(system, play, playbookDir),
    listGroupLayers: (group) => listInline(group.name, group),
    findCarried: () => new Map(),
    listHostLayers: ({ host }) => ({ host: listInline(host.name) }),
  };
}

function isWhole({ reading }: AnsibleAnswer): boolean {
  return reading.hosts.every(([, finals]) => finals !== null);
}

function listNames(answer: AnsibleAnswer, { present, before, after }: VarsFileChanges): string[] {
  const { assignments } = answer.reading;
  const listKeys = (varsFiles: Iterable<VarsFile>): string[] =>
    [...varsFiles].flatMap(({ vars }) => vars.entries.map(({ key }) => key));
  const ofSops = [...present.values()].filter(({ vars }) => vars.isFromSops);
  // Ansible's own plugin takes the records of SOPS for a variable.
  const outdated = new Set([...listKeys(before), ...(ofSops.length > 0 ? [sopsKey] : [])]);
  const isEdited = before.length + after.length > 0;
  // Templates can read the inline variables of the hosts that Ansible was not asked about.
  const needsAll = !isWhole(answer);
  const inline = assignments
    .map(([, , , name]) => name)
    .filter((name) => needsAll || outdated.has(name));
  const names = [
    ...listFinalNames(answer.reading).filter((name) => !outdated.has(name)),
    ...inline,
    ...listKeys(isEdited ? present.values() : ofSops),
  ];
  return [...new Set(names)].sort(byCodePoint);
}

function listWarnings(
  files: Files,
  request: OrdinaryRequest,
  answer: AnsibleAnswer,
): readonly Diagnostic[] {
  const wasConfined = !request.runsSources && answer.play.coreVersion !== undefined;
  const idle = wasConfined ? nameIdlePlugins(files.system, files.config(), answer.play) : undefined;
  return [
    ...(idle?.inventory ?? []),
    ...(idle?.vars ?? []),
    ...answer.warnings,
    ...reportUnsaved(files, request, answer),
  ];
}
