/** The editor as the server sees it: what it supports, its settings, its log and its progress indicator. */
import {
  CodeLensRefreshRequest,
  DidChangeConfigurationNotification,
  MessageType,
  ResponseError,
  ShowMessageNotification,
  WorkDoneProgress,
  WorkDoneProgressCreateRequest,
  type ClientCapabilities,
  type Connection,
  type InitializeParams,
  type ProgressToken,
} from 'vscode-languageserver/node';
import { crashText } from '../../base/secrecy/crash-text.js';
import type { System } from '../../base/platform/system.js';
import {
  defaultSettings,
  logLevels,
  parseSettings,
  propertyOf,
  settingsSection,
  type LogLevel,
  type Settings,
} from '../session/settings.js';

/** Until `initialize` arrives, assumes default settings and an editor with no optional features. */
export class Client {
  capabilities: ClientCapabilities = {};
  settings: Settings = defaultSettings;
  /** False if the user does not trust the workspace, so that no program may be started. */
  isTrusted = true;
  /** The settings from `initializationOptions`, which the configuration overrides. */
  private initialSettings = defaultSettings;
  private commands: readonly unknown[] = [];
  private progressCount = 0;

  constructor(
    private readonly connection: Connection,
    private readonly env: System['env'],
  ) {}

  initialize(params: InitializeParams): void {
    const options: unknown = params.initializationOptions;
    const commands = propertyOf(options, 'commands');
    this.capabilities = params.capabilities;
    this.isTrusted = propertyOf(options, 'isTrusted') !== false;
    this.commands = Array.isArray(commands) ? commands : [];
    this.settings = this.initialSettings = this.settingsFrom(options);
  }

  /** Whether the editor implements a command itself, according to `initializationOptions.commands`. */
  hasCommand(name: string): boolean {
    return this.commands.includes(name);
  }

  /** Reads the configuration now and whenever it changes. Calls `onChange` if a setting has a new value. */
  followSettings(onChange: () => void): void {
    const { connection } = this;
    const { workspace } = this.capabilities;
    const update = async (pushedSection?: unknown): Promise<void> => {
      const pulledSection: unknown =
        workspace?.configuration === true
          ? await connection.workspace.getConfiguration(settingsSection)
          : undefined;
      const settings = this.settingsFrom(pulledSection ?? pushedSection);
      if (JSON.stringify(settings) === JSON.stringify(this.settings)) return;
      this.settings = settings;
      this.log('info', `settings: ${JSON.stringify(settings)}`);
      onChange();
    };
    connection.onDidChangeConfiguration((params) => {
      this.inBackground(update(propertyOf(params.settings, settingsSection)));
    });
    if (workspace?.didChangeConfiguration?.dynamicRegistration === true)
      this.inBackground(
        connection.client.register(DidChangeConfigurationNotification.type, {
          section: settingsSection,
        }),
      );
    this.inBackground(update());
  }

  /** Asks the editor to request lenses and inlay hints again. */
  refresh(): void {
    const { workspace } = this.capabilities;
    if (workspace?.codeLens?.refreshSupport === true)
      this.inBackground(this.connection.sendRequest(CodeLensRefreshRequest.type));
    if (workspace?.inlayHint?.refreshSupport === true)
      this.inBackground(this.connection.languages.inlayHint.refresh());
  }

  /** Writes to the editor's log. Messages must not contain values from files. */
  log(level: LogLevel, message: string): void {
    if (logLevels.indexOf(level) <= logLevels.indexOf(this.settings.logLevel))
      this.connection.console[level === 'debug' ? 'log' : level](message);
  }

  /** Shows a message that needs no answer. */
  warn(message: string): void {
    this.inBackground(
      this.connection.sendNotification(ShowMessageNotification.type, {
        type: MessageType.Warning,
        message,
      }),
    );
  }

  /** Logs an unexpected exception without its message, which may quote a secret. */
  logCrash(error: unknown): void {
    this.log('error', `internal error: ${crashText(error, this.env)}`);
  }

  /** Lets a request to the editor run in the background, and logs any failure. */
  inBackground(request: Promise<unknown>): void {
    request.catch((error: unknown) => {
      if (error instanceof ResponseError)
        this.log('error', `a request to the editor failed: ${String(error)}`);
      else this.logCrash(error);
    });
  }

  /**
   * Shows `title` while `work` runs, if the editor can show progress. `requestToken` is the token
   * that came with a request.
   */
  async withProgress<T>(
    title: string,
    work: () => T | Promise<T>,
    requestToken?: ProgressToken,
  ): Promise<T> {
    const { connection } = this;
    const token = requestToken ?? (await this.createProgress());
    if (token !== undefined)
      await connection.sendProgress(WorkDoneProgress.type, token, { kind: 'begin', title });
    const start = performance.now();
    try {
      return await work();
    } finally {
      this.log('debug', `${title}: ${Math.round(performance.now() - start)} ms`);
      if (token !== undefined)
        await connection.sendProgress(WorkDoneProgress.type, token, { kind: 'end' });
    }
  }

  private async createProgress(): Promise<ProgressToken | undefined> {
    if (this.capabilities.window?.workDoneProgress !== true) return undefined;
    const token = `inventory-script/${++this.progressCount}`;
    return await this.connection.sendRequest(WorkDoneProgressCreateRequest.type, { token }).then(
      () => token,
      () => undefined,
    );
  }

  private settingsFrom(section: unknown): Settings {
    const { settings, faults } = parseSettings(section, this.initialSettings);
    for (const fault of faults) this.log('error', fault);
    return settings;
  }
}
