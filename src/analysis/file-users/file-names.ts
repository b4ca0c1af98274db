/**
 * Lists the words of a file that may be the name of another file. It scans the text without parsing it, so a file with
 * errors has names too. It may find too many, but never too few.
 *
 *     src: keys/{{ user }}.pub    the path `keys/*.pub`, looked for in `files/` and `templates/`
 *     motd_file: motd.txt         a *mere word*: no task names it, but a variable may pass it on to one
 *
 * Before the scan, each Jinja tag is *masked*: it is replaced with one character, so that a path with a template stays
 * one word. `listNamesInYaml` and `listNamesInTemplate` are the entry points.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { describeLookup } from '../../formats/jinja/template-files.js';
import { wildcard } from '../jinja/name-pattern.js';

export interface FileName {
  /**
   * A path in which `wildcard` stands for a template, `inRole` for `{{ role_path }}`, and a dot for
   * `{{ playbook_dir }}` or `{{ inventory_dir }}`.
   */
  readonly path: string;
  /** The subfolders in which Ansible looks for it. Undefined for a mere word. */
  readonly folders: readonly string[] | undefined;
  /** The range of the top-level item that has it, such as a play. */
  readonly range?: Pick<Span, 'start' | 'end'> | undefined;
}

/** Stands for `{{ role_path }}` in a path. */
export const inRole = '\x01';

const contentFolders = ['files', 'templates'];
/** All subfolders in which Ansible looks for some kind of file. */
export const searchedFolders: readonly string[] = [...contentFolders, 'vars', 'tasks'];

/** Maps each key whose value names a file to the subfolders in which Ansible looks for it. */
const foldersByKey: ReadonlyMap<string, readonly string[]> = new Map([
  ...'src script template with_file with_fileglob with_filetree with_template with_ini with_csvfile'
    .split(' ')
    .map((key) => [key, contentFolders] as const),
  ...['include', 'include_tasks', 'import_tasks'].map((key) => [key, ['tasks']] as const),
  ['include_vars', ['vars']],
  ['load_vars', ['vars']],
  ['vars_files', ['vars']],
  ['import_playbook', []],
  ['with_first_found', searchedFolders],
]);

