/**
 * Keeps Ansible's answers while files change. It is asked again after a source or `ansible.cfg` was
 * saved, and after a variables file was saved of which only it can say what it means.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Files } from '../files/files.js';
import { findTarget } from '../files/unsaved-texts.js';
import {
  askAnsible,
  hasPassword,
  type AnsibleAnswer,
  type OrdinaryRequest,
} from './ask-ansible.js';
import { compareVarsFiles, listInputs } from './changed-files.js';
import { askOrReplay } from './stored-replies.js';
import { digestInputs } from './digest-inputs.js';

/** By request. Analyses that differ only in unsaved texts share one map. */
export type KeptAnswers = Map<string, KeptAnswer>;

interface KeptAnswer {
  readonly outcome: Promise<Outcome<AnsibleAnswer>>;
  /** The JSON of the stand-ins that Ansible got. */
  readonly standIns: string;
  /** The paths that have changed on the disk since then. */
  readonly saved: ReadonlySet<string>;
}

/** `files` must have no unsaved texts. */
export function askUnlessKept(
  files: Files,
  request: OrdinaryRequest,
  kept: KeptAnswers,
): Promise<Outcome<AnsibleAnswer>> {
  const { standIns: given = {}, ...rest } = request;
  const key = JSON.stringify([files.system.env.ANSIBLE_CONFIG, rest]);
  const standIns = JSON.stringify(given);
  const earlier = kept.get(key);
  const outcome =
    earlier?.standIns === standIns
      ? earlier.outcome.then((answer) =>
          isOutdated(files, request, answer, earlier.saved) ? askAnsible(files, request) : answer,
        )
      : askOncePerContent(files, request);
  kept.set(key, { outcome, standIns, saved: new Set() });
  return outcome;
}

const ofRevisions = oncePerObject(
  (_texts: Files['texts']) => new Map<string, KeptAnswer['outcome']>(),
);

/** Revisions in which Ansible would get the same files share its answer. A script may give any. */
function askOncePerContent(files: Files, request: OrdinaryRequest): KeptAnswer['outcome'] {
  const isSecret = hasPassword(request);
  const mayShare = !request.runsSources && (!isSecret || files.revision !== undefined);
  const inputs = mayShare ? digestInputs(files, request) : undefined;
  if (inputs === undefined) return askAnsible(files, request);
  const ask = (): KeptAnswer['outcome'] =>
    isSecret ? askAnsible(files, request) : askOrReplay(files, request, inputs);
  if (files.revision === undefined) return ask();
  const { file } = files.config();
  const key = JSON.stringify([request, inputs.digest, file && files.read(file.path)]);
  return memo(ofRevisions(files.texts), key, ask);
}

function isOutdated(
  files: Files,
  request: OrdinaryRequest,
  { value: answer, diagnostics }: Outcome<AnsibleAnswer>,
  saved: ReadonlySet<string>,
): boolean {
  if (saved.size === 0) return false;
  const targets = new Set([...saved].map((path) => findTarget(files.system, path)));
  const wasSaved = (path: string): boolean => targets.has(findTarget(files.system, path));
  const inputs = listInputs(files, request, answer);
  if (inputs.some(wasSaved) || request.sources.some(wasSaved)) return true;
  if (inputs.join('\n') !== listInputs(answer.files, request, answer).join('\n')) return true;
  if (!answer.isSound)
    return (
      diagnostics.some(({ span }) => wasSaved(span.source.path)) ||
      [...saved].some((path) => /[\\/](?:group|host)_vars(?:[\\/]|$)/.test(path))
    );
  const { before, after } = compareVarsFiles(files, answer);
  return (
    [...before, ...after].some(({ unread, isEncrypted }) => unread !== undefined && !isEncrypted) ||
    (hasPassword(request) && after.some(({ isEncrypted }) => isEncrypted))
  );
}
