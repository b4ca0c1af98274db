/**
 * Computes the content of one file on a host: a template that is rendered, a file that is copied, or the `content`
 * argument of `copy`. If that fails, this also words the reason, without quoting any value.
 *
 * A content is a list of *segments*: fixed text, values, and *holes* for what only a run knows. So the template
 * `{{ port }} on {{ ansible_fqdn }}` may give `80 on ⟦ansible_fqdn⟧`. The *inputs* of a hole or a failure are the
 * values and files on which it depends. `diff` compares these where it cannot compare text.
 */
import { relativePath } from '../../base/source/relative-path.js';
import type { Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import {
  anything,
  decisive,
  type FileFailure,
  type NamedText,
  type TemplateOptions,
} from '../../formats/jinja/template-files.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { lineOf } from '../playbooks/model.js';
import { keyOfFact } from '../templates/fact-keys.js';
import { isInjectedFact } from '../templates/run-time-names.js';
import type { TemplateScope } from '../templates/scopes.js';
import { isGoAt, isInCode, withoutQuotedWords } from '../templates/syntax-errors.js';
import { nameCulprit, isSpelledOut } from './name-culprit.js';
import { type Engine, givenTemplate, type Rendering } from './engine.js';
import {
  inBrackets,
  notRendered,
  toHole,
  holdsSecret,
  type Content,
  type Inputs,
  type Segment,
  toValueSegment,
} from './model.js';
import type { Renderer } from './renderer.js';
import { tooMuchWork } from '../templates/obstacles.js';

export function renderTemplateAt(
  renderer: Renderer,
  scope: TemplateScope,
  path: string,
  options?: TemplateOptions,
): Content {
  const content = renderer.sources.read(path);
  // A template that cannot be read is one hole, which may depend on any variable.
  if (content.unknown) return copyFile(renderer, path, [anything]);
  // An `{% include %}` in the template also searches the template's folder.
  renderer.sources.enter(path);
  return renderTemplate(renderer, scope, { name: path, text: content.text, options });
}

export function renderTemplate(renderer: Renderer, scope: TemplateScope, file: NamedText): Content {
  const { engine } = renderer;
  return toContent(renderer, scope, file.text, () =>
    engine.render(scope, file, engine.isOldCore ? 'old template' : 'template'),
  );
}

/** A file that cannot be read is one hole, which gets `more` as further inputs. */
export function copyFile({ sources, access }: Renderer, path: string, more: Inputs = []): Content {
  const { inputs, ...content } = sources.read(path);
  const written = relativePath(access.root, path);
  const segment: Segment = content.unknown
    ? toHole(written, content.unknown, [...inputs, ...more])
    : toValueSegment(written, content.text, inputs);
  return { kind: 'copy', segments: [segment] };
}

/** The `content` of `copy`. A map or a list becomes JSON. */
export function renderContentArgument(
  renderer: Renderer,
  scope: TemplateScope,
  node: Node,
): Content {
  const { engine } = renderer;
  if (node.kind === 'string' && !isSensitive(node))
    return toContent(renderer, scope, node.value, () => engine.renderText(scope, node.value));
  // Any other value, and a secret, is passed to `givenTemplate`, a fixed template that only prints it.
  return toContent(renderer, scope, givenTemplate, () => {
    const result = engine.renderText(
      scope,
      givenTemplate,
      engine.convert(node, ['content'], scope),
    );
    // Only a failure has a `kind`. The segments are labelled `content`, and not with the code of the fixed template.
    return 'kind' in result
      ? result
      : result.map((part) => ('written' in part ? { ...part, written: 'content' } : part));
  });
}

/** The text of some segments, in which each hole and each secret is shown by its code, as in `/home/⟦user⟧`. */
export function nameOf(segments: readonly Segment[], mark = inBrackets): string {
  const show = (segment: Segment): string => {
    if (segment.kind === 'text') return segment.text;
    // An `open` segment has branches between which only a run chooses. It is shown by the code of the first.
    if (segment.kind === 'open') return mark(segment.branches[0]?.written ?? '');
    return segment.kind === 'value' && !holdsSecret(segment.inputs)
      ? segment.text
      : mark(segment.written);
  };
  return segments.map(show).join('');
}

/**
 * Runs `render`, which gives the segments of the template `text`, or else a failure, which has a `kind`. A construct
 * that this tool does not support gives a content of the kind `not rendered`. Any other failure gives `fails`.
 */
function toContent(
  renderer: Renderer,
  scope: TemplateScope,
  text: string,
  render: () => Rendering,
): Content {
  const { engine } = renderer;
  const { result, notes } = engine.observe(render);
  if (!('kind' in result)) return toText(result, notes);
  const span = spanOf(renderer, result);
  // The failure may lie in an included template, or in a variable.
  const failingText = result.place?.text ?? '';
  const inputs = traceWords(renderer, scope, `${text},${failingText}`);
  if (result.kind === 'unsupported') {
    const reason = result.isSafeToShow ? result.message : problemsByKind.unsupported;
    return notRendered(span ? `${lineOf(span)}: ${reason}` : reason, inputs);
  }
  // Rendering stops at the first undefined name, so `{{ user }}:{{ port }}` fails for `user` alone. A second attempt
  // takes such names for holes. It gives `⟦user⟧:⟦port⟧`, and lists both names in `excused`.
  const lacksName = result.kind === 'undefined' || result.missingName !== undefined;
  const secondAttempt = lacksName ? engine.leniently(() => engine.observe(render)) : undefined;
  const failure = {
    kind: 'fails',
    message: describeFailure(renderer, result),
    span,
    inputs,
    // A name that no code spells out may be computed from a secret, and is left out.
    missingNames: [...(secondAttempt?.excused ?? [])].filter((name) =>
      isSpelledOut(engine, name, text + failingText),
    ),
    isLimited: result.kind === 'limit',
  } as const;
  if (result.kind !== 'undefined' || secondAttempt === undefined) return failure;
  // The second attempt has failed too, so the template has another problem.
  if ('kind' in secondAttempt.result) return failure;
  // The undefined names are the only problem, so the text with its holes is kept with the failure.
  return {
    ...failure,
    withHoles: {
      names: secondAttempt.excused,
      content: toText(secondAttempt.result, secondAttempt.notes),
    },
  };
}

function toText(segments: readonly Segment[], notes: ReadonlyMap<string, unknown>): Content {
  return { kind: 'text', segments, notes: [...notes.keys()] };
}

/** The inputs of a template that cannot be rendered: its text, and each variable whose name is a word in it. */
export function traceWords({ scopes }: Renderer, scope: TemplateScope, text: string): Inputs {
  const words = [...new Set(text.match(/(?<![\w.])[A-Za-z_]\w*/g))].filter((word) =>
    scope.variables.get(word),
  );
  const inputs = words.map((word) => scopes.traceName(scope, word));
  // `decisive` makes an input of a text, so that `diff` notices when it changes.
  return [decisive('the template', text), inputs];
}

/** Names the expression that fails, and what is wrong with it. It quotes no value. */
export function describeFailure(
  { engine }: Pick<Renderer, 'engine'>,
  failure: FileFailure,
): string {
  const { kind, message, isSafeToShow, subject, place, problem, missingName } = failure;
  if (kind === 'limit') return tooMuchWork.message;
  if (kind === 'syntax') {
    const { text = '', offset = 0 } = place ?? {};
    if (isGoAt(text, offset)) return 'syntax error: this looks like a Go template, not Jinja';
    return `syntax error: ${isInCode(text, offset) ? message : withoutQuotedWords(message)}`;
  }
  // Captures `port` in "'dict object' has no attribute 'port'".
  const key = /has no attribute '([\w-]+)'$/.exec(message)?.[1];
  // `isSafeToShow` says that the engine's message quotes no value, and `subject` is the undefined variable, if any.
  // `nameCulprit` gives the start of the sentence, such as "in `port + 1`, ". A message that names the unsupported
  // construct, the key or the missing name needs no such start.
  if (isSafeToShow && subject === undefined) {
    const namesItsCause = kind === 'unsupported' || (key ?? missingName) !== undefined;
    return namesItsCause ? message : nameCulprit(engine, failure) + (problem ?? message);
  }
  const missing = kind === 'undefined' ? describeMissing(engine, failure, key) : undefined;
  return missing ?? nameCulprit(engine, failure) + (problem ?? problemsByKind[kind]);
}

/** Names the variable or key that is not defined, if code spells it out. Any other name may be computed from a secret. */
function describeMissing(
  engine: Engine,
  { subject, place }: FileFailure,
  key: string | undefined,
): string | undefined {
  const isWritten = (name: string | undefined): name is string =>
    name !== undefined && isSpelledOut(engine, name, place?.text);
  if (!isWritten(subject)) return isWritten(key) ? `a value lacks the key \`${key}\`` : undefined;
  return !engine.controller.injectsFacts && isInjectedFact(subject)
    ? `\`${subject}\` is not defined, because \`inject_facts_as_vars\` is off; write \`ansible_facts.${keyOfFact(subject)}\``
    : `\`${subject}\` is not defined; if a run gives it, add -e ${subject}=VALUE`;
}

/** What is said if the engine has no words that are free of values. */
const problemsByKind = {
  type: 'a value has the wrong type',
  value: 'a value is not valid',
  undefined: 'a variable or key is not defined',
  recursion: 'a template refers to itself',
  unsupported: 'a construct is not supported',
} as const;

/** The position of a failure in its template file. Undefined for a failure in a string of YAML. */
function spanOf({ access }: Renderer, { place }: FileFailure): Span | undefined {
  const source = place?.name
    ? access.files.readIf(place.name, (text) => text.endsWith(place.text))
    : undefined;
  if (source === undefined || place === undefined) return undefined;
  // The rendered text is the end of the file, so the offset counts from where that starts.
  const start = source.text.length - place.text.length + place.offset;
  return { source, start, end: start };
}