/** Scans each top-level item of a list, such as a play, on its own and without its comments. */
export const listNamesInYaml = oncePerObject(({ text }: Source): readonly FileName[] => {
  let end = 0;
  return text.split(/^(?=-\s)/m).flatMap((part) => {
    const range = { start: end, end: end + part.length };
    end = range.end;
    const names = listInYaml(part.replaceAll(/^[ \t]*#.*/gm, ''));
    // An item with an anchor gets no range, since an alias can repeat its text in another item.
    return /\s&[\w-]/.test(part)
      ? names
      : names.map(({ path, folders }) => ({ path, folders, range }));
  });
});

/**
 * Scans the text line by line, after its templates are masked. Each word counts by the last key before it: under a key
 * that names files, it gets the subfolders of that key, and otherwise it may be a mere word.
 */
function listInYaml(code: string): readonly FileName[] {
  const names = [...listInLookups(code)];
  const mereWords = new Set<string>();
  const lines = maskExpressions(code, mereWords)
    .replaceAll(longMessage, '')
    // In `"a\n{{ b }}"`, no name starts with the `n`.
    .replaceAll(/\\[nrt]/g, '  ')
    .split(/[\r\n]/);
  // The keys `file` and `dir` name a file of the project only as arguments of an include.
  const includeFolders = /\b(?:include_|import_|load_vars)/.test(code)
    ? ['vars', 'tasks']
    : undefined;
  // Set inside a value of several lines whose words all name files, such as the list of `vars_files`.
  let block: { readonly column: number; readonly folders: readonly string[] } | undefined;
  for (const line of lines) {
    const column = line.search(/[^\s-]/);
    if (column < 0) continue;
    if (block !== undefined && column <= block.column) block = undefined;
    // The last key of this line so far, and the subfolders for the words after it.
    let key = '';
    let folders = block?.folders;
    // `matchAll` would copy the pattern for each line.
    for (let match; (match = wordOrKey.exec(line)) !== null;) {
      const { 1: word = '', 2: endOfKey, index } = match;
      if (endOfKey !== undefined) {
        // `ansible.builtin.script` counts as `script`.
        key = word.slice(word.lastIndexOf('.') + 1);
        folders = findFolders(key, includeFolders) ?? block?.folders;
        if (folders && opensBlock(key, line.slice(index + word.length, index + maxLine)))
          block ??= { column: index, folders };
      } else if (word === loopItem) continue;
      else if (folders !== undefined) names.push({ path: toPath(word), folders });
      else if (mayBeLocal(key, word, line))
        mereWords.add(toPath(word) + (isFolderKey(key) ? '/' : ''));
    }
  }
  const phrases = lines.flatMap(listPhrases);
  return [...names, ...[...mereWords, ...phrases].map((path) => ({ path, folders: undefined }))];
}

/**
 * Replaces each Jinja tag with one character. The strings in it that have a dot or a slash are added to `mereWords`.
 */
function maskExpressions(code: string, mereWords: Set<string>): string {
  const hasLoop = /\b(?:loop|with_\w+):/.test(code);
  // The pattern matches a loop over a template, such as `loop: "{{ users }}"`. Without one, all items are written in
  // the text and are scanned there, so `{{ item }}` adds no name.
  const hasOnlyWrittenLoops =
    hasLoop && !/\b(?:loop|with_\w+):\s*(?:- *)?["'>|+-]*\s*\{\{/.test(code);
  return code.replaceAll(jinjaTag, (tag) => {
    for (const [, word = ''] of tag.matchAll(/["']([\w@+-]*[./][\w@+./-]+)["']/g))
      mereWords.add(word);
    return /^\{\{ *item[\w.]* *\}\}$/.test(tag) && hasOnlyWrittenLoops ? loopItem : mask(tag);
  });
}

/**
 * The names in lookups, and in `include`, `import`, `from` and `extends`. The other words of a template are text for
 * the host.
 */
export const listNamesInTemplate = oncePerObject(({ text }: Source): readonly FileName[] => [
  ...listInLookups(text),
  ...[...text.matchAll(/\{%[-+]?\s*(?:include|import|from|extends)\b([^%]{1,400})/g)].flatMap(
    ([, code = '']) =>
      listArguments(code.replace(/\s(?:as|import|ignore|with|without)\s[^]*/, '')).map((path) => ({
        path,
        folders: ['templates'],
      })),
  ),
]);

/** Matches `msg: |` or `msg: >` with its indented lines. A message may mention a file, but does not read it. */
const longMessage = /^( +)\w*msg: *[>|].*(?:\r?\n(?:\1 .*| *$))*/gm;
/** Matches a Jinja tag: `{{ … }}` or `{% … %}`. */
const jinjaTag = /\{\{[^]{0,1000}?\}\}|\{%[^]{0,1000}?%\}/g;
/** Stands for the item of a loop whose items are written down, and are therefore words of the file. */
const loopItem = '\x02';
const anyWildcard = new RegExp(`[*?${loopItem}]`, 'g');
/** Captures a word that may be a path, and the `:` or `=` after it if it is a key. */
const wordOrKey = new RegExp(
  String.raw`([\p{L}\w@+./*?${wildcard}${inRole}${loopItem}-]+)(["']? *:(?=\s|$)|=)?`,
  'gu',
);

/** Keeps the work on a long line linear. */
const maxLine = 500;

/** Captures a value in double quotes, in single quotes, or without quotes. */
const scalar = /"([^"]+)"|'([^']+)'|(?<=: |- |\[|, )(?!\S+:\s)([^\s"'{[&!][^,"'\]}#:]*)/g;

/** The values with a space or a parenthesis that look like the name of a file, as in `src: my file.conf`. */
function listPhrases(line: string): readonly string[] {
  if (line.length > maxLine || !/\.\w|src/.test(line)) return [];
  return [...line.matchAll(scalar)].flatMap(({ 1: double, 2: single, 3: plain = '', index }) => {
    const text = double ?? single ?? plain.trim();
    const isName = /\.\w{1,10}$/.test(text) || /\bsrc[:=] *$/.test(line.slice(0, index));
    return isName && /[ (),&']/.test(text) && !text.includes('=') ? toPath(text) : [];
  });
}

/** The character that stands for an expression in a path. */
function mask(code: string): string {
  if (/^[{ ]*role_path[ }]*$/.test(code)) return inRole;
  return /^[{ ]*(?:playbook|inventory)_dir[ }]*$/.test(code) ? '.' : wildcard;
}

/** Turns the signs of a glob, and the item of a loop, into wildcards. */
function toPath(word: string): string {
  return word.replace(anyWildcard, wildcard);
}

/**
 * Whether the lines below a key are names too. `rest` is the line after the key. The items of a loop and a folded text
 * are names, but the arguments of a module are not.
 */
function opensBlock(key: string, rest: string): boolean {
  return /^(?:with_|vars_files$|src$)/.test(key)
    ? /: *(?:[>|].?)?\s*$/.test(rest)
    : /: *[>|]/.test(rest);
}

/**
 * Whether a word under this key may name a file of the project. Conditions, descriptions of several words, and the
 * paths on a host do not.
 */
function mayBeLocal(key: string, word: string, line: string): boolean {
  if (/^(?:dest|creates|removes|hosts|tags|when|notify|listen|register|role)$/.test(key))
    return false;
  if (key === 'path') return !word.startsWith(wildcard);
  if (line.length > maxLine || !/^(?:name|\w*msg|description)$/.test(key)) return true;
  // The value is a single word, or the line has arguments as `key=value`.
  return /: *\S+\s*(?:$|[,}])|=/.test(line);
}

/** Whether the value of a key such as `config_dir` may name a folder. */
function isFolderKey(key: string): boolean {
  return /(?:dir|directory|folder|path|root|src|source)s?$/.test(key);
}

/** Matches the start of `lookup('file', …`, and captures the plugin. */
const lookup = /\b(?:lookup|query|q) *\(\s*["']((?:\w+\.\w+\.)?\w+)["']\s*,/g;
/** The arguments of lookups. They are mere words unless the plugin is known to read files. */
function listInLookups(text: string): readonly FileName[] {
  return [...text.matchAll(lookup)].flatMap(({ 0: start, 1: plugin = '', index }) => {
    const code = text.slice(index + start.length, index + start.length + 1000);
    const searched = plugin.endsWith('first_found') ? searchedFolders : contentFolders;
    const folders = describeLookup(plugin).files === 'named' ? searched : undefined;
    return listArguments(code)
      .flatMap((path) => [path, ...path.split(/[\s=]+/)])
      .map((path) => ({ path, folders }));
  });
}

/**
 * The path in a string of Jinja. The placeholders of `'%s.pub' % name` and `'{}.pub'.format(name)` become wildcards.
 */
function unquote(literal: string): string {
  return toPath(
    literal
      .slice(1, -1)
      .replaceAll(jinjaTag, mask)
      .replaceAll(/%[sd]|\{\d*\}/g, '*'),
  );
}

/**
 * Spells the arguments of a call as paths, up to its closing parenthesis: `playbook_dir ~ '/a/' ~ name` gives `./a/*`.
 * The strings in nested calls are listed on their own.
 */
function listArguments(code: string): readonly string[] {
  // The last item of `paths` is the argument that is being spelled. `depth` counts the open parentheses, and `isFilter`
  // is true from a `|` to the end of its filter. Read from top to bottom, this code gives:
  //
  //     'keys/' ~ user         keys/*        a string adds its text, and a name a wildcard
  //     | default('root')      keys/*        a filter adds nothing, but `root` is a nested string
  //     ~ '.pub'               keys/*.pub
  //     , 'none.pub'           none.pub      a comma, a colon, `if`, `else` or `name=` starts the next argument
  //     )                                    the end
  const paths = [''];
  const append = (text: string): number => paths.push(`${paths.pop() ?? ''}${text}`);
  const nestedStrings: string[] = [];
  let depth = 0;
  let isFilter = false;
  // A token is a string, the `name=` of an argument, a name, or a sign.
  for (const [token] of code.matchAll(/'[^']*'|"[^"]*"|\w+ *=(?!=)|[\w.]+|[(),:|~+]/g)) {
    if (token === '(') depth++;
    else if (token === ')' && depth-- === 0) break;
    const isText = /^["']/.test(token);
    const text = isText ? unquote(token) : mask(token);
    // The result of a nested call is a wildcard in the argument, while a filter adds nothing to it.
    if (depth > 0 || token === ')') {
      if (isText) nestedStrings.push(text);
      if (token === '(' && !isFilter) append(wildcard);
    } else if (/^(?:[,:]|if|else|\w+ *=)$/.test(token)) paths.push('');
    else if (isText || (/^\w/.test(token) && !isFilter)) append(text);
    if (depth === 0) isFilter = token === '|' || (isFilter && /^\w/.test(token));
  }
  return [...paths, ...nestedStrings].filter((path) => path !== '');
}

/** The subfolders in which Ansible looks for the value of a key. Undefined if the key names no file. */
function findFolders(key: string, includeFolders: FileName['folders']): FileName['folders'] {
  return key === 'file' || key === 'dir' ? includeFolders : foldersByKey.get(key);
}
