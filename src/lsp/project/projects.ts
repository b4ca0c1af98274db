/** Keeps the server's workspace, and that of `lint`, in step with the editor. Nothing is read before a file of a project is open. */
import { once } from '../../base/data/memo.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { mayBeOfProject } from './ansible-files.js';
import { startLinter } from './lint-thread.js';
import { lacksAnsible, openViews, type ProjectView } from './open-environment.js';
import {
  openWorkspace,
  type FileChange,
  type Snapshot,
  type Workspace,
  type WorkspaceSettings,
} from './workspace.js';

export interface ProjectListener {
  onFindings(diagnostics: readonly Diagnostic[]): void;
  /** Called once, unless the settings change. */
  onMissingAnsible(isTrusted: boolean): void;
  onCrash(text: string): void;
}

/** Milliseconds without an edit before `lint` starts. */
const lintPause = 300;

export class Projects {
  private settings: WorkspaceSettings | undefined;
  private isLinted = true;
  private workspace: Workspace | undefined;
  private readonly texts = new Map<string, string>();
  /** The open documents that may belong to a project. */
  private readonly members = new Set<string>();
  /** What the linter has not been told; undefined if it has to start again. */
  private unsent: FileChange[] | undefined;
  private timer: NodeJS.Timeout | undefined;
  private isBusy = false;
  private hasWarned = false;
  private readonly linter = once(() => startLinter(this.system));

  constructor(
    private readonly system: System,
    private readonly listener: ProjectListener,
  ) {}

  configure(settings: WorkspaceSettings, isLinted: boolean): void {
    if (JSON.stringify([settings, isLinted]) === JSON.stringify([this.settings, this.isLinted]))
      return;
    this.hasWarned &&= settings.ansiblePath === this.settings?.ansiblePath;
    [this.settings, this.isLinted, this.workspace, this.unsent] = [
      settings,
      isLinted,
      undefined,
      undefined,
    ];
    if (!isLinted) this.listener.onFindings([]);
    this.schedule();
  }

  change(change: FileChange): void {
    const { path, text, isClosed } = change;
    if (text !== undefined && !this.members.has(path)) {
      if (!mayBeOfProject(this.system, path, text)) return;
      this.members.add(path);
    }
    if (text !== undefined) this.texts.set(path, text);
    if (isClosed === true && !this.members.delete(path)) return;
    if (isClosed === true) this.texts.delete(path);
    this.workspace?.change(change);
    // Only the last of several edits counts.
    if (
      text !== undefined &&
      this.unsent?.at(-1)?.path === path &&
      this.unsent.at(-1)?.text !== undefined
    )
      this.unsent.pop();
    this.unsent?.push(change);
    this.schedule();
  }

  /** For an editor that reports no changes on disk. */
  poll(): void {
    this.workspace?.poll();
    if (!this.isBusy && this.timer === undefined && this.unsent?.length === 0) void this.lint(true);
  }

  has(path: string): boolean {
    return this.members.has(path);
  }

  snapshot(): Promise<Snapshot> {
    const { settings = noSettings } = this;
    if (this.workspace === undefined) {
      this.workspace = openWorkspace(this.system, settings);
      for (const [path, text] of this.texts) this.workspace.change({ path, text });
    }
    return this.workspace.snapshot();
  }

  /** Without a path, the views of all projects. */
  async open(path?: string): Promise<readonly ProjectView[]> {
    const views = await openViews(await this.snapshot(), path);
    if (views.some(({ opened }) => opened?.inventory.format === 'ansible' && lacksAnsible(opened)))
      this.warn();
    return views;
  }

  stop(): void {
    clearTimeout(this.timer);
    this.isLinted = false;
  }

  private warn(): void {
    if (!this.hasWarned) this.listener.onMissingAnsible(this.settings?.isTrusted === true);
    this.hasWarned = true;
  }

  private schedule(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    if (!this.isLinted || this.settings === undefined || (this.members.size === 0 && !this.unsent))
      return;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      if (!this.isBusy) void this.lint(false);
    }, lintPause).unref();
  }

  private async lint(isPoll: boolean): Promise<void> {
    const { unsent } = this;
    const changes = unsent ?? [...this.texts].map(([path, text]) => ({ path, text }));
    [this.unsent, this.isBusy] = [[], true];
    const answer = await this.linter()({
      settings: unsent ? undefined : this.settings,
      changes,
      isPoll,
    });
    this.isBusy = false;
    if (answer === undefined) this.unsent = undefined;
    if (answer?.crash !== undefined) this.listener.onCrash(answer.crash);
    if (answer?.findings?.lacksAnsible === true) this.warn();
    // Findings about an older text would be in the wrong places.
    if (this.unsent?.length !== 0) this.schedule();
    else if (answer?.findings && this.isLinted)
      this.listener.onFindings(answer.findings.diagnostics);
  }
}

const noSettings: WorkspaceSettings = {
  folders: [],
  isTrusted: false,
  ansiblePath: '',
  environment: '',
  inventory: undefined,
};
