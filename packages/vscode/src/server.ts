/** Starts, restarts and queries the language server. */
import {
  EventEmitter,
  languages,
  Uri,
  workspace,
  type ConfigurationChangeEvent,
  type ExtensionContext,
  type LogOutputChannel,
  type TextDocument,
} from 'vscode';
import {
  LanguageClient,
  RevealOutputChannelOn,
  State,
  type DynamicFeature,
  type StaticFeature,
} from 'vscode-languageclient/node';
import { lensCommands } from './lenses.js';
import type { Problems } from './problems.js';
import { chooseProgram, serverCommandLine, type Program } from './program.js';
import { projectSelector, yamlSelector } from './selectors.js';
import { showError } from './show-error.js';
import { completionMiddleware, suggestIfUseful, triggerSuggest } from './suggestions.js';

export type Status =
  | { readonly state: 'disabled' | 'starting' | 'failed' }
  | {
      readonly state: 'running';
      readonly program: Program;
      readonly version: string;
      /** From starting the process until the server is initialized. */
      readonly startMilliseconds: number;
    };

interface TemplateHost {
  readonly environment: string;
  readonly host: string;
  readonly paths: readonly string[];
}

export type PreviewRequest = Readonly<Record<'uri' | 'environment' | 'host', string>>;

interface Preview extends Readonly<Record<'paths' | 'errors' | 'notes', readonly string[]>> {
  readonly text: string;
}

/**
 * The features that only typed inventories have. If they were registered for all files of a project, the
 * editor would, for example, ask which of two formatters to use for an HTML file in `templates/`.
 */
const typedFeatures =
  /^textDocument\/(?:formatting|rangeFormatting|rename|semanticTokens|codeLens|inlayHint|documentSymbol|documentHighlight)$/;

class Client extends LanguageClient {
  override registerFeature(feature: StaticFeature | DynamicFeature<unknown>): void {
    if ('registrationType' in feature && typedFeatures.test(feature.registrationType.method)) {
      const initialize = feature.initialize.bind(feature);
      feature.initialize = (capabilities) => {
        initialize(capabilities, yamlSelector);
      };
    }
    super.registerFeature(feature);
  }

  /** Only logs. The library would show several notifications for one failure, none of them with a remedy. */
  override error(message: string, data?: unknown): void {
    super.error(message, data, false);
  }
}

export class Server {
  readonly #changes = new EventEmitter<void>();
  readonly onDidChangeStatus = this.#changes.event;
  #status: Status = { state: 'starting' };
  #client: LanguageClient | undefined;
  #restarts = Promise.resolve();

  constructor(
    private readonly context: ExtensionContext,
    private readonly log: LogOutputChannel,
    private readonly problems: Problems,
  ) {}

  status(): Status {
    return this.#status;
  }

  /** The program that the current settings select. */
  program(): Program {
    const settings = workspace.getConfiguration('inventoryScript');
    return chooseProgram({
      extensionPath: this.context.extensionPath,
      folders: workspace.workspaceFolders?.map(({ uri }) => uri.fsPath) ?? [],
      setting: settings.get<string | null>('path') ?? '',
      ansiblePath: settings.get<string | null>('ansiblePath') ?? '',
      isTrusted: workspace.isTrusted,
    });
  }

  /** Restarts run one after the other. Never rejects: a failure is shown to the user. */
  restart(): Promise<void> {
    this.#restarts = this.#restarts
      .then(async () => {
        await this.stop();
        if (workspace.getConfiguration('inventoryScript').get<boolean>('enable', true))
          await this.#start();
        else this.#setStatus({ state: 'disabled' });
      })
      .catch((error: unknown) => {
        this.#setStatus({ state: 'failed' });
        void showError(error, this.log);
      });
    return this.#restarts;
  }

