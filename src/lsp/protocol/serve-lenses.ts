/**
 * Serves code lenses and their commands. LSP cannot show a list of locations, so an editor may
 * implement the commands itself. For other editors, the server asks the user to pick a location and
 * opens it.
 */
import {
  ErrorCodes,
  Location,
  MessageType,
  ResponseError,
  ShowMessageNotification,
  type CodeLens,
  type Connection,
  type ServerCapabilities,
} from 'vscode-languageserver/node';
import type { RequestContext } from './request-context.js';
import type { Client } from './client.js';
import { toLocation } from './convert.js';
import { hostsLens, lensesIn, referencesLens, type Lens } from '../navigate/lenses.js';
import { rangeOf, unitOffset } from './positions.js';

/**
 * These commands take the lens's URI and position, and the locations. The command for hosts also
 * takes the host names.
 */
const clientCommands = {
  hosts: 'inventoryScript.showHosts',
  references: 'inventoryScript.showReferences',
};
/** This command takes the lens's title, the locations and a label for each location. */
const serverCommand = 'inventory-script.showLocations';
const maxLocations = 1000;
const maxChoices = 30;

export function lensCapabilities(client: Client): ServerCapabilities {
  const isServerNeeded = Object.values(clientCommands).some((name) => !client.hasCommand(name));
  return {
    codeLensProvider: { resolveProvider: true },
    ...(isServerNeeded ? { executeCommandProvider: { commands: [serverCommand] } } : {}),
  };
}

export function serveLenses(connection: Connection, requestContext: RequestContext): void {
  const { first, client } = requestContext;
  connection.onCodeLens(({ textDocument: { uri } }) => {
    const located = client.settings.codeLens ? first(uri) : undefined;
    if (located === undefined) return [];
    return lensesIn(located).map(({ kind, span }) => ({
      range: rangeOf(span),
      data: { uri, kind },
    }));
  });
  connection.onCodeLensResolve((lens) => resolveLens(lens, requestContext));
  connection.onExecuteCommand(({ command, arguments: args = [] }) => {
    const [title, locations, labels] = args as unknown[];
    if (command !== serverCommand || !Array.isArray(locations) || !Array.isArray(labels))
      return new ResponseError(
        ErrorCodes.InvalidParams,
        `unknown command or arguments: ${command}`,
      );
    const choices = locations
      .filter((location) => Location.is(location))
      .map((location, index) => ({ title: String(labels[index]), location }));
    client.inBackground(openChoice(connection, client, String(title), choices));
    return null;
  });
}

function resolveLens(
  lens: CodeLens,
  { locateAll, session, paths, client }: RequestContext,
): CodeLens {
  const { uri, kind } = lens.data as { readonly uri: string; readonly kind: Lens['kind'] };
  const { start, end } = lens.range;
  const locatedFiles = locateAll(uri);
  const [located] = locatedFiles;
  if (located === undefined) return lens;
  const { title, targets } =
    kind === 'hosts'
      ? hostsLens(locatedFiles, (source) => unitOffset(source, start))
      : referencesLens(
          located,
          unitOffset(located.draft.source, end) - 1,
          session().lastSearched(),
        );
  const command = clientCommands[kind];
  const visibleTargets = targets.slice(0, client.hasCommand(command) ? maxLocations : maxChoices);
  const labels = visibleTargets.map(({ label }) => label);
  if (!client.hasCommand(command)) {
    const locations = visibleTargets.map(({ span }) => toLocation(span, paths));
    const prompt = targets.length > maxChoices ? `${title} (the first ${maxChoices})` : title;
    return {
      ...lens,
      command: { title, command: serverCommand, arguments: [prompt, locations, labels] },
    };
  }
  const locations = [...new Set(visibleTargets.map(({ span }) => span))].map((span) =>
    toLocation(span, paths),
  );
  const args = [uri, start, locations, ...(kind === 'hosts' ? [labels] : [])];
  return { ...lens, command: { title, command, arguments: args } };
}

/**
 * Lets the user choose a location and opens it. An editor that cannot be asked to open files shows
 * the labels instead.
 */
async function openChoice(
  connection: Connection,
  client: Client,
  prompt: string,
  choices: readonly { readonly title: string; readonly location: Location }[],
): Promise<void> {
  const { window } = connection;
  const titles = choices.map(({ title }) => title);
  if (choices.length === 0 || client.capabilities.window?.showDocument?.support !== true) {
    const message = choices.length === 0 ? prompt : `${prompt}: ${titles.join(', ')}`;
    await connection.sendNotification(ShowMessageNotification.type, {
      type: MessageType.Info,
      message,
    });
    return;
  }
  const answer =
    choices.length === 1
      ? choices[0]
      : await window.showInformationMessage(prompt, ...titles.map((title) => ({ title })));
  const location = choices.find(({ title }) => title === answer?.title)?.location;
  if (location !== undefined)
    await window.showDocument({ uri: location.uri, selection: location.range, takeFocus: true });
}
