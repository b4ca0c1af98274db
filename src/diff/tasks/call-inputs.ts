/** Which variables a call has used, and which of these must stay hidden because of the call. */
import { isPrivate } from '../../analysis/questions/catalog/make-call.js';
import type { Call } from '../../analysis/questions/catalog/model.js';
import { traceName } from '../../analysis/questions/catalog/stops.js';
import type { Step } from '../../analysis/questions/plays/steps.js';
import { isSecretFile } from '../../base/secrecy/secret-files.js';
import { inputsOf, listInputs, type Inputs } from '../../formats/jinja/template-files.js';
import type { Publicity } from '../publish/publish-lines.js';
import type { Reader } from '../publish/publish-written.js';
import { inputsOfArguments } from './describe-calls.js';
import type { CatalogDiff, Difference } from './differences.js';

/** The inputs of a call: those of its arguments, its keywords and the contents of its files. */
export function inputsOfCall(call: Call): Inputs {
  return [
    inputsOfArguments(call),
    call.files.map(({ content }) => inputsOf('segments' in content ? content.segments : [])),
  ];
}

/** A step of the new side, as one host sees it. */
export function toReader({ catalogs }: CatalogDiff, step: Step, host: string): Reader {
  return { step, trace: (name) => traceName(catalogs.new, step, host, name) };
}

/** The variable in the name of an input, such as `db` in `db.port`. */
export function variableOf({ name }: { readonly name: string }): string {
  return name.replace(/\W.*/s, '');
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
