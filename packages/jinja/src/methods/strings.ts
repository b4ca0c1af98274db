/** The methods of a str that an expression may call. */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { fail } from '../error.js';
import { formatBraces } from '../format/braces.js';
import { pad } from '../format/number.js';
import { checkSearch, checkText } from '../limits.js';
import { characters, force, items, textLength, requireDefined, type Run } from '../run.js';
import { isDict, isInt, isObject, list, tuple, typeName, type Value } from '../values.js';
import { str } from '../repr.js';
import * as text from './text.js';
import { typeInWords } from '../problems.js';

function method(
  signature: string,
  description: string,
  run: (self: string, args: BoundArguments, run: Run) => Value,
): Definition {
  return {
    signature,
    description,
    run: (context, value, args) =>
      typeof value === 'string' ? run(value, args, context) : fail('type', 'not a str'),
  };
}

function plain(description: string, change: (self: string) => Value): Definition {
  return method('', description, change);
}

function optionalText(args: BoundArguments, name: string): string | undefined {
  const argument = args.passed(name);
  return argument === undefined || requireDefined(argument) === null ? undefined : args.text(name);
}

function stripMethod(sides: 'both' | 'left' | 'right'): Definition {
  return method(
    'chars?',
    `without the characters at ${sides === 'both' ? 'both ends' : `the ${sides}`}`,
    (self, args) => text.strip(self, optionalText(args, 'chars'), sides),
  );
}

function splitMethod(fromRight: boolean): Definition {
  return method('sep? maxsplit?', 'the parts between separators', (self, args) =>
    list(text.split(self, optionalText(args, 'sep'), Number(args.int('maxsplit', -1n)), fromRight)),
  );
}

function justify(align: '<' | '>'): Definition {
  return method('width fillchar?', 'padded to a width', (self, args) =>
    pad(self, Number(args.int('width')), align, fillChar(args)),
  );
}

function fillChar(args: BoundArguments): string {
  const fill = args.text('fillchar', ' ');
  return characters(fill).length === 1
    ? fill
    : fail('type', 'the fill character must be exactly one character long');
}

function partition(fromRight: boolean): Definition {
  return method(
    'sep',
    'the text before a separator, the separator, the text after it',
    (self, args) => {
      const sep = args.text('sep');
      if (sep === '') return fail('value', 'empty separator');
      checkSearch(self, sep);
      const index = fromRight ? self.lastIndexOf(sep) : self.indexOf(sep);
      if (index < 0) return tuple(fromRight ? ['', '', self] : [self, '', '']);
      return tuple([self.slice(0, index), sep, self.slice(index + sep.length)]);
    },
  );
}

/** Returns the code points between the `start` and `end` arguments, and the offset of the first. */
function window(self: string, args: BoundArguments): { chars: string[]; offset: number } {
  const chars = characters(self);
  const index = (name: string, missing: number): number => {
    const argument = args.passed(name);
    if (argument === undefined || requireDefined(argument) === null) return missing;
    const position = Number(args.int(name));
    return Math.min(chars.length, position < 0 ? Math.max(0, position + chars.length) : position);
  };
  const offset = index('start', 0);
  return { chars: chars.slice(offset, index('end', chars.length)), offset };
}

function findMethod(fromRight: boolean, mustFind: boolean): Definition {
  return method('sub start? end?', 'the index of a substring', (self, args) => {
    const { chars, offset } = window(self, args);
    const part = chars.join('');
    const sub = args.text('sub');
    checkSearch(part, sub);
    const index = fromRight ? part.lastIndexOf(sub) : part.indexOf(sub);
    if (index < 0)
      return mustFind
        ? fail('value', 'substring not found', { problem: 'the string lacks this part' })
        : -1n;
    return BigInt(offset + textLength(part.slice(0, index)));
  });
}

function affix(atEnd: boolean): Definition {
  return method(
    'affix start? end?',
    `whether it ${atEnd ? 'ends' : 'starts'} with one of the strings`,
    (self, args, run) => {
      const affixes = args.value('affix');
      const part = window(self, args).chars.join('');
      const options =
        isObject(affixes) && affixes.kind === 'tuple'
          ? affixes.items.map((item) => requireDefined(force(run, item)))
          : [affixes];
      return options.some((option) => {
        if (typeof option !== 'string')
          return fail(
            'type',
            `the argument must be str or a tuple of str, not ${typeName(option)}`,
          );
        return atEnd ? part.endsWith(option) : part.startsWith(option);
      });
    },
  );
}

