/** Types of `ansible-core.mjs`. */
export interface Ansible {
  /** How it was installed. */
  readonly kind: 'venv' | 'target' | 'debian' | 'machine';
  readonly folder: string;
  readonly version: string;
  /** A description with the Ansible and Python versions. */
  readonly label: string;
  /** The Python that runs it. */
  readonly interpreter: string;
}

export interface RunOptions {
  readonly cwd?: string | undefined;
  readonly env?: Readonly<Record<string, string | undefined>> | undefined;
  readonly input?: string | undefined;
  readonly inherit?: boolean | undefined;
}

export interface RunResult {
  /** The exit code; 127 if the program cannot be started, `signal NAME` if it was killed. */
  readonly code: number | string;
  readonly stdout: string;
  readonly stderr: string;
}

export interface Command {
  readonly command: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export function findAnsibles(
  log?: (line: string) => void,
): Promise<{ cores: Ansible[]; missing: string[] }>;
export function findCores(
  minors: readonly string[],
  log?: (line: string) => void,
): Promise<{ cores: Ansible[]; missing: string[] }>;
export function findAnyAnsible(log?: (line: string) => void): Promise<Ansible | undefined>;
export function run(
  command: string,
  args: readonly string[],
  options?: RunOptions,
): Promise<RunResult>;
export function commandOf(ansible: Ansible, program: string): Command;
export function isolatedEnv(
  ansible: Ansible,
  home: string,
  overrides?: Readonly<Record<string, string>>,
): Record<string, string | undefined>;
