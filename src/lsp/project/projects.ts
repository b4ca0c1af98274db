/** Keeps the server's workspace, and that of `lint`, in step with the editor. Nothing is read before a file of a project is open. */
import { once } from '../../base/data/memo.js';
import type { System } from '../../base/platform/system.js';
import { mayBeOfProject } from './ansible-files.js';
import { startLinter } from './lint-thread.js';
import type { WorkspaceFindings } from './lint-workspace.js';
import { lacksAnsible, openViews, type ProjectView } from './open-environment.js';
import {
  openWorkspace,
  type FileChange,
  type Snapshot,
  type Workspace,
  type WorkspaceSettings,
} from './workspace.js';

interface ProjectListener {
  onFindings(): void;
  /** Called once, unless the folder of Ansible changes. */
  onMissingAnsible(): void;
  onCrash(text: string): void;
}

/** Milliseconds without an edit before `lint` starts. */
const lintPause = 300;

const noFindings: WorkspaceFindings = { findings: [], typedFiles: [], lacksAnsible: false };

export class Projects {
  /** Those of the last run of `lint`, which may be about older texts. */
  linted = noFindings;
  private settings: WorkspaceSettings = {
    folders: [],
    isTrusted: false,
    ansiblePath: '',
    environment: '',
    inventory: undefined,
  };
  private isLinted = false;
  private workspace: Workspace | undefined;
  /** The open documents that may belong to a project. */
  private readonly texts = new Map<string, string>();
  /** The last change of each file that the linter has not been told; undefined if it has to start again. */
  private unsent: Map<string, FileChange> | undefined;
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
    this.hasWarned &&= settings.ansiblePath === this.settings.ansiblePath;
    [this.settings, this.isLinted, this.workspace, this.unsent] = [
      settings,
      isLinted,
      undefined,
      undefined,
    ];
    this.report(noFindings);
    this.schedule();
  }

  change(change: FileChange): void {
    const { path, text, isClosed } = change;
    if (text !== undefined && !this.has(path) && !mayBeOfProject(this.system, path, text)) return;
    if (text !== undefined) this.texts.set(path, text);
    if (isClosed === true && !this.texts.delete(path)) return;
    this.workspace?.change(change);
    const isOnDisk = text === undefined && isClosed !== true;
    this.unsent?.set(`${String(isOnDisk)} ${path}`, change);
    this.schedule();
  }

  /** Looks for changes on disk that the editor has not reported. */
  poll(): void {
    this.workspace?.poll();
    if (this.timer === undefined && this.unsent !== undefined) void this.lint();
  }

  /** False before the first request, which has to read much more than later ones. */
  isOpen(): boolean {
    return this.workspace !== undefined;
  }

  has(path: string): boolean {
    return this.texts.has(path);
  }

  /** Undefined unless the file is open. */
  textOf(path: string): string | undefined {
    return this.texts.get(path);
  }

  snapshot(): Promise<Snapshot> {
    if (this.workspace === undefined) {
      this.workspace = openWorkspace(this.system, this.settings);
      for (const [path, text] of this.texts) this.workspace.change({ path, text });
    }
    return this.workspace.snapshot();
  }

  /** Without a path, the views of all projects. `edit` gives another state of the files. */
  async open(
    path?: string,
    edit = (snapshot: Snapshot): Snapshot => snapshot,
  ): Promise<readonly ProjectView[]> {
    const views = await openViews(edit(await this.snapshot()), path);
    if (views.some(({ opened }) => opened && lacksAnsible(opened))) this.warn();
    return views;
  }

  stop(): void {
    clearTimeout(this.timer);
    this.isLinted = false;
    // The answer of a run that is under way no longer counts.
    this.unsent = undefined;
  }

  private warn(): void {
    if (!this.hasWarned) this.listener.onMissingAnsible();
    this.hasWarned = true;
  }

  private report(findings: WorkspaceFindings): void {
    if (findings === this.linted) return;
    this.linted = findings;
    this.listener.onFindings();
    if (findings.lacksAnsible) this.warn();
  }

  private schedule(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    if (!this.isLinted || (this.texts.size === 0 && this.unsent === undefined)) return;
    this.timer = setTimeout(() => {
      this.timer = undefined;
      void this.lint();
    }, lintPause).unref();
  }

  private async lint(): Promise<void> {
    if (this.isBusy || !this.isLinted) return;
    const { unsent, settings } = this;
    const changes = unsent
      ? [...unsent.values()]
      : [...this.texts].map(([path, text]) => ({ path, text }));
    const next = new Map<string, FileChange>();
    [this.unsent, this.isBusy] = [next, true];
    const answer = await this.linter()({ settings: unsent ? undefined : settings, changes });
    this.isBusy = false;
    const isCurrent = this.unsent === next;
    if (answer === undefined) this.unsent = undefined;
    if (answer?.crash !== undefined) this.listener.onCrash(answer.crash);
    if (answer?.findings && isCurrent) this.report(answer.findings);
    if (answer === undefined || !isCurrent || next.size > 0) this.schedule();
  }
}