function joinTexts(self: string, args: BoundArguments, run: Run): string {
  const parts = items(run, args.value('iterable')).map((item, index) =>
    typeof item === 'string'
      ? item
      : fail('type', `sequence item ${index}: expected str instance, ${typeName(item)} found`, {
          problem: `an item is ${typeInWords(item)}, not a string`,
        }),
  );
  checkText(parts.reduce((sum, part) => sum + part.length + self.length, 0));
  return parts.join(self);
}

const predicateMethod = (name: Parameters<typeof text.matchesPredicate>[0]): Definition =>
  plain(`Python's ${name}`, (self) => text.matchesPredicate(name, self));

export const stringMethods: Definitions = {
  capitalize: plain('first character upper case, the rest lower', text.capitalize),
  casefold: plain('lower case for comparing', (self) => self.replaceAll('ß', 'ss').toLowerCase()),
  center: method('width fillchar?', 'centred in a width', (self, args) => {
    checkText(Number(args.int('width')));
    return text.center(self, Number(args.int('width')), fillChar(args));
  }),
  count: method('sub start? end?', 'the number of times a substring occurs', (self, args) =>
    BigInt(text.count(window(self, args).chars.join(''), args.text('sub'))),
  ),
  endswith: affix(true),
  expandtabs: method('tabsize?', 'tabs replaced by spaces', (self, args) =>
    text.expandTabs(self, Math.min(1000, Number(args.int('tabsize', 8n)))),
  ),
  find: findMethod(false, false),
  format: {
    signature: '* **',
    description: 'with values in place of fields in braces',
    run: (run, self, args) =>
      formatBraces(run, str(run, self), { positional: args.rest, named: args.named }),
  },
  format_map: method(
    'mapping',
    'with values of a dict in place of fields in braces',
    (self, args, run) => {
      const mapping = args.value('mapping');
      if (!isDict(mapping)) return fail('type', 'format_map expects a dict');
      const named = new Map(
        [...mapping.entries.values()].flatMap((entry) =>
          typeof entry.key === 'string' ? [[entry.key, force(run, entry.value)] as const] : [],
        ),
      );
      return formatBraces(run, self, { positional: [], named });
    },
  ),
  index: findMethod(false, true),
  isalnum: predicateMethod('isalnum'),
  isalpha: predicateMethod('isalpha'),
  isascii: predicateMethod('isascii'),
  isdecimal: predicateMethod('isdecimal'),
  isdigit: predicateMethod('isdigit'),
  islower: plain('whether all cased characters are lower case', text.isLower),
  isnumeric: predicateMethod('isnumeric'),
  isspace: predicateMethod('isspace'),
  istitle: plain('whether every word starts with an upper-case letter', text.isTitle),
  isupper: plain('whether all cased characters are upper case', text.isUpper),
  join: method('iterable', 'the strings joined with this one as separator', joinTexts),
  ljust: justify('<'),
  lower: plain('lower case', (self) => self.toLowerCase()),
  lstrip: stripMethod('left'),
  partition: partition(false),
  removeprefix: method('prefix', 'without a prefix', (self, args) =>
    self.startsWith(args.text('prefix')) ? self.slice(args.text('prefix').length) : self,
  ),
  removesuffix: method('suffix', 'without a suffix', (self, args) =>
    args.text('suffix') !== '' && self.endsWith(args.text('suffix'))
      ? self.slice(0, -args.text('suffix').length)
      : self,
  ),
  replace: method('old new count?', 'with a substring replaced', (self, args) =>
    text.replace(self, args.text('old'), args.text('new'), Number(args.int('count', -1n))),
  ),
  rfind: findMethod(true, false),
  rindex: findMethod(true, true),
  rjust: justify('>'),
  rpartition: partition(true),
  rsplit: splitMethod(true),
  rstrip: stripMethod('right'),
  split: splitMethod(false),
  splitlines: method('keepends?', 'the lines', (self, args) =>
    list(text.splitLines(self, args.flag('keepends'))),
  ),
  startswith: affix(false),
  strip: stripMethod('both'),
  swapcase: plain('upper and lower case swapped', text.swapcase),
  title: plain('every word in title case', text.title),
  upper: plain('upper case', (self) => self.toUpperCase()),
  zfill: method('width', 'padded with zeros after the sign', (self, args) => {
    const width = args.value('width');
    return isInt(width)
      ? pad(self, Number(width), '=', '0')
      : fail('type', 'the width must be an int');
  }),
};
