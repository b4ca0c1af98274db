/**
 * Finds the conditions whose result is not a boolean, which ansible-core 2.19 rejects.
 * `packages and flag` is a boolean unless the list is empty: that is a warning if the project has an empty
 * value, and a hint if only a run decides. The string `false` in an INI file is left to `lint/false-as-string`.
 * A condition that works, but has `{{ }}`, is passed to `templated-conditions.ts`.
 */
import { parseText } from '../../analysis/jinja/parse-code.js';
import { itemsOf, textOf } from '../../analysis/playbooks/fields.js';
import { lineOf } from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { addIfNew } from '../../base/data/arrays.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Advice } from '../../base/diagnostics/suggestion.js';
import { classifyName } from '../../base/secrecy/secret-names.js';
import { textAt } from '../../base/source/source.js';
import { counted } from '../../base/text/counted.js';
import { writeText } from '../../formats/yaml/advice.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ExpressionNode } from '../../formats/jinja/expressions.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isShown } from '../is-shown.js';
import { isThirdParty } from '../plays/third-party.js';
import { asHint } from '../seriousness.js';
import { inferOperand, parseValue, type Context } from './infer-type.js';
import { isBroken, type Possible } from './possible-types.js';
import { checkTemplatedCondition } from './templated-conditions.js';
import { ofValue, openVariableTypes } from './variable-types.js';
import { listConditions, type Conditions } from './written-conditions.js';