  /** Applies changed settings. Only those that say how the program starts need a restart. */
  async configure(change: ConfigurationChangeEvent): Promise<void> {
    if (!change.affectsConfiguration('inventoryScript')) return;
    const needsRestart = ['path', 'ansiblePath', 'enable'].some((key) =>
      change.affectsConfiguration(`inventoryScript.${key}`),
    );
    if (needsRestart) await this.restart();
    else if (this.#client?.isRunning() === true)
      await this.#client.sendNotification('workspace/didChangeConfiguration', { settings: null });
  }

  async stop(): Promise<void> {
    const client = this.#client;
    this.#client = undefined;
    // This rejects if the server is not running or does not respond. The library ends the process anyway.
    await client?.dispose().catch(() => undefined);
    this.problems.clear();
  }

  /**
   * The entry files of the inventories that `file` belongs to, or of all in the workspace. Rejects
   * if the server is not running.
   */
  async inventories(file?: Uri): Promise<Uri[]> {
    const client = await this.#runningClient();
    const uris = await client.sendRequest<string[]>('inventoryScript/inventories', {
      uri: file?.toString(),
    });
    return uris.map((uri) => Uri.parse(uri));
  }

  /** Whether the document is a YAML file of a typed inventory. False if the server is not running. */
  async isInventoryFile(document: TextDocument): Promise<boolean> {
    if (languages.match(yamlSelector, document) === 0) return false;
    return (await this.inventories(document.uri).catch(() => [])).length > 0;
  }

  /** The names of the workspace's environments. Rejects if the server is not running. */
  async environments(): Promise<string[]> {
    const client = await this.#runningClient();
    return await client.sendRequest<string[]>('inventoryScript/environments');
  }

  /** The hosts that get a template. Without any, the notes say why. */
  async templateHosts(template: Uri): Promise<{ hosts: TemplateHost[]; notes: string[] }> {
    const client = await this.#runningClient();
    return await client.sendRequest('inventoryScript/templateHosts', { uri: template.toString() });
  }

  async preview(request: PreviewRequest): Promise<Preview> {
    const client = await this.#runningClient();
    return await client.sendRequest('inventoryScript/preview', request);
  }

  /** Opens the completion menu in the active editor, if the server has suggestions. */
  suggest(): Promise<void> {
    return suggestIfUseful(this.#client);
  }

  async #runningClient(): Promise<LanguageClient> {
    await this.#restarts;
    if (this.#client?.isRunning() !== true)
      throw new Error(
        'The language server is not running. Check the settings inventoryScript.enable and inventoryScript.path.',
      );
    return this.#client;
  }

  async #start(): Promise<void> {
    const program = this.program();
    const client = this.#createClient(program);
    this.#client = client;
    this.#setStatus({ state: 'starting' });
    const startTime = performance.now();
    await client.start().catch((cause: unknown) => {
      const remedy = remedies[program.origin];
      throw new Error(`Cannot start ${program.path}. ${remedy}\n${String(cause)}`);
    });
    const startMilliseconds = Math.round(performance.now() - startTime);
    const version = client.initializeResult?.serverInfo?.version ?? '';
    const running: Status = { state: 'running', program, version, startMilliseconds };
    this.log.info(`Started ${program.path} ${version} in ${startMilliseconds} ms`);
    this.#setStatus(running);
    // The library restarts a server that crashes.
    client.onDidChangeState(({ newState }) => {
      if (client !== this.#client) return;
      if (newState === State.Stopped) this.problems.clear();
      this.#setStatus(newState === State.Running ? running : { state: 'failed' });
    });
  }

  #createClient(program: Program): LanguageClient {
    const { command, args, env } = serverCommandLine(program);
    // Shortens every start after the first.
    env.NODE_COMPILE_CACHE = Uri.joinPath(this.context.globalStorageUri, 'compiled').fsPath;
    return new Client(
      'inventoryScript',
      'inventory-script',
      { command, args, options: { env } },
      {
        documentSelector: projectSelector,
        outputChannel: this.log,
        revealOutputChannelOn: RevealOutputChannelOn.Never,
        initializationOptions: {
          commands: [...Object.keys(lensCommands), triggerSuggest],
          isTrusted: workspace.isTrusted,
        },
        initializationFailedHandler: () => false,
        middleware: {
          ...completionMiddleware((document) => this.isInventoryFile(document)),
          handleDiagnostics: (uri, diagnostics) => {
            this.problems.setLive(uri, diagnostics);
          },
        },
      },
    );
  }

  #setStatus(status: Status): void {
    this.#status = status;
    this.#changes.fire();
  }
}

const remedies: Readonly<Record<Program['origin'], string>> = {
  bundled: 'Reinstall the extension.',
  workspace: 'Reinstall the packages of the workspace.',
  setting: 'Correct the setting inventoryScript.path, or clear it to use the bundled program.',
};
