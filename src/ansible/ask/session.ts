/**
 * The one way to ask Ansible: keeps the driver (`packages/driver`) running with the user's
 * installation, and sends it requests. Only Ansible decides what sources mean.
 */
import { dirname, join } from 'node:path';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import {
  overlay,
  type ProgramRun,
  type System,
  type WriteFailure,
} from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import { driverFiles } from './driver.generated.js';
import { readMessages } from './messages.js';
import type { AnsibleSettings } from './settings.js';
import { findAnsible, startDriver, type DriverConnection } from './start-driver.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { OrdinaryGroup } from '../../inventory/resolve/ordinary-group.js';

/** A part of what Ansible printed. */
export interface LogEntry {
  /** The variables file that Ansible was loading when it failed. */
  readonly failedFile?: string;
  readonly stdout?: string;
  readonly stderr: string;
  /** The file, folder or host list that Ansible was reading. Paths are absolute. */
  readonly source?: string;
  /** The plugin that read the source, such as `ini`; null if none could. */
  readonly plugin?: string | null;
  /** The number of the last line that the `ini` plugin read, counting from 1. */
  readonly iniLine?: number;
  /** The signal that ended Ansible before it could answer. */
  readonly signal?: string;
  /** True if Ansible ended after printing this. */
  readonly isFatal?: true;
  /** True if Ansible read the source through a temporary script. */
  readonly isServed?: true;
}

/** `result` is absent if Ansible failed, which ends the session. */
export interface DriverAnswer<T> {
  readonly result?: T;
  readonly log: readonly LogEntry[];
}

/** The JSON output of `--list` and `--list --export`, plus all names in source order. */
export interface AnsibleReading {
  readonly listed: string;
  readonly exported: string;
  readonly hosts: readonly string[];
  readonly groups: readonly string[];
}

/** The input of `parsePlayFacts`. */
export interface PlaysReading {
  readonly members: readonly (readonly [group: string, order: readonly (readonly string[])[]])[];
  /** JSON in the form of `--list`. */
  readonly added: string;
}

/** A call by which a source sets a variable. */
type Assignment = readonly [
  source: string,
  kind: 'group' | 'host',
  owner: string,
  variable: string,
];

/** Some of the `members` of a reading. */
export type Ranges = readonly (readonly [start: number, end: number])[];

export interface DriverReading {
  readonly groups: readonly OrdinaryGroup[];
  /** Each host with its final variables; null if they were not asked for. */
  readonly hosts: readonly (readonly [name: string, finals: Ranges | null])[];
  /** The final variables of all hosts. One that several have stands once. */
  readonly members: readonly (readonly [name: string, json: string])[];
  readonly assignments: readonly Assignment[];
  /** JSON whose `values` has an item for each assignment. */
  readonly values: string;
  /** The sources whose plugin has read an encrypted file. */
  readonly secretSources: readonly string[];
  /** The hosts about which a request would get this same reading and log, apart from their own variables. */
  readonly spare?: readonly (readonly [name: string, finals: Ranges])[];
}

interface LayersRequest {
  /** In place of those among the arguments. Any number of such requests may follow, also after an error, but no other. */
  readonly sources?: readonly string[];
  /** Unlike `--playbook-dir`, this does not load the plugins in the folder. */
  readonly playbook_dir: string;
  /** The hosts whose variables are needed. If no name is that of a host, all are. */
  readonly only_hosts: readonly string[];
  /** What precedes the absolute path of each file in a copy. The answer names the originals. */
  readonly copy_root: string;
  /** How much CPU time the driver may spend on `spare`. */
  readonly spare_seconds?: number;
  /** By the path of the source. */
  readonly stand_ins?: Readonly<Record<string, StandIn>>;
}

