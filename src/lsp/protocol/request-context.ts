/** The context shared by all request handlers. */
import type { Projects } from '../project/projects.js';
import type { Client } from './client.js';
import type { Paths } from './paths.js';
import type { OpenDocument } from './positions.js';
import type { LocatedDocument, Session } from '../session/session.js';

export interface RequestContext {
  /** Locates the file in every inventory that it belongs to. */
  readonly locateAll: (uri: string) => readonly LocatedDocument[];
  /** Locates the file in the first inventory that it belongs to. */
  readonly first: (uri: string) => LocatedDocument | undefined;
  readonly session: () => Session;
  readonly projects: Projects;
  readonly documents: { get(uri: string): OpenDocument | undefined };
  readonly paths: Paths;
  readonly client: Client;
}
