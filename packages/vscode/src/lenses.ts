/** The commands that the server's code lenses run. Their arguments are plain LSP objects. */
import { commands, Location, Position, Range, Uri } from 'vscode';
import type * as protocol from 'vscode-languageclient';

export const lensCommands = {
  'inventoryScript.showHosts': peekLocations,
  'inventoryScript.showReferences': peekLocations,
};

async function peekLocations(
  uri: string,
  position: protocol.Position,
  locations: readonly protocol.Location[],
): Promise<void> {
  await commands.executeCommand(
    'editor.action.showReferences',
    Uri.parse(uri),
    toPosition(position),
    locations.map(toLocation),
  );
}

function toLocation({ uri, range }: protocol.Location): Location {
  return new Location(Uri.parse(uri), new Range(toPosition(range.start), toPosition(range.end)));
}

function toPosition({ line, character }: protocol.Position): Position {
  return new Position(line, character);
}
