/**
 * Lints the workspace whenever it has changed. A large project takes seconds, so this runs in a thread of its own.
 * Loads late: that thread starts from this file.
 */
import { nodeSystem, type System } from '../../base/platform/system.js';
import { crashText } from '../../base/secrecy/crash-text.js';
import { lintWorkspace, type WorkspaceFindings } from './lint-workspace.js';
import {
  openWorkspace,
  type FileChange,
  type Snapshot,
  type Workspace,
  type WorkspaceSettings,
} from './workspace.js';

export interface LintRequest {
  /** Set if it starts again. */
  readonly settings: WorkspaceSettings | undefined;
  readonly changes: readonly FileChange[];
}

/** Has neither if nothing has changed. */
export interface LintAnswer {
  readonly findings?: WorkspaceFindings;
  /** Without the message of the exception, which may quote a secret. */
  readonly crash?: string;
}

export function openLinter(system: System): (request: LintRequest) => Promise<LintAnswer> {
  let workspace: Workspace | undefined;
  let linted: Snapshot | undefined;
  return async ({ settings, changes }) => {
    try {
      if (settings !== undefined) workspace = openWorkspace(system, settings);
      for (const change of changes) workspace?.change(change);
      workspace?.poll();
      const snapshot = await workspace?.snapshot();
      if (snapshot === undefined || isSame(snapshot, linted)) return {};
      linted = snapshot;
      return { findings: await lintWorkspace(snapshot) };
    } catch (error) {
      return { crash: crashText(error, system.env) };
    }
  };
}

/** Opening a file changes no text, but may add an environment. */
function isSame(snapshot: Snapshot, other: Snapshot | undefined): boolean {
  const namesOf = ({ chosen }: Snapshot): string => chosen.map(({ name }) => name).join('\n');
  return snapshot.analysis === other?.analysis && namesOf(snapshot) === namesOf(other);
}

export function serveLint(): void {
  const { parentPort } = process.getBuiltinModule('node:worker_threads');
  const lint = openLinter(nodeSystem);
  parentPort?.on('message', (request: LintRequest) => {
    void lint(request).then((answer) => {
      parentPort.postMessage(answer);
    });
  });
}
