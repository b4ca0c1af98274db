/**
 * Lets Ansible read an ordinary inventory, and reads the files that it has used. For a revision,
 * Ansible gets a private copy of the files.
 */
import { isAbsolute, join, resolve } from 'node:path';
import { memo } from '../../base/data/memo.js';
import { ok, type Result } from '../../base/data/result.js';
import type { System } from '../../base/platform/system.js';
import { settings as ansibleSettings } from '../../formats/ansible-config/settings.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import {
  temporaryFileFault,
  withAnsible,
  startSession,
  type LayersSession,
  type DriverAnswer,
  type DriverReading,
  type StandIn,
  type AnsibleSession,
} from '../ask/session.js';
import {
  fileStart,
  findComplaints,
  hasUnreadSource,
  logDiagnostics,
} from '../ask/log-diagnostics.js';
import { failureDiagnostics } from '../ask/failure-diagnostics.js';
import { findSharedSessions } from '../ask/shared-sessions.js';
import { skippedFiles } from '../ask/unused-files.js';
import { findSourceFiles } from '../ask/source-files.js';
import { defaultIgnoredNames, type IgnoredNames } from '../environments/source-folders.js';
import {
  findSourceFolders,
  readPlaySettings,
  type PlaySettings,
} from '../vars-files/play-settings.js';
import { confineEnvironment, describeSettings, nameIdlePlugins } from './confine.js';
import { copyRevision } from './copy-revision.js';
import { readUsedFiles, type UsedFiles } from './used-files.js';
import { checkSettings } from '../vars-files/check-settings.js';
import { findAnsible } from '../ask/start-driver.js';
import { checkLimits } from '../ask/check-limits.js';
import type { Files } from '../files/files.js';
import type { UnknownHosts } from '../layers/unknown-hosts.js';
import { Positions } from './positions.js';
import { findUnreadSources } from './unread-sources.js';
import { runFolder } from '../../base/source/display-name.js';
import type { AnsibleSettings } from '../ask/settings.js';

export interface OrdinaryRequest {
  /** Absolute paths, or lists of hosts such as `web1,web2`. */
  readonly sources: readonly string[];
  readonly playbookDir: string | undefined;
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
  /** Allows scripts, plugins and everything else that `ansible.cfg` names. */
  readonly runsSources: boolean;
  /** If set, Ansible confirms the values of these hosts only, which saves most of the time. */
  readonly hosts?: readonly string[] | undefined;
  /** Makes a source that is not read an error also beside a typed inventory, where it is otherwise a warning. */
  readonly needsAllSources?: boolean;
  /** What Ansible gets in place of some files, by path. */
  readonly standIns?: Readonly<Record<string, StandIn>>;
  /** Files of variables that Ansible would stop at. It gets empty ones in their place, and they count as unread. */
  readonly emptiedFiles?: readonly string[];
  /** Set if the hosts in `standIns` are made up. */
  readonly unknownHosts?: UnknownHosts;
}

/** All that the driver has said in a session without a password. */
export interface Reply extends Required<DriverAnswer<DriverReading>> {
  readonly settings: AnsibleSettings;
}

export interface AnsibleAnswer extends UsedFiles {
  /** Those on this machine, or those of the revision. */
  readonly files: Files;
  readonly reading: DriverReading;
  readonly play: PlaySettings;
  /** Which files of a folder are no sources. */
  readonly ignoredNames: IgnoredNames;
  /** False after an error, which leaves the answer empty. */
  readonly isSound: boolean;
  /** Warnings about what may have changed any value. */
  readonly warnings: readonly Diagnostic[];
  /** An error for each source that Ansible did not get. After an error, they are among the diagnostics. */
  readonly unreadSources: readonly Diagnostic[];
  /** Set if Ansible has answered, and the answer is sound. */
  readonly reply?: Reply;
}

interface Setup {
  readonly files: Files;
  readonly request: OrdinaryRequest;
  readonly play: PlaySettings & { readonly playbookFolder: string };
  readonly spareSeconds: number;
}

/**
 * Ansible is not started if it could read none of the sources, or if `reply` is what it would say.
 * For `spareSeconds`, it goes on to read hosts that were not asked about.
 */
