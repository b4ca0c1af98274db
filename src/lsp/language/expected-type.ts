/** Finds the declared type of the value at a path, if there is one. */
import type { LocatedDocument } from '../session/session.js';
import { declaredTypeAt, typeBelow } from '../../inventory/types/type-at.js';
import type { Type } from '../../inventory/types/type.js';
import { receiverOf } from '../../inventory/upstream/receivers.js';
import { schemasAt } from './schema-at.js';
import type { CursorStep } from '../complete/completion-target.js';

export function expectedTypeAt(
  located: LocatedDocument,
  path: readonly CursorStep[],
): Type | undefined {
  return variableType(located, path) ?? exportType(located, path) ?? fieldType(located, path);
}

/**
 * Returns `path` relative to the enclosing `vars`, `defaults` or transport `options`; undefined outside them.
 */
export function stepsBelowVars(path: readonly CursorStep[]): readonly CursorStep[] | undefined {
  const [section, , field] = path;
  if (section === 'vars' || section === 'defaults') return path.slice(1);
  if (section === 'tags' && field === 'defaults') return path.slice(3);
  const options = section === 'hosts' || section === 'tags' ? 3 : 2;
  if (path[options - 1] === 'transport' && path[options] === 'options')
    return path.slice(options + 1);
  return (section === 'tags' || section === 'hosts') && field === 'vars'
    ? path.slice(3)
    : undefined;
}

function variableType(
  { analysis, draft }: LocatedDocument,
  path: readonly CursorStep[],
): Type | undefined {
  const steps = draft.kind === 'service_file' ? undefined : stepsBelowVars(path);
  if (steps === undefined) return undefined;
  return declaredTypeAt(analysis.declarations?.variables.variables ?? [], steps);
}

function exportType(
  { analysis, draft }: LocatedDocument,
  [section, name, field, ...rest]: readonly CursorStep[],
): Type | undefined {
  if (draft.kind === 'service_file' || section !== 'exports' || field !== 'value') return undefined;
  const ownExport = analysis.exports.find(
    (exported) => exported.name === name && exported.typeSpan !== undefined,
  );
  return ownExport && typeBelow(ownExport.type, rest);
}

function fieldType({ draft }: LocatedDocument, path: readonly CursorStep[]): Type | undefined {
  const [schema] = schemasAt(draft.kind, path);
  const last = path.at(-1);
  return schema === undefined || typeof last !== 'string' ? undefined : receiverOf(schema, last);
}
