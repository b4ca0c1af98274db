/** Types of `throw-away-host.mjs`. */
export interface Host {
  /** Runs shell commands as root, and returns their output. Rejects if one fails. */
  shell(command: string, input?: string): Promise<string>;
  /** Settings with which Ansible reaches the host. */
  readonly env: Readonly<Record<string, string>>;
  stop(): Promise<void>;
}

export function startHost(): Promise<Host>;