export function findBrokenConditions(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly RuleFinding[] {
  const { project } = files.use;
  const variablesOf = openVariableTypes(files, hosts);
  // An alias repeats a condition, which is reported once.
  const seen = new Set<Node>();
  const findings = listConditions(project)
    .filter(({ value }) => isShown(files, value) && addIfNew(seen, value))
    .flatMap((conditions) => check(conditions, variablesOf(conditions)));
  return findings.flatMap((reported): RuleFinding | [] => {
    const { diagnostic: finding } = reported;
    if (!isThirdParty(project, finding.span.source.path)) return reported;
    if (finding.severity === 'hint') return [];
    const describe = ({ length }: readonly string[]): string =>
      `ansible-core 2.19 and later reject ${counted(length, 'condition')} in installed roles`;
    return {
      diagnostic: diagnostic('lint/installed-condition', finding.span, describe(['']), {
        help: 'update the roles, or run `lint` in the repository of a role to list its conditions',
      }),
      fold: { key: '', name: '', describe, isBrief: true },
    };
  });
}

/** Only the nearest tests are searched for one that keeps a value away, so the work stays linear. */
const maxGuards = 20;

function check(conditions: Conditions, lookUp: Context['lookUp']): readonly RuleFinding[] {
  const { keyword, value, owners } = conditions;
  const before = keyword === 'when' ? owners.slice(0, -1) : owners;
  let guards = before
    .flatMap((owner) => itemsOf(nodeAt(owner, 'when')).slice(-maxGuards))
    .flatMap((node) => parseCondition(node) ?? []);
  return itemsOf(value).flatMap((node) => {
    const expression = parseCondition(node);
    if (expression === undefined && hasInnerTemplate(node))
      return { diagnostic: reportInnerTemplate(node), needsNewCore: true };
    const possibles = expression
      ? inferOperand(expression, { lookUp, guards })
      : inferOther(node, keyword === 'that' && node === value, lookUp);
    guards = [...guards, expression ?? []].flat().slice(-maxGuards);
    // An assertion of an empty value has always failed.
    const broken = possibles.filter(
      (one) =>
        isBroken(one) && !(keyword === 'that' && (one.type === 'none' || one.onlyIf === 'empty')),
    );
    const mayWork = possibles.some(
      ({ type, mayLose }) => mayLose !== true && (type === 'boolean' || type === 'unknown'),
    );
    return report(node, keyword, broken, mayWork) ?? checkTemplatedCondition(node, lookUp) ?? [];
  });
}

function parseCondition(node: Node): ExpressionNode | undefined {
  const [only] = node.kind === 'string' ? parseText(node.value, 'expression').statements : [];
  return only?.type === 'output' ? only.value : undefined;
}

/** Only a whole condition can be a template. Inside a string literal, `{{` is valid and only deprecated. */
function hasInnerTemplate(node: Node): boolean {
  const text = node.kind === 'string' ? node.value.trim() : '';
  const code = text.replace(/'[^']*'|"[^"]*"/g, '');
  if (!code.includes('{{')) return false;
  if (!/^\{[{%#]/.test(text) || !/[}%#]\}$/.test(text)) return true;
  return parseValue(text).filter(({ type }) => type === 'output').length > 1;
}

function reportInnerTemplate(node: Node): Diagnostic {
  const message =
    'this condition has `{{ }}` inside its expression, which is an error since ansible-core 2.19';
  return diagnostic('lint/broken-condition', node, message, {
    help: 'remove the `{{ }}`; if they give the name of a variable, write `lookup("vars", NAME)`',
    forGate: {
      cause:
        'A condition has `{{ }}` inside its expression, which is an error since ansible-core 2.19.',
    },
  });
}

/** For a condition that is no expression. Ansible evaluates the text that a template gives, and `assert` a list too. */
function inferOther(
  node: Node,
  takesList: boolean,
  lookUp: Context['lookUp'],
): readonly Possible[] {
  if (textOf(node) === '') return [{ type: 'none' }];
  if (node.kind === 'map') return [{ type: 'map', mistake: 'quoted' }];
  if (node.kind === 'int' || node.kind === 'float') return [{ type: 'number' }];
  if (node.kind !== 'string' || !isTemplated(node.value)) return [];
  return ofValue(node, lookUp).filter(
    ({ type }) => ['map', 'number', 'none'].includes(type) || (type === 'list' && !takesList),
  );
}

const typeNames: Partial<Record<Possible['type'], string>> = {
  text: 'a string',
  number: 'a number',
  list: 'a list',
  map: 'a map',
  none: 'null',
  other: 'a number, string or list',
};

/**
 * No message quotes the condition or a value, because either may hold a secret. `mayWork` is true if the condition can
 * also give a boolean, as `enabled and name | length` does while `enabled` is false.
 */
function report(
  node: Node,
  keyword: string,
  broken: readonly Possible[],
  mayWork: boolean,
): RuleFinding | undefined {
  const counting = broken.filter(({ mayLose }) => mayLose !== true);
  const certain = counting.filter(({ isDoubtful }) => isDoubtful !== true);
  const cause = certain.find(({ mistake }) => mistake) ?? certain[0] ?? counting[0];
  if (cause === undefined) return undefined;
  const { type, from, mistake, onlyIf } = cause;
  const origin = from && `\`${from.name}\` (${lineOf(from.span)})`;
  if (mistake !== undefined && certain.length > 0) {
    const [what, help] = explainMistake(cause, origin);
    const message = `${what}, which is always true before ansible-core 2.19, and an error since`;
    // The sentence of the catalogue is about strings.
    const forGate =
      type === 'map'
        ? { cause: 'YAML reads a condition as a map, which is always true.' }
        : undefined;
    return {
      diagnostic: diagnostic('lint/always-true-condition', node, message, { help, forGate }),
      // In an INI file, the value has a finding of its own.
      explainedBy: from ? [diagnostic('lint/false-as-string', from.span, '')] : [],
    };
  }
  if (certain.length > 0 && broken.every(({ isResult }) => isResult))
    return { diagnostic: reportResult(node, keyword, origin) };
  const what = `${typeNames[type] ?? ''}${origin === undefined ? '' : ` from ${origin}`}`;
  const when =
    onlyIf && (onlyIf === 'empty' ? ' if that is empty or 0' : ' unless that is empty or 0');
  const verb = type === 'none' || (mayWork && when === undefined) ? 'can give' : 'gives';
  const message = `this condition ${verb} ${what}${when ?? ''}, but ansible-core 2.19 and later require a boolean`;
  const finding = diagnostic('lint/broken-condition', node, message, {
    help: advise(node, broken),
  });
  // A whole result is always true, which is a mistake on older cores too.
  const needsNewCore = !certain.some(({ isResult }) => isResult);
  return { diagnostic: certain.length === 0 ? asHint(finding) : finding, needsNewCore };
}

const testsOfResult: Partial<Record<string, string>> = {
  failed_when: ' is failed',
  until: ' is succeeded',
  that: ' is succeeded',
};

function reportResult(node: Node, keyword: string, origin = 'of a task'): Diagnostic {
  const message = `this condition gives the whole result ${origin}, which is always true before ansible-core 2.19, and an error since`;
  const test = testsOfResult[keyword] ?? '.changed';
  const name = textAt(node);
  return diagnostic('lint/broken-condition', node, message, {
    help: /^\w+$/.test(name) ? writeText(name + test) : `test a part of it, as in \`X${test}\``,
    forGate: {
      cause:
        'A condition gives the whole result of a task, which is always true before ansible-core 2.19, and an error since.',
    },
  });
}

function explainMistake({ type, mistake }: Possible, origin?: string): readonly [string, string] {
  if (mistake === 'false-word')
    return [
      `${origin ?? 'this condition'} gives a word such as \`false\` or \`no\` as a string`,
      'make the value a boolean, or convert it with `| bool`',
    ];
  if (mistake === 'expression')
    return [
      `${origin ?? 'this condition'} gives an expression as a string`,
      'put that value in `{{ }}`',
    ];
  return type === 'map'
    ? ['YAML reads this condition as a map', 'put the whole condition in quotes']
    : [
        'a string literal decides this condition',
        'remove the inner quotes, or compare the string with a value',
      ];
}

function advise(node: Node, broken: readonly Possible[]): Advice | string {
  const text = textOf(node) ?? textAt(node);
  if (text === '') return 'remove the empty condition';
  if (isTemplated(text)) return 'remove the `{{ }}`, and compare the value, as in `X | length > 0`';
  if (broken.some(({ mistake, wasConverted }) => mistake !== undefined || wasConverted === true))
    return 'compare the value, as in `X | int > 0` or `X | length > 0`, or use `| bool` for a word such as `true`';
  const written = textAt(node).trimEnd();
  const [, quote = '', inner = ''] = /^(["']?)(.*)\1$/.exec(written) ?? [];
  const replacement =
    inner === '' || /^[|>]/.test(written)
      ? JSON.stringify(`(${text.trim()}) is truthy`)
      : `${quote}(${inner}) is truthy${quote}`;
  // The edit would repeat a password that the condition compares with.
  const hasSecret = /["']/.test(text) && text.split(/\W+/).some((word) => classifyName(word));
  // The place of an argument in the form `that=…` is the whole line.
  const isInLine = /\bthat=(?!=)/.test(written);
  return {
    text: 'write `(X) is truthy`, where X is the condition, to keep its meaning',
    suggestionsAt: (span) =>
      hasSecret || isInLine || /^[&!]/.test(written)
        ? []
        : [{ span: { ...span, end: span.start + written.length }, replacement, isCertain: false }],
  };
}
