/** Ansible's filters for POSIX and Windows paths that do not access the file system. */
import type { Definition, Definitions } from '../bind.js';
import { fail } from '../error.js';
import { spendText } from '../limits.js';
import { items } from '../run.js';
import { isSequence, list, tuple, typeName, type Value } from '../values.js';
import { expectedType } from '../problems.js';

function pathFilter(
  signature: string,
  description: string,
  change: (path: string, args: Parameters<Definition['run']>[2]) => Value,
): Definition {
  return {
    signature,
    description,
    run: (_run, value, args) =>
      typeof value === 'string'
        ? change(value, args)
        : fail('type', `expected str, bytes or os.PathLike object, not ${typeName(value)}`, {
            problem: expectedType('a string', value),
          }),
  };
}

function dirname(path: string): string {
  const head = path.slice(0, path.lastIndexOf('/') + 1);
  return /^\/*$/.test(head) ? head : head.replace(/(?<!\/)\/+$/, '');
}

function splitext(path: string): Value {
  const base = path.slice(path.lastIndexOf('/') + 1);
  const dot = base.lastIndexOf('.');
  if (dot < 0 || /^\.*$/.test(base.slice(0, dot))) return tuple([path, '']);
  const cut = path.length - base.length + dot;
  return tuple([path.slice(0, cut), path.slice(cut)]);
}

function normpath(path: string): string {
  if (path === '') return '.';
  const root = rootOf(path);
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '' || part === '.') continue;
    if (part === '..' && (parts.length > 0 ? parts.at(-1) !== '..' : root !== '')) parts.pop();
    else parts.push(part);
  }
  return root + parts.join('/') || '.';
}

/**
 * Exactly two slashes at the start are kept, since POSIX leaves their meaning to the system; three
 * or more collapse to one.
 */
function rootOf(path: string): '' | '/' | '//' {
  if (!path.startsWith('/')) return '';
  return /^\/\/(?!\/)/.test(path) ? '//' : '/';
}

function joinPaths(parts: readonly string[]): string {
  if (parts.length === 0) return fail('type', "join() missing 1 required positional argument: 'a'");
  let path = '';
  let separator = '';
  for (const part of parts) {
    path = part.startsWith('/') ? part : path + separator + part;
    separator = part === '' || part.endsWith('/') ? '' : '/';
  }
  return path;
}

function expectStrings(values: readonly Value[], context: string): string[] {
  return values.map((value) =>
    typeof value === 'string'
      ? value
      : fail('type', `${context}: expected str, not ${typeName(value)}`, {
          problem: expectedType('a string', value),
        }),
  );
}

const pathJoin: Definition = {
  signature: '',
  description: 'the parts joined into one path',
  run: (run, value) => {
    if (typeof value === 'string') return value;
    return isSequence(value)
      ? joinPaths(expectStrings(items(run, value), 'path_join'))
      : fail('type', `|path_join expects string or sequence, got ${typeName(value)} instead.`, {
          problem: expectedType('a string or a list', value),
        });
  },
};

const commonPath: Definition = {
  signature: '',
  description: 'the longest common path',
  run: (run, value) => {
    if (!isSequence(value))
      return fail('type', `|commonpath expects sequence, got ${typeName(value)} instead.`);
    const paths = expectStrings(items(run, value), 'commonpath');
    for (const path of paths) spendText(run.budget, path);
    const [first] = paths;
    if (first === undefined) return fail('value', 'commonpath() arg is an empty sequence');
    const absolute = first.startsWith('/');
    if (paths.some((path) => path.startsWith('/') !== absolute))
      return fail('value', "Can't mix absolute and relative paths");
    const split = paths.map((path) =>
      path.split('/').filter((part) => part !== '' && part !== '.'),
    );
    const [parts = []] = split;
    const end = parts.findIndex((part, index) => split.some((other) => other[index] !== part));
    const common = end < 0 ? parts : parts.slice(0, end);
    return (absolute ? '/' : '') + common.join('/');
  },
};

/** Rejects paths for which the result would depend on the working directory. */
const relpath = pathFilter('start?', 'the path relative to another one', (path, args) => {
  const start = args.text('start', '.');
  if (path === '') return fail('value', 'no path specified');
  if (path.startsWith('/') !== start.startsWith('/'))
    return fail(
      'unsupported',
      '`relpath` between an absolute and a relative path depends on the working directory',
    );
  if (
    !path.startsWith('/') &&
    (normpath(path).startsWith('..') || normpath(start).startsWith('..'))
  ) {
    return fail(
      'unsupported',
      '`relpath` with a path above the working directory depends on where the program runs',
    );
  }
  const parts = (text: string): string[] =>
    normpath(text)
      .split('/')
      .filter((part) => part !== '' && part !== '.');
  const [from, to] = [parts(start), parts(path)];
  let commonLength = 0;
  while (
    commonLength < from.length &&
    commonLength < to.length &&
    from[commonLength] === to[commonLength]
  )
    commonLength += 1;
  return [...from.slice(commonLength).map(() => '..'), ...to.slice(commonLength)].join('/') || '.';
});

/** Splits a Windows path into its drive or share and the remainder. */
function splitDrive(path: string): [string, string] {
  const plain = path.replaceAll('/', '\\');
  const share = /^\\\\[^\\]+\\[^\\]+/.exec(plain) ?? /^\\\\[^\\]+\\?$/.exec(plain);
  if (plain.startsWith('\\\\') && share !== null)
    return [path.slice(0, share[0].length), path.slice(share[0].length)];
  return plain[1] === ':' ? [path.slice(0, 2), path.slice(2)] : ['', path];
}

function windowsSplit(path: string): [string, string] {
  const [drive, rest] = splitDrive(path);
  const cut = Math.max(rest.lastIndexOf('\\'), rest.lastIndexOf('/')) + 1;
  const head = rest.slice(0, cut);
  return [
    drive + (/^[\\/]*$/.test(head) ? head : head.replace(/(?<![\\/])[\\/]+$/, '')),
    rest.slice(cut),
  ];
}

export const pathFilters: Definitions = {
  basename: pathFilter('', 'the last part of a path', (path) =>
    path.slice(path.lastIndexOf('/') + 1),
  ),
  dirname: pathFilter('', 'the path without its last part', dirname),
  splitext: pathFilter('', 'the path and its extension', splitext),
  normpath: pathFilter('', 'the path without `.` and `..`', normpath),
  relpath,
  path_join: pathJoin,
  commonpath: commonPath,
  win_basename: pathFilter('', 'the last part of a Windows path', (path) => windowsSplit(path)[1]),
  win_dirname: pathFilter(
    '',
    'the Windows path without its last part',
    (path) => windowsSplit(path)[0],
  ),
  win_splitdrive: pathFilter('', 'the drive and the rest of a Windows path', (path) =>
    list(splitDrive(path)),
  ),
};
