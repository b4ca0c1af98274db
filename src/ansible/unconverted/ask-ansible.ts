/**
 * Lets Ansible read an unconverted inventory, and reads the files that it has used. For a revision,
 * Ansible gets a private copy of the files.
 */
import { isAbsolute, join, resolve } from 'node:path';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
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
  type AnsibleSession,
  type DriverReading,
} from '../ask/session.js';
import {
  fileStart,
  findComplaints,
  hasUnreadSource,
  logDiagnostics,
} from '../ask/log-diagnostics.js';
import { failureDiagnostics } from '../ask/failure-diagnostics.js';
import { skippedFiles } from '../ask/unused-files.js';
import { findSourceFiles } from '../ask/source-files.js';
import {
  findSourceFolders,
  readPlaySettings,
  type PlaySettings,
} from '../vars-files/play-settings.js';
import {
  confineEnvironment,
  describeSettings,
  nameIdlePlugins,
  readsVarsFiles,
  refuseRunning,
} from './confine.js';
import { copyRevision } from './copy-revision.js';
import { readUsedFiles, type UsedFiles } from './used-files.js';
import { checkSettings } from '../vars-files/check-settings.js';
import { findAnsible } from '../ask/start-driver.js';
import { checkLimits } from '../ask/check-limits.js';
import type { Files } from '../files/files.js';

export interface UnconvertedRequest {
  /** Absolute paths, or lists of hosts such as `web1,web2`. */
  readonly sources: readonly string[];
  readonly playbookDir: string | undefined;
  /** Ansible's options for vault passwords. */
  readonly vault: readonly string[];
  /** Allows scripts, plugins and everything else that `ansible.cfg` names. */
  readonly runsSources: boolean;
  /** If set, Ansible confirms the values of this host only, which saves most of the time. */
  readonly host?: string | undefined;
}

export interface AnsibleAnswer extends UsedFiles {
  /** Those on this machine, or those of the revision. */
  readonly files: Files;
  readonly reading: DriverReading;
  readonly play: PlaySettings;
  /** Warnings about what may have changed any value. */
  readonly warnings: readonly Diagnostic[];
}

interface Setup {
  readonly config: AnsibleConfig;
  readonly play: PlaySettings & { readonly playbookFolder: string };
  /** What precedes the absolute path of a file in the copy of a revision; otherwise empty. */
  readonly prefix: string;
}

/** The value is undefined if there is an error. */
export async function askAnsible(
  all: Files,
  request: UnconvertedRequest,
): Promise<Outcome<AnsibleAnswer | undefined>> {
  const { machine: system, revision: tree } = all;
  const { sources, playbookDir, runsSources } = request;
  const config = all.config();
  const refused = checkSettings(system, config);
  if (refused !== undefined) return refuse([refused]);
  const files = tree?.system ?? system;
  // Like `ansible-inventory`, this takes the working directory for that of the playbooks by default.
  const playbookFolder = resolve(
    system.cwd,
    playbookDir ?? config.get(ansibleSettings.PLAYBOOK_DIR)?.value ?? '.',
  );
  const inventoryFolders = findSourceFolders(files, sources);
  const play = {
    ...readPlaySettings(files, [], playbookFolder, config),
    inventoryFolders,
    playbookFolder,
  };
  const answer = await withAnsible(
    system,
    async (session) => {
      const prefix = tree ? join(session.folder, 'revision') : '';
      const failure = tree && (await copyRevision(system, tree, { ...request, play, prefix }));
      return failure
        ? refuse([temporaryFileFault(failure)])
        : await ask(all, session, request, { config, play, prefix });
    },
    (folder) => ({
      ...(runsSources ? system.env : confineEnvironment(system, config, folder)),
      ...describeSettings(config, play),
    }),
  );
  if (answer.ok) return answer.value;
  const { error } = answer;
  const message = 'this inventory is read with Ansible, but `ansible-inventory` is not on the PATH';
  return refuse([findAnsible(system) ? error : diagnostic(error.code, error.span, message)]);
}

function refuse(diagnostics: readonly Diagnostic[]): Outcome<undefined> {
  return { value: undefined, diagnostics };
}

async function ask(
  all: Files,
  session: AnsibleSession,
  request: UnconvertedRequest,
  { config, play, prefix }: Setup,
): Promise<Outcome<AnsibleAnswer | undefined>> {
  const { sources, runsSources, vault } = request;
  const files = all.system;
  const { read, skipped } = findSourceFiles(files, sources, session.settings);
  const refusals = [
    ...(runsSources ? [] : refuseRunning(files, read)),
    ...checkLimits(files, session, { sources, playbookDir: play.playbookFolder }),
  ];
  if (refusals.length > 0) return refuse(refusals);
  const idle = runsSources ? { vars: [], inventory: [] } : nameIdlePlugins(files, config, play);
  const playbookDir = prefix + play.playbookFolder;
  const { result: reading, log } = await session.readLayers(
    [
      ...sources.map((source) => `--inventory=${isAbsolute(source) ? prefix : ''}${source}`),
      ...(runsSources ? [`--playbook-dir=${playbookDir}`] : []),
      ...vault,
    ],
    { playbook_dir: playbookDir, only_host: request.host ?? '', copy_root: prefix },
  );
  if (reading === undefined || hasUnreadSource(files, log)) {
    const causes = hasUnreadSource(files, log) ? idle.inventory.map(asError) : [];
    return refuse([...failureDiagnostics(files, session, request, log), ...causes]);
  }
  const messages = logDiagnostics(files, log, fileStart(files, sources[0] ?? '')).map(asWarning);
  if (hasErrors(messages)) return refuse(messages);
  const ignored = skippedFiles(files, skipped, true);
  if (reading.hosts.length === 0 && ignored.length > 0) return refuse(ignored.map(asError));
  const plugins = new Map(log.map(({ source, plugin }) => [source, plugin]));
  const used = await readUsedFiles(all, session, {
    reading,
    play: readsVarsFiles(config)
      ? play
      : { ...play, inventoryFolders: [], playbookFolder: undefined },
    inventories: new Map(read.map((path) => [path, plugins.get(path) ?? ''])),
    hasPassword: runsSources || vault.length > 0,
  });
  const warnings = [
    ...idle.inventory,
    ...idle.vars,
    ...[...findComplaints(files, log).map(asWarning), ...messages].filter(isAboutSkipping),
  ];
  return {
    value: {
      ...used,
      files: all,
      reading,
      play: { ...play, coreVersion: session.settings.version },
      warnings,
    },
    diagnostics: [...messages.filter((message) => !isAboutSkipping(message)), ...ignored],
  };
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
