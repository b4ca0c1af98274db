/** Filters for undefined values, truth values and types. */
import type { BoundArguments, Definitions } from '../bind.js';
import { equals, truthy } from '../compare.js';
import { fail, JinjaError } from '../error.js';
import { repr } from '../repr.js';
import { requireDefined, type Run } from '../run.js';
import { isUndefined, typeName, type Value } from '../values.js';
import { typeInWords } from '../problems.js';

function orDefault(_run: Run, value: Value, args: BoundArguments): Value {
  const boolean = args.or('boolean', false);
  if (typeof boolean !== 'boolean')
    return fail('type', `the argument \`boolean\` must be a bool, not ${typeName(boolean)}`, {
      problem: `the second argument must be a boolean, not ${typeInWords(boolean)}`,
      isOfNewCores: true,
    });
  const missing = args.or('default_value', '');
  if (isUndefined(value)) return value.failure === undefined ? missing : value;
  return boolean && !truthy(value) ? missing : value;
}

function mandatory(_run: Run, value: Value, args: BoundArguments): Value {
  if (!isUndefined(value) || value.failure !== undefined) return value;
  const message = args.passed('msg');
  const hasMessage = message !== undefined && message !== null;
  const named = value.name === undefined ? '' : ` '${value.name}'`;
  const error = new JinjaError(
    'value',
    hasMessage ? args.asText('msg') : `Mandatory variable${named} not defined.`,
  );
  error.isSafeToShow = !hasMessage && (named === '' || value.isSafeToShow === true);
  if (!error.isSafeToShow) error.problem = 'the value is not defined';
  error.missingName = value.subject ?? value.name;
  throw error;
}

function ternary(_run: Run, value: Value, args: BoundArguments): Value {
  const resolved = requireDefined(value);
  const noneValue = args.or('none_val', null);
  if (resolved === null && noneValue !== null) return noneValue;
  return args.or(truthy(resolved) ? 'true_val' : 'false_val', null);
}

const trueWords: readonly string[] = ['yes', 'on', 'true', '1'];

/**
 * A string, int or bool is true if it is in `trueWords`. Any other value is true if it equals 1.
 */
function toBool(run: Run, value: Value): Value {
  if (typeof value === 'string') return trueWords.includes(value.toLowerCase());
  if (typeof value === 'bigint' || typeof value === 'boolean')
    return trueWords.includes(repr(run, value).toLowerCase());
  return equals(run, value, 1n);
}

export const choiceFilters: Definitions = {
  default: {
    signature: 'default_value? boolean?',
    description: 'a default for undefined values',
    undefinedArguments: true,
    run: orDefault,
  },
  d: {
    signature: 'default_value? boolean?',
    description: 'a default for undefined values',
    undefinedArguments: true,
    run: orDefault,
  },
  mandatory: {
    signature: 'msg?',
    description: 'an error for undefined values',
    undefinedArguments: true,
    run: mandatory,
  },
  ternary: {
    signature: 'true_val false_val none_val?',
    description: 'one value if true, another if false',
    undefinedArguments: true,
    run: ternary,
  },
  bool: { signature: '', description: 'the value as a bool', run: toBool },
  type_debug: {
    signature: '',
    description: 'the name of the Python type',
    undefinedArguments: true,
    run: (_run, value) =>
      isUndefined(value) && value.failure !== undefined
        ? 'CapturedExceptionMarker'
        : typeName(value),
  },
};