export async function askAnsible(
  files: Files,
  request: OrdinaryRequest,
  { reply, spareSeconds = 0 }: { readonly reply?: Reply; readonly spareSeconds?: number } = {},
): Promise<Outcome<AnsibleAnswer>> {
  const { machine } = files;
  const { sources } = request;
  const config = files.config();
  const play = readSettings(files, request);
  const setup = { files, request, play, spareSeconds };
  const refused = sources.length === 0 ? undefined : checkSettings(machine, config);
  if (refused !== undefined) return refuse(setup, [refused]);
  const unreadSources = findUnreadSources(files.system, sources, request);
  if (unreadSources.length === new Set(sources).size)
    return { value: { ...answerNothing(setup), unreadSources }, diagnostics: [] };
  if (reply !== undefined) return await ask(setup, replay(reply), '');
  const answer = await askInSession(setup);
  if (answer.ok) return answer.value;
  const { error } = answer;
  const message = 'this inventory is read with Ansible, but `ansible-inventory` is not on the PATH';
  return refuse(setup, [
    findAnsible(machine) ? error : diagnostic(error.code, error.span, message),
  ]);
}

/** Without a password, nothing of the project runs, so one session serves all readings. */
async function askInSession(setup: Setup): Promise<Result<Outcome<AnsibleAnswer>, Diagnostic>> {
  const { files, request, play } = setup;
  const [{ machine, revision }, config] = [files, files.config()];
  const environment = (folder: string): System['env'] => ({
    ...(request.runsSources ? machine.env : confineEnvironment(machine, config, folder)),
    ...describeSettings(config, play),
  });
  const work = async (
    session: LayersSession & Pick<AnsibleSession, 'folder'>,
  ): Promise<Outcome<AnsibleAnswer>> => {
    const copied = revision?.system ?? (request.emptiedFiles && files.system);
    const prefix = copied ? join(session.folder, `revision-${++copyCount}`) : '';
    const failure = copied && copyRevision(machine, copied, { ...request, play, prefix });
    return failure
      ? refuse(setup, [temporaryFileFault(failure)])
      : await ask(setup, session, prefix);
  };
  const sessions = hasPassword(request) ? undefined : findSharedSessions(machine);
  if (sessions === undefined) return await withAnsible(machine, work, environment);
  const key = JSON.stringify([machine.cwd, environment('')]);
  const session = await memo(sessions, key, () => startSession(machine, environment));
  return session.ok ? ok(await work({ ...session.value, decrypt: decryptNothing })) : session;
}

let copyCount = 0;

const decryptNothing: LayersSession['decrypt'] = (texts) =>
  Promise.resolve({ result: texts.map(() => null), log: [] });

function replay({ settings, result, log }: Reply): LayersSession {
  return {
    settings,
    readLayers: () => Promise.resolve({ result, log }),
    decrypt: decryptNothing,
  };
}

export function hasPassword({ runsSources, vault }: OrdinaryRequest): boolean {
  return runsSources || vault.length > 0;
}

export function readSettings(
  files: Files,
  { sources, playbookDir }: OrdinaryRequest,
): Setup['play'] {
  const { system } = files;
  const config = files.config();
  // Like `ansible-inventory`, this takes the working directory for that of the playbooks by default.
  const playbookFolder = resolve(
    system.cwd,
    playbookDir ?? config.get(ansibleSettings.PLAYBOOK_DIR)?.value ?? runFolder(system),
  );
  return {
    ...readPlaySettings(system, [], playbookFolder, config),
    inventoryFolders: findSourceFolders(system, sources),
    playbookFolder,
  };
}

function answerNothing({ files, play }: Setup): AnsibleAnswer {
  const groups = [
    { name: 'all', hosts: [], children: ['ungrouped'], depth: 0, priority: 1 },
    { name: 'ungrouped', hosts: [], children: [], depth: 1, priority: 1 },
  ];
  return {
    files,
    play,
    reading: { groups, hosts: [], members: [], assignments: [], values: '{}', secretSources: [] },
    varsFiles: new Map(),
    positions: new Positions(new Set()),
    inventoryFiles: [],
    ignoredNames: defaultIgnoredNames,
    isSound: true,
    warnings: [],
    unreadSources: [],
  };
}