/** What Ansible leaves out when it reads the sources. */
interface SourcesScope {
  /** The real paths of the variables files that count as empty. */
  readonly hidden?: readonly string[];
  /** The real paths of the files that are not read as sources. */
  readonly skipped?: readonly string[];
  /** If true, no vars plugin runs until `readMarked`, so hosts have only what the sources set inline. */
  readonly is_inline_only?: boolean;
  /** If true, it is no error if the settings name a vault password that cannot be had. */
  readonly is_password_optional?: boolean;
}

export interface MarkedRequest {
  /** If set, only these hosts get their variables. */
  readonly only_hosts?: readonly string[] | undefined;
  /** Maps the real path of a variables file to the text that replaces each of its values. */
  readonly marks: Readonly<Record<string, string>>;
  /** The real paths of the variables files that count as empty. */
  readonly hidden: readonly string[];
  /** The variables that the marked files lose. */
  readonly dropped?: readonly string[];
  /** Maps the real path of a variables file to the file that is read in its place. */
  readonly copies?: Readonly<Record<string, string>>;
  /** An executable inventory to read instead of the sources, as if it were at `target`. */
  readonly result?: { readonly copy: string; readonly target: string };
  /** The folder of the playbooks, from this request on. */
  readonly playbook_dir?: string;
}

/** What Ansible gets in place of a source, which it then does not open. */
export interface StandIn {
  /** In the order in which Ansible would read them. */
  readonly groups: readonly (Pick<OrdinaryGroup, 'name' | 'hosts' | 'children'> & {
    readonly priority?: number | undefined;
  })[];
  /** JSON with the variables of each group and host. They are not among the assignments. */
  readonly values?: string;
}

/** What reading an ordinary inventory needs, and a kept reply can stand in for. */
export type LayersSession = Pick<AnsibleSession, 'settings' | 'readLayers' | 'decrypt'>;

/** The first request must be one of the three that take the arguments of `ansible-inventory`. */
export interface AnsibleSession {
  readonly settings: AnsibleSettings;
  /** A private folder that is removed with the session. */
  readonly folder: string;
  close(): Promise<void>;
  /** Reads the sources as `--list` and `--list --export` do. */
  readSources(args: readonly string[], scope?: SourcesScope): Promise<DriverAnswer<AnsibleReading>>;
  /** Runs `--list` with variables files, after `readSources` has hidden some. Returns the JSON. */
  readMarked(request: MarkedRequest): Promise<DriverAnswer<string>>;
  /** Reads the sources with every value that they set. A variables file that stays encrypted is empty. */
  readLayers(args: readonly string[], request: LayersRequest): Promise<DriverAnswer<DriverReading>>;
  /** Returns the JSON of each host's variables, without vars plugins and cached results. */
  readRecords(args: readonly string[]): Promise<DriverAnswer<string>>;
  /** Adds those of the groups that have variables files to the sources. Returns them as `--export` does. */
  addGroups(names: readonly string[]): Promise<DriverAnswer<string>>;
  /** What plays see of the sources, or else of the last result that was read. */
  readPlays(): Promise<DriverAnswer<PlaysReading>>;
  /**
   * Runs `--list` on an executable inventory with extra environment variables. Returns the JSON. If
   * `isReduced`, hosts do not get the variables of their groups.
   */
  readResult(
    path: string,
    env: Readonly<Record<string, string>>,
    isReduced: boolean,
  ): Promise<DriverAnswer<string>>;
  /** Decrypts each vault text. An item is null if no password matches. */
  decrypt(texts: readonly string[]): Promise<DriverAnswer<readonly (string | null)[]>>;
  /** Encrypts values with the password and label of the vault text `file`, and verifies them. Deterministic. */
  encrypt(
    file: string,
    values: readonly (readonly [path: string, value: string])[],
  ): Promise<DriverAnswer<readonly string[]>>;
}

/** Runs `work` with a session of its own, or returns why Ansible cannot be started. */
export async function withAnsible<T>(
  system: System,
  work: (session: AnsibleSession) => Promise<T>,
  environment: Environment = () => system.env,
): Promise<Result<T, Diagnostic>> {
  const session = await startSession(system, environment);
  try {
    return session.ok ? ok(await work(session.value)) : session;
  } finally {
    if (session.ok) await session.value.close();
  }
}

