/**
 * Words the finding for a condition that gives another type than a boolean, such as "this condition gives a list from
 * `packages` (site.yml:4), but ansible-core 2.19 and later require a boolean". No message quotes the condition or a
 * value, because either may hold a secret.
 */
import { textOf } from '../../analysis/playbooks/fields.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Advice } from '../../base/diagnostics/suggestion.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import { textAt } from '../../base/source/source.js';
import { writeText } from '../../formats/yaml/advice.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RuleFinding } from '../finding.js';
import type { PossibleType } from './possible-types.js';
import { hintIf } from '../plays/shape-findings.js';

const alwaysTrue = 'which is always true before ansible-core 2.19, and an error since';

const typeNames: Partial<Record<PossibleType['type'], string>> = {
  text: 'a string',
  number: 'a number',
  list: 'a list',
  map: 'a map',
  none: 'null',
  other: 'a number, string or list',
};

/**
 * `broken` are the types other than a boolean that the condition may give. `mayWork` is true if it can also give a
 * boolean, as `enabled and name | length` does while `enabled` is false. Undefined if none of the types is reported.
 * Otherwise it is one of three findings, which are tried in this order:
 *
 *     when: "'a == b'"    always true by mistake
 *     when: probe         gives the whole result of a task
 *     when: packages      gives another type, here a list
 */
export function reportWrongType(
  node: Node,
  keyword: string,
  broken: readonly PossibleType[],
  mayWork: boolean,
): RuleFinding | undefined {
  // A type with `mayLose` comes from a value that another definition may always override, so it is not reported.
  const reportable = broken.filter(({ mayLose }) => !mayLose);
  // A type with `isDoubtful` needs a value that the project does not have. If all types do, the finding is a hint.
  const certain = reportable.filter(({ isDoubtful }) => !isDoubtful);
  // The message is about one type, preferably one with a `mistake`: a condition that is always true by accident, as
  // the string `'false'` is.
  const cause = certain.find(({ mistake }) => mistake) ?? certain[0] ?? reportable[0];
  if (cause === undefined) return undefined;
  const { type, from, mistake, onlyIf } = cause;
  const origin = from && `\`${from.name}\` (${lineOf(from.span)})`;
  const isCertain = certain.length > 0;
  if (isCertain && mistake) return reportAlwaysTrue(node, cause, origin);
  // `isResult` marks the whole result of a task, as in `when: probe` for `when: probe.changed`.
  if (isCertain && broken.every(({ isResult }) => isResult))
    return { diagnostic: reportResult(node, keyword, origin) };
  const what = `${typeNames[type] ?? ''}${origin === undefined ? '' : ` from ${origin}`}`;
  // `onlyIf` is set for the left side of `and` or `or`. `a and b` gives `a` only if that is empty, and `a or b` only if
  // it is not.
  const proviso = onlyIf && ` ${onlyIf === 'empty' ? 'if' : 'unless'} that is empty or 0`;
  const verb = type === 'none' || (mayWork && proviso === undefined) ? 'can give' : 'gives';
  const message = `this condition ${verb} ${what}${proviso ?? ''}, but ansible-core 2.19 and later require a boolean`;
  const finding = diagnostic('lint/broken-condition', node, message, {
    help: advise(node, broken),
  });
  // A whole result is always true, which is a mistake on older cores too.
  const needsNewCore = !certain.some(({ isResult }) => isResult);
  return { diagnostic: hintIf(!isCertain, finding), needsNewCore };
}

