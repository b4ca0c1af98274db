/**
 * Adds the fields of a draft to the survey of its records, so that `refresh --suggest` keeps their names and
 * expressions. A field that reads one key takes the place of that key. Any other is evaluated for each record.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Answer } from '../../inventory/host-sources/answer.js';
import { foldColumn } from '../../inventory/host-sources/check-paths.js';
import { parseKeyPath, writeKeyPath } from '../../inventory/host-sources/key-path.js';
import { pickFields } from '../../inventory/host-sources/pick-fields.js';
import type { HostSource, SourceField } from '../../inventory/model/host-source.js';
import { textOf } from '../../inventory/model/read.js';
import { builtIn } from '../../inventory/types/type.js';
import { warnOfDropped } from './suggest-messages.js';
import { withSingleQuotes, type Survey, type SurveyedKey } from './survey-records.js';

/** `answer` has only the surveyed records. A field that gives no values is left out, with a warning. */
export function addDeclaredKeys(
  hostSource: HostSource,
  answer: Answer,
  survey: Survey,
): Outcome<Survey> {
  const computed: SurveyedKey[] = [];
  const replaced = new Map<SurveyedKey, SurveyedKey[]>();
  const diagnostics: Diagnostic[] = [];
  for (const field of survey.count === 0 ? [] : hostSource.fields) {
    const key = findKey(survey, field);
    if (key !== undefined) {
      replaced.set(key, [...(replaced.get(key) ?? []), { ...key, field }]);
      continue;
    }
    const evaluated = evaluateField(hostSource, answer, field);
    if (evaluated.ok) computed.push(evaluated.value);
    else diagnostics.push(warnOfDropped(field, evaluated.error));
  }
  const keys = [...computed, ...survey.keys.flatMap((key) => replaced.get(key) ?? key)];
  return { value: { ...survey, keys }, diagnostics };
}

function findKey({ keys, isText }: Survey, { name, from }: SourceField): SurveyedKey | undefined {
  const path = from === undefined ? ([name] as const) : parseKeyPath(from.value);
  return keys.find((key) => {
    if (path === undefined) return withSingleQuotes(key.from) === from?.value;
    return isText
      ? foldColumn(key.path[0]) === foldColumn(path[0])
      : key.from === writeKeyPath(path);
  });
}

/** Fails with the reason why the field cannot be kept. */
function evaluateField(
  hostSource: HostSource,
  answer: Answer,
  field: SourceField,
): Result<SurveyedKey> {
  const fields = [{ ...field, type: builtIn('any'), separators: undefined }];
  const picked = pickFields(hostSource, answer, { where: undefined, fields });
  const error = picked.diagnostics.find(({ severity }) => severity === 'error');
  if (error !== undefined) return fail(error.message);
  const values = picked.value
    .flatMap((record) => record.values)
    .filter((value) => value.kind !== 'null' && textOf(value) !== '');
  if (values.length === 0) return fail('no record gives it a value');
  const word = foldColumn(field.name);
  const from = field.from?.value ?? writeKeyPath([field.name]);
  return ok({ path: [field.name], from, word, words: word, values, field, isComputed: true });
}
