/** The calls that only a template file can make: macros, `namespace`, changing a list, and lookups of the project's files. */
import { truthy } from '../compare.js';
import { JinjaError, fail, failWithSafeMessage } from '../error.js';
import { stopAt } from '../interpreter.js';
import { shortName } from '../registry.js';
import { force, requireDefined, type Arguments } from '../run.js';
import { holdsTemplate } from '../template-markers.js';
import { dictOf, isDict, list, type Callable, type Raw, type Value } from '../values.js';
import { searchesWholeNames, unwrap } from '../vars-lookup.js';
import { noteValue } from './capture.js';
import { joinSegments, type Frame } from './frame.js';
import { listItems } from './list-items.js';
import { findMacro, renderMacro, renderWhole } from './other-files.js';
import { fileLayout } from './parse-file.js';
import type { Segment } from './segments.js';

export function callInFile(frame: Frame, callee: Callable, args: Arguments): Value | undefined {
  const macro = findMacro(callee);
  if (macro !== undefined) {
    const output: Segment[] = [];
    renderMacro(macro, args, output);
    return joinSegments(frame, output);
  }
  // What only may be added to a list decides what the list becomes.
  if (
    callee.self !== undefined &&
    frame.mutations.findDoubts() &&
    /^(?:append|extend|update)$/.test(callee.name)
  )
    noteValue(frame, '', list([callee, ...args.positional, dictOf(args.named)]));
  if (callee.self !== undefined) return frame.mutations.call(callee, args);
  if (callee.name === 'namespace' && args.positional.length === 0)
    return { ...dictOf(args.named), isNamespace: true };
  return /^(?:lookup|query|q)$/.test(callee.name) ? lookUp(frame, callee, args) : undefined;
}

function lookUp(frame: Frame, callee: Callable, args: Arguments): Value | undefined {
  const [given, ...written] = args.positional;
  const plugin = typeof given === 'string' ? shortName(given) : 'vars';
  if (plugin === 'vars' || searchesWholeNames(plugin, written)) return undefined;
  const terms = written.map((term) => fillTerm(frame, requireDefined(term)));
  const wantsList = callee.name !== 'lookup' || truthy(args.named.get('wantlist') ?? false);
  const isText = plugin === 'file' || plugin === 'template';
  const [term, ...others] = terms;
  const results =
    isText && typeof term === 'string' && others.length === 0
      ? readFile(frame, plugin, term, args.named)
      : listWithOptions(frame, plugin, terms, args.named);
  if (results !== undefined && wantsList) return list(results);
  if (results?.length === 0 && isText) return null;
  // The order of several files is that of the disk.
  if (results !== undefined && (results.length < 2 || plugin !== 'fileglob'))
    return unwrap(results.map((result) => force(frame.run, result)));
  noteValue(frame, '', list(terms));
  return stopAt({
    kind: 'unknown',
    reason: `\`${callee.name}\` is not available`,
    subject: callee.name,
  });
}

/** Undefined if an option may change the items. */
function listWithOptions(
  frame: Frame,
  plugin: string,
  terms: readonly Raw[],
  options: Arguments['named'],
): readonly Raw[] | undefined {
  const isPlain = [...options.keys()].every((key) => key === 'wantlist' || key === 'errors');
  return isPlain ? listItems(frame, plugin, terms) : undefined;
}

/** Ansible evaluates a template in a term. */
function fillTerm(frame: Frame, term: Value): Value {
  if (typeof term !== 'string' || !holdsTemplate(term)) return term;
  try {
    return joinSegments(
      frame,
      renderWhole(freshFrame(frame), { name: '', text: term }, 'argument'),
    );
  } catch (error) {
    // The term may be computed from a secret, so the lookup is named in place of the term's code.
    if (error instanceof JinjaError) error.culprit = undefined;
    throw error;
  }
}

function freshFrame(frame: Frame): Frame {
  return { ...frame, locals: new Map(), blocks: new Map(), output: [], layout: fileLayout };
}

function readFile(
  frame: Frame,
  plugin: 'file' | 'template',
  name: string,
  options: Arguments['named'],
): readonly Raw[] | undefined {
  const isKnown = (key: string): boolean =>
    /^(?:errors|wantlist|rstrip|template_vars|convert_data)$/.test(key);
  if (frame.finder === undefined || ![...options.keys()].every(isKnown)) return undefined;
  const file = frame.finder.load(plugin, name);
  if (file === undefined)
    return (options.get('errors') ?? 'strict') === 'strict'
      ? failWithSafeMessage('value', `the lookup \`${plugin}\` does not find its file`)
      : [];
  if (plugin === 'file')
    return [truthy(options.get('rstrip') ?? true) ? file.text.trimEnd() : file.text];
  const inner = freshFrame(frame);
  const given = requireDefined(options.get('template_vars') ?? dictOf([]));
  if (!isDict(given)) return fail('type', '`template_vars` must be a dict');
  for (const { key, value } of given.entries.values())
    if (typeof key === 'string') inner.locals.set(key, value);
  const segments = renderWhole(inner, file, 'lookup');
  const rendering = { segments, hasGivenVariables: given.entries.size > 0 };
  frame.host.inputs().push({ kind: 'rendered', name: '', text: '', rendering });
  return [joinSegments(frame, segments)];
}
