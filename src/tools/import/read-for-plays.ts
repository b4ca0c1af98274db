/** Lets Ansible read an inventory as the plays of one folder get it. Every proof of a command that writes compares two such readings. */
import {
  parseAnsibleDocument,
  parsePlayFacts,
  type AnsibleDocument,
  type PlayFacts,
} from '../../ansible/ask/ansible-document.js';
import { failureDiagnostics } from '../../ansible/ask/failure-diagnostics.js';
import { hasUnreadSource } from '../../ansible/ask/log-diagnostics.js';
import type { AnsibleSession, MarkedRequest } from '../../ansible/ask/session.js';
import { ok, fail, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';

export type PlayReading = AnsibleDocument & PlayFacts;

/** `sources` are those that an error names. */
export async function readForPlays(
  system: System,
  session: AnsibleSession,
  sources: readonly string[],
  request: MarkedRequest,
): Promise<Result<PlayReading, readonly Diagnostic[]>> {
  const { result, log } = await session.readMarked(request);
  const document =
    request.result && hasUnreadSource(system, log) ? undefined : parseAnsibleDocument(result);
  const plays = document && parsePlayFacts((await session.readPlays()).result);
  if (document && plays) return ok({ ...document, ...plays });
  return fail(
    failureDiagnostics(system, session, { sources, playbookDir: request.playbook_dir }, log),
  );
}
