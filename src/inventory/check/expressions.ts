/** Checks that the expressions in the `ansible` section parse and define valid names. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import {
  conditionAt,
  expressionAt,
  templateAt,
  helpOfError,
  type ParseResult,
} from '../../formats/jinja/expressions.js';
import type { AnsibleOptions, KeyedGroup, NamedExpression } from '../model/inventory.js';
import { safeName } from '../model/safe-name.js';
import { writeName } from '../../formats/yaml/advice.js';
import { spanWithin } from '../../base/source/span-within.js';
import type { Spanned } from '../../base/source/source.js';

/** Reports the errors in expressions that can be found without evaluating them on a host. */
export function checkExpressions({ compose, groups, keyedGroups }: AnsibleOptions): Diagnostic[] {
  return [
    ...compose.flatMap((variable) => [
      ...checkName(variable),
      ...checkText(`the expression for \`${variable.name}\``, variable.expression, expressionAt),
    ]),
    ...groups.flatMap((condition) => [
      ...checkGroup(condition),
      ...checkText(
        `the condition of group \`${condition.name}\``,
        condition.expression,
        conditionAt,
      ),
    ]),
    ...keyedGroups.flatMap(checkKeyedGroup),
  ];
}

function checkName(variable: NamedExpression): Diagnostic[] {
  const { name } = variable;
  if (name === '')
    return [diagnostic('check/compose-name', variable, 'the name of a variable is empty')];
  if (safeName(name) === name) return [];
  return [
    diagnostic(
      'check/compose-name',
      variable,
      `\`${name}\` is not a valid variable name in Ansible`,
      { help: writeName(name, safeName(name)) },
    ),
  ];
}

function checkGroup(group: NamedExpression): Diagnostic[] {
  return group.name === ''
    ? [diagnostic('schema/invalid-name', group, 'the name of a group is empty')]
    : [];
}

function checkKeyedGroup({
  key,
  parentGroup,
  defaultValue,
  trailingSeparatorSpan,
}: KeyedGroup): Diagnostic[] {
  const diagnostics = [
    ...checkText('the key of this keyed group', key, expressionAt),
    ...(parentGroup === undefined
      ? []
      : checkText('the parent of this keyed group', parentGroup, templateAt)),
  ];
  if (defaultValue !== undefined && trailingSeparatorSpan !== undefined) {
    diagnostics.push(
      diagnostic(
        'check/keyed-group',
        trailingSeparatorSpan,
        '`trailing_separator` and `default_value` are mutually exclusive',
        {
          related: [{ span: defaultValue.span, message: 'the default value is set here' }],
          help: 'keep one of them',
        },
      ),
    );
  }
  return diagnostics;
}

function checkText(
  subject: string,
  text: Spanned<string>,
  parse: (text: Spanned<string>) => ParseResult<unknown>,
): Diagnostic[] {
  const parsed = parse(text);
  if (parsed.ok) return [];
  const { error } = parsed;
  const problem = error.kind === 'unsupported' ? 'cannot be used' : 'is invalid';
  return [
    diagnostic(
      'check/expression',
      spanWithin(text, error),
      `${subject} ${problem}: ${error.message}`,
      { help: helpOfError(error) },
    ),
  ];
}
