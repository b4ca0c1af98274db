/** The context shared by all request handlers. */
import type { Client } from './client.js';
import type { Paths } from './paths.js';
import type { OpenDocument } from './positions.js';
import type { LocatedDocument, Session } from './session.js';

export interface RequestContext {
  /** The file in every inventory that it belongs to. */
  readonly locateAll: (uri: string) => readonly LocatedDocument[];
  /** The file in the first of them. */
  readonly first: (uri: string) => LocatedDocument | undefined;
  readonly session: () => Session;
  readonly documents: { get(uri: string): OpenDocument | undefined };
  readonly paths: Paths;
  readonly client: Client;
}