/** The finding for a condition that is true by mistake. `origin` names the variable that gives the value. */
function reportAlwaysTrue(
  node: Node,
  cause: PossibleType,
  origin: string | undefined,
): RuleFinding {
  const [what, help] = explainMistake(cause, origin);
  const message = `${what}, ${alwaysTrue}`;
  // Without `forGate`, `diff --fail-on` would print the general sentence for this code, which is about strings.
  const forGate =
    cause.type === 'map'
      ? { cause: 'YAML reads a condition as a map, which is always true.' }
      : undefined;
  return {
    diagnostic: diagnostic('lint/always-true-condition', node, message, { help, forGate }),
    // The value itself may be reported as `lint/false-as-string`, which makes this finding needless. Findings are
    // matched by code and place, so the message is empty.
    explainedBy: cause.from ? [diagnostic('lint/false-as-string', cause.from.span, '')] : [],
  };
}

/** Maps a keyword to the test that it probably means if it is given the whole result of a task. */
const testsOfResult: Partial<Record<string, string>> = {
  failed_when: ' is failed',
  until: ' is succeeded',
  that: ' is succeeded',
};

function reportResult(node: Node, keyword: string, origin = 'of a task'): Diagnostic {
  const message = `this condition gives the whole result ${origin}, ${alwaysTrue}`;
  const test = testsOfResult[keyword] ?? '.changed';
  const name = textAt(node);
  return diagnostic('lint/broken-condition', node, message, {
    help: /^\w+$/.test(name) ? writeText(name + test) : `test a part of it, as in \`X${test}\``,
    forGate: {
      cause: `A condition gives the whole result of a task, ${alwaysTrue}.`,
    },
  });
}

/** Says why a value is true by mistake, and how to correct it. `origin` names the variable that gives it. */
function explainMistake(
  { type, mistake }: PossibleType,
  origin = 'this condition',
): readonly [what: string, help: string] {
  if (mistake === 'false-word')
    return [
      `${origin} gives a word such as \`false\` or \`no\` as a string`,
      'make the value a boolean, or convert it with `| bool`',
    ];
  if (mistake === 'expression')
    return [`${origin} gives an expression as a string`, 'put that value in `{{ }}`'];
  return type === 'map'
    ? ['YAML reads this condition as a map', 'put the whole condition in quotes']
    : [
        'a string literal decides this condition',
        'remove the inner quotes, or compare the string with a value',
      ];
}

/** The help for a condition. Where it is safe, it comes with an edit that wraps the condition in `(…) is truthy`. */
function advise(node: Node, broken: readonly PossibleType[]): Advice | string {
  const text = textOf(node) ?? textAt(node);
  if (text === '') return 'remove the empty condition';
  if (isTemplated(text)) return 'remove the `{{ }}`, and compare the value, as in `X | length > 0`';
  // `is truthy` would keep a mistake, or change the meaning of a value that older versions converted to another type.
  if (broken.some(({ mistake, wasConverted }) => mistake !== undefined || wasConverted))
    return 'compare the value, as in `X | int > 0` or `X | length > 0`, or use `| bool` for a word such as `true`';
  const written = textAt(node).trimEnd();
  // Splits off the quotes of YAML, so that `"a or b"` becomes `"(a or b) is truthy"`.
  const [, quote = '', inner = ''] = /^(["']?)(.*)\1$/.exec(written) ?? [];
  // A block scalar, or one of several lines, becomes one quoted line.
  const replacement =
    inner === '' || /^[|>]/.test(written)
      ? JSON.stringify(`(${text.trim()}) is truthy`)
      : `${quote}(${inner}) is truthy${quote}`;
  // The edit would repeat a password that the condition compares with.
  const hasSecret = /["']/.test(text) && text.split(/\W+/).some((word) => classifyName(word));
  // The place of an argument in the form `that=…` is the whole line.
  const isInLine = /\bthat=(?!=)/.test(written);
  const hasAnchorOrTag = /^[&!]/.test(written);
  return {
    text: 'write `(X) is truthy`, where X is the condition, to keep its meaning',
    suggestionsAt: (span) =>
      hasSecret || isInLine || hasAnchorOrTag
        ? []
        : [{ span: { ...span, end: span.start + written.length }, replacement, isCertain: false }],
  };
}
