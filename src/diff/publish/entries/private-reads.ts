/** What a task reads at its place, and which of that must stay hidden because of its call. */
import { isPrivate } from '../../../analysis/questions/catalog/make-call.js';
import { traceName } from '../../../analysis/questions/catalog/stops.js';
import type { Step } from '../../../analysis/questions/plays/steps.js';
import { isSecretFile } from '../../../base/secrecy/secret-files.js';
import { listInputs } from '../../../formats/jinja/template-files.js';
import type { Publicity } from '../publicity.js';
import type { Reader } from '../publish-written.js';
import type { CatalogDiff, Difference } from '../../tasks/differences.js';
import { inputsOfCall, variableOf } from '../../tasks/context/call-inputs.js';

/** A step of the new side, as one host sees it. */
export function toReader({ catalogs }: CatalogDiff, step: Step, host: string): Reader {
  return { step, trace: (name) => traceName(catalogs.new, step, host, name) };
}

/**
 * Extends the rules on what may be printed. They then also hide each variable that a new call reads under `no_log`, or
 * while it writes a file of secrets.
 */
export function withPrivateReads(
  publicity: Publicity,
  differences: readonly Difference[],
): Publicity {
  const calls = new Set(differences.flatMap((difference) => difference.calls.new ?? []));
  const inputs = [...calls]
    .filter(
      ({ keywords, files }) => isPrivate(keywords) || files.some(({ path }) => isSecretFile(path)),
    )
    .map(inputsOfCall);
  const hidden = new Set(listInputs(inputs).map(variableOf));
  return {
    ...publicity,
    isSecret: (input) => publicity.isSecret(input) || hidden.has(variableOf(input)),
  };
}
