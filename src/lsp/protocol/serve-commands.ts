/** The commands that the server carries out for an editor that lacks a feature. */
import {
  ErrorCodes,
  Location,
  MessageType,
  ResponseError,
  ShowMessageNotification,
  WorkspaceEdit,
  type Connection,
} from 'vscode-languageserver/node';
import type { Client } from './client.js';

/** Takes the title of a lens, the locations and a label for each location. */
export const showLocationsCommand = 'inventory-script.showLocations';
/** Takes the title of a code action, and its edit. */
export const applyEditCommand = 'inventory-script.applyEdit';

export function serveCommands(connection: Connection, client: Client): void {
  connection.onExecuteCommand(({ command, arguments: args = [] }) => {
    const work = start(connection, client, command, args);
    if (work === undefined)
      return new ResponseError(
        ErrorCodes.InvalidParams,
        `unknown command or arguments: ${command}`,
      );
    client.inBackground(work);
    return null;
  });
}

function start(
  connection: Connection,
  client: Client,
  command: string,
  [title, subject, labels]: readonly unknown[],
): Promise<unknown> | undefined {
  const canEdit = client.capabilities.workspace?.applyEdit === true;
  if (command === applyEditCommand && canEdit && WorkspaceEdit.is(subject))
    return connection.workspace.applyEdit({ label: String(title), edit: subject });
  if (command !== showLocationsCommand || !Array.isArray(subject) || !Array.isArray(labels))
    return undefined;
  const choices = subject
    .filter((location) => Location.is(location))
    .map((location, index) => ({ title: String(labels[index]), location }));
  return openChoice(connection, client, String(title), choices);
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
