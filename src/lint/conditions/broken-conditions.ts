/**
 * Finds the conditions whose result is not a boolean, which ansible-core 2.19 rejects:
 *
 *     when: packages             # a list
 *     when: packages and flag    # a boolean, unless the list is empty
 *
 * The second is a warning if the project sets `packages` to an empty value, and a hint if only a run decides. The
 * string `false` in an INI file is left to `lint/false-as-string`. A condition that works, but has `{{ }}`, is passed
 * to `templated-conditions.ts`.
 */
import { parseText } from '../../analysis/jinja/parse-code.js';
import { itemsAt, itemsOf, textOf } from '../../analysis/playbooks/fields.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { counted } from '../../base/text/counted.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ExpressionNode } from '../../formats/jinja/expressions.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { isShown } from '../is-shown.js';
import { isThirdParty } from '../plays/third-party.js';
import { inferOperand, parseValue, type LookUp } from './infer-type.js';
import { isBroken, type PossibleType } from './possible-types.js';
import { checkTemplatedCondition } from './templated-conditions.js';
import { ofValue, openVariableTypes } from './variable-types.js';
import { listConditions, type Conditions } from './written-conditions.js';
import { reportWrongType } from './report-wrong-type.js';
import { findSoleOutput } from '../../analysis/templates/parse-template.js';

export function findBrokenConditions(
  files: LintedFiles,
  { hosts }: { readonly hosts?: LintedHosts | undefined },
): readonly RuleFinding[] {
  const { project } = files;
  const lookUpFor = openVariableTypes(files, hosts);
  const shown = listConditions(project).filter(({ value }) => isShown(files, value));
  // A YAML alias repeats a condition, which is reported once.
  const findings = firstOfEach(shown, ({ value }) => value).flatMap((conditions) =>
    check(conditions, lookUpFor(conditions)),
  );
  // In installed roles, hints are dropped, and all warnings get the same `fold.key`, which joins them into one.
  return findings.flatMap((reported): RuleFinding | [] => {
    const { diagnostic: finding } = reported;
    if (!isThirdParty(project, finding.span.source.path)) return reported;
    if (finding.severity === 'hint') return [];
    // `describe` gets one name for each joined finding, and only counts them. So `['']` words a single finding.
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

/**
 * A guard is a condition that Ansible evaluates before this one, and that may rule a value out, as `x is not none`
 * does. Only the nearest guards count, so that the work stays linear.
 */
const maxGuards = 20;

/**
 * Checks each condition of one keyword, with the `when` of its play and blocks and the earlier items as its guards.
 * `lookUp` gives the types that a variable may have.
 */
function check(conditions: Conditions, lookUp: LookUp): readonly RuleFinding[] {
  const { keyword, value, owners } = conditions;
  // `owners` are the play, the blocks, and last the task. The `when` of the task guards all its other keywords.
  const guardOwners = keyword === 'when' ? owners.slice(0, -1) : owners;
  let guards = guardOwners
    .flatMap((owner) => itemsAt(owner, 'when').slice(-maxGuards))
    .flatMap((node) => parseCondition(node) ?? []);
  return itemsOf(value).flatMap((node) => {
    const expression = parseCondition(node);
    if (expression === undefined && hasInnerTemplate(node))
      return { diagnostic: reportInnerTemplate(node), needsNewCore: true };
    const isWholeAssertion = keyword === 'that' && node === value;
    const possibleTypes = expression
      ? inferOperand(expression, { lookUp, guards })
      : inferOther(node, isWholeAssertion, lookUp);
    // This condition guards the later items of the list.
    guards = (expression ? [...guards, expression] : guards).slice(-maxGuards);
    // A type is broken if it is certainly no boolean. In `assert`, an empty value does not count: the assertion is
    // meant to fail on it, and does so in every version.
    const broken = possibleTypes.filter(
      (possible) =>
        isBroken(possible) &&
        !(keyword === 'that' && (possible.type === 'none' || possible.onlyIf === 'empty')),
    );
    // Whether the condition can also give a boolean. `mayLose` marks a value that another definition may always
    // override.
    const mayWork = possibleTypes.some(
      ({ type, mayLose }) => mayLose !== true && (type === 'boolean' || type === 'unknown'),
    );
    return (
      reportWrongType(node, keyword, broken, mayWork) ?? checkTemplatedCondition(node, lookUp) ?? []
    );
  });
}

function parseCondition(node: Node): ExpressionNode | undefined {
  return node.kind === 'string' ? findSoleOutput(parseText(node.value, 'expression')) : undefined;
}

/**
 * Whether `{{ }}` is only a part of a condition, as in `{{ port }} > 80`. Inside a string literal it does not count,
 * since there it is valid and only deprecated.
 */
function hasInnerTemplate(node: Node): boolean {
  const text = node.kind === 'string' ? node.value.trim() : '';
  const code = text.replace(/'[^']*'|"[^"]*"/g, '');
  if (!code.includes('{{')) return false;
  // The `{{ }}` is only a part if the text does not both start and end with a tag, or if it has several outputs.
  if (!/^\{[{%#]/.test(text) || !/[}%#]\}$/.test(text)) return true;
  return parseValue(text).filter(({ type }) => type === 'output').length > 1;
}

function reportInnerTemplate(node: Node): Diagnostic {
  const fault = 'has `{{ }}` inside its expression, which is an error since ansible-core 2.19';
  return diagnostic('lint/broken-condition', node, `this condition ${fault}`, {
    help: 'remove the `{{ }}`; if they give the name of a variable, write `lookup("vars", NAME)`',
    forGate: { cause: `A condition ${fault}.` },
  });
}

/**
 * The types of a condition that is no Jinja expression: an empty text, a map, a number, or a template. A template may
 * give text, which Ansible then evaluates, and for the whole `that` of `assert` also a list (`takesList`).
 */
function inferOther(node: Node, takesList: boolean, lookUp: LookUp): readonly PossibleType[] {
  if (textOf(node) === '') return [{ type: 'none' }];
  if (node.kind === 'map') return [{ type: 'map', mistake: 'quoted' }];
  if (node.kind === 'int' || node.kind === 'float') return [{ type: 'number' }];
  if (node.kind !== 'string') return [];
  return ofValue(node, lookUp).filter(
    ({ type }) => ['map', 'number', 'none'].includes(type) || (type === 'list' && !takesList),
  );
}