/** Gets the session's folder, which has an `empty.cfg`. */
export type Environment = (folder: string) => System['env'];

export async function startSession(
  system: System,
  environment: Environment,
): Promise<Result<AnsibleSession, Diagnostic>> {
  const folder = system.makeTemporaryFolder();
  if ('failure' in folder) return fail(temporaryFileFault(folder));
  const refuse = (fault: Diagnostic): Result<never, Diagnostic> => {
    system.removeFolder(folder.path);
    return fail(fault);
  };
  const script = join(folder.path, 'ansible.py');
  for (const [name, text] of [...driverFiles, ['empty.cfg', ''] as const]) {
    const path = name === 'start.py' ? script : join(folder.path, name);
    const failure = system.makeFolder(dirname(path)) ?? system.createFile(path, text, 0o600);
    if (failure !== undefined) return refuse(temporaryFileFault(failure));
  }
  const env = { ...environment(folder.path), ANSIBLE_LOCAL_TEMP: join(folder.path, 'tmp') };
  const forAnsible = overlay(system, { env });
  const start = await startDriver(forAnsible, script);
  if (!('connection' in start)) return refuse(startFault(forAnsible, start));
  const { result: settings } = JSON.parse(start.greeting) as { result: AnsibleSettings };
  return ok({
    ...createSession(start.connection, settings, folder.path),
    async close() {
      await start.connection.close();
      system.removeFolder(folder.path);
    },
  });
}

/** Reports a failure to write to the session's temporary folder. */
export function temporaryFileFault({ detail }: WriteFailure): Diagnostic {
  return diagnostic('import/not-written', nowhere, `cannot write a temporary file: ${detail}`);
}

function createSession(
  connection: DriverConnection,
  settings: AnsibleSettings,
  folder: string,
): Omit<AnsibleSession, 'close'> {
  const ask = async <T>(request: object): Promise<DriverAnswer<T>> => {
    const line = await connection.ask(JSON.stringify(request));
    if (line !== undefined) return JSON.parse(line) as DriverAnswer<T>;
    const run = await connection.close();
    return { log: 'signal' in run ? [{ stderr: '', signal: run.signal }] : [] };
  };
  return {
    settings,
    folder,
    readSources: (args, scope) => ask({ method: 'read_sources', arguments: args, ...scope }),
    readMarked: (request) => ask({ method: 'read_marked', ...request }),
    readLayers: (args, request) => ask({ method: 'read_layers', arguments: args, ...request }),
    readRecords: (args) => ask({ method: 'read_records', arguments: args }),
    addGroups: (names) => ask({ method: 'add_groups', names }),
    readPlays: () => ask({ method: 'read_plays' }),
    readResult: (path, env, isReduced) =>
      ask({ method: 'read_result', path, env, is_reduced: isReduced }),
    decrypt: (texts) => ask({ method: 'decrypt', texts }),
    encrypt: (file, values) => ask({ method: 'encrypt', file, values }),
  };
}

function startFault(system: System, run: ProgramRun): Diagnostic {
  if (!('failure' in run)) {
    const reason =
      readMessages(run.stderr).at(-1)?.text ?? run.signal ?? `exit code ${run.exitCode}`;
    return diagnostic('import/no-ansible', nowhere, `cannot load Ansible: ${reason}`, {
      help: 'check that `ansible-inventory --version` works and runs on this machine, not in a container',
    });
  }
  // The system also reports "no such program" for a script whose interpreter is missing.
  const path = findAnsible(system);
  const help =
    path === undefined
      ? 'install Ansible or add it to the PATH; this command lets it read the inventory'
      : `check the first line of \`${path}\`: the Python that it names may not exist, for example after a virtual environment was moved`;
  const message = `cannot run \`ansible-inventory\`: ${run.detail}`;
  return diagnostic('import/no-ansible', nowhere, message, { help });
}