function refuse(setup: Setup, diagnostics: readonly Diagnostic[]): Outcome<AnsibleAnswer> {
  return { value: { ...answerNothing(setup), isSound: false }, diagnostics };
}

/** `prefix` precedes the absolute path of a file in the copy of a revision; otherwise it is empty. */
async function ask(
  setup: Setup,
  session: LayersSession,
  prefix: string,
): Promise<Outcome<AnsibleAnswer>> {
  const { files, request, play } = setup;
  const { sources, runsSources } = request;
  const [{ system }, config] = [files, files.config()];
  const { read, skipped } = findSourceFiles(system, sources, session.settings);
  const unreadSources = findUnreadSources(system, [...sources, ...read], request);
  const standIns = new Map<string, StandIn>(Object.entries(request.standIns ?? {}));
  for (const { span } of unreadSources) standIns.set(span.source.path, { groups: [] });
  const fail = (errors: readonly Diagnostic[]): Outcome<AnsibleAnswer> =>
    refuse(setup, [...unreadSources, ...errors]);
  const excesses = checkLimits(system, session, { sources, playbookDir: play.playbookFolder });
  if (excesses.length > 0) return fail(excesses);
  const { result: reading, log } = await readLayers(setup, session, { prefix, standIns });
  if (reading === undefined || hasUnreadSource(system, log)) {
    const mayLackPlugin = !runsSources && hasUnreadSource(system, log);
    const causes = mayLackPlugin ? nameIdlePlugins(system, config, play).inventory : [];
    return fail([...failureDiagnostics(system, session, request, log), ...causes.map(asError)]);
  }
  const messages = logDiagnostics(system, log, fileStart(system, sources[0] ?? '')).map(asWarning);
  if (hasErrors(messages)) return fail(messages);
  const ignored = skippedFiles(system, skipped, true);
  if (reading.hosts.length === 0 && ignored.length > 0) return fail(ignored.map(asError));
  const plugins = new Map(log.map(({ source, plugin }) => [source, plugin]));
  const parsed = read.filter((path) => !standIns.has(path));
  const used = await readUsedFiles(files, session, {
    reading,
    play,
    inventories: new Map(parsed.map((path) => [path, plugins.get(path) ?? ''])),
    hasPassword: hasPassword(request),
  });
  const warnings = [...findComplaints(system, log).map(asWarning), ...messages];
  const value = {
    ...used,
    files,
    reading,
    play: { ...play, coreVersion: session.settings.version },
    ignoredNames: session.settings,
    isSound: true,
    warnings: warnings.filter(isAboutSkipping),
    unreadSources,
    reply: { settings: session.settings, result: reading, log },
  };
  return { value, diagnostics: [...messages.filter((each) => !isAboutSkipping(each)), ...ignored] };
}

function readLayers(
  { request, play, spareSeconds }: Setup,
  session: LayersSession,
  { prefix, standIns }: { prefix: string; standIns: ReadonlyMap<string, StandIn> },
): Promise<DriverAnswer<DriverReading>> {
  const playbookDir = prefix + play.playbookFolder;
  const { runsSources, vault, hosts = [] } = request;
  const sources = request.sources.map((source) => (isAbsolute(source) ? prefix : '') + source);
  const args = [
    ...sources.map((source) => `--inventory=${source}`),
    ...(runsSources ? [`--playbook-dir=${playbookDir}`] : []),
    ...vault,
  ];
  return session.readLayers(hasPassword(request) ? args : [], {
    ...(!hasPassword(request) && { sources }),
    playbook_dir: playbookDir,
    only_hosts: hosts,
    copy_root: prefix,
    spare_seconds: spareSeconds,
    ...(standIns.size > 0 && { stand_ins: Object.fromEntries(standIns) }),
  });
}

function isAboutSkipping({ code }: Diagnostic): boolean {
  return code === 'import/skipped-part';
}

/** An import needs every part of a source, but Ansible goes on without it. */
function asWarning(message: Diagnostic): Diagnostic {
  const { code, span, message: text } = message;
  return isAboutSkipping(message)
    ? { ...diagnostic(code, span, text), severity: 'warning' }
    : message;
}

function asError(message: Diagnostic): Diagnostic {
  return { ...message, severity: 'error' };
}
