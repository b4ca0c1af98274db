/**
 * Serves code lenses. LSP cannot show a list of locations, so an editor may
 * implement their commands itself. For other editors, the server asks the user to pick a location and
 * opens it.
 */
import type { CodeLens, Connection } from 'vscode-languageserver/node';
import type { RequestContext } from './request-context.js';
import type { Client } from './client.js';
import { toLocation } from './convert.js';
import { hostsLens, lensesIn, referencesLens, type Lens } from '../navigate/lenses.js';
import { rangeOf, unitOffset } from './positions.js';
import { showLocationsCommand } from './serve-commands.js';

/**
 * These commands take the lens's URI and position, and the locations. The command for hosts also
 * takes the host names.
 */
const clientCommands = {
  hosts: 'inventoryScript.showHosts',
  references: 'inventoryScript.showReferences',
};
const maxLocations = 1000;
const maxChoices = 30;

/** The commands of the server that the lenses need in this editor. */
export function listLensCommands(client: Client): readonly string[] {
  return Object.values(clientCommands).every((name) => client.hasCommand(name))
    ? []
    : [showLocationsCommand];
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
      command: { title, command: showLocationsCommand, arguments: [prompt, locations, labels] },
    };
  }
  const locations = [...new Set(visibleTargets.map(({ span }) => span))].map((span) =>
    toLocation(span, paths),
  );
  const args = [uri, start, locations, ...(kind === 'hosts' ? [labels] : [])];
  return { ...lens, command: { title, command, arguments: args } };
}
