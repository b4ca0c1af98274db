/**
 * Lists what a text or a template file may read, without evaluating it. Each such thing is a *word*, a short string by
 * which `diff` matches a change with the tasks that may read it. There may be too many words, but never too few.
 *
 *     port                 the variable `port`; `*` is any variable, and `db_*` any with that start
 *     file /repo/motd.j2   that file
 *     folder certs         the files below a folder of that name
 *     near keys/*.pub      a file with a computed name, on the search path of the task (`computed-files.ts`)
 *     group web            the hosts of a group (`host-words.ts`)
 *
 * So `{{ lookup('file', 'motd.txt') ~ port }}` has, among others, the words `port` and `file /repo/motd.txt`. The entry
 * point is `wordsIn`.
 */
import { spellName, type JinjaNode } from '../../formats/jinja/template-files.js';
import { basename } from 'node:path';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject, once, memo } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { TemplateForm } from '../../formats/jinja/template-files.js';
import { describeLookup } from '../../formats/jinja/template-files.js';
import { mayReadOpenly, listOpenReads } from '../jinja/open-reads.js';
import { parseText, collectFromExpressions } from '../jinja/parse-code.js';
import { findLookup } from '../jinja/read-access.js';
import { stringsIn } from '../playbooks/fields.js';
import type { Project } from '../playbooks/model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { walkProject } from '../playbooks/project-walk.js';
import { classifyPath, liesIn } from '../../ansible/files/path-kind.js';
import { anyFile, nearFile, splitPaths, wordOfComputed, type Distance } from './computed-files.js';
import {
  anyGroup,
  anyOfOtherHosts,
  anyVariable,
  ofOtherHost,
  withSharedHosts,
  wordsOfGroups,
  wordsOfHostvars,
  wordOfPattern,
  type Words,
} from './host-words.js';
import { isPlainText } from '../playbooks/project-files.js';

export {
  anyGroup,
  anyVariable,
  groupWord,
  ofOtherHost,
  playHosts,
  wordsOfHosts,
  type Words,
} from './host-words.js';

/** The word for any variable, if a lookup that we never evaluate may read it. */
export const anyByLookup = 'lookup *';

/** The word for the files below a folder that a text names. */
export function folderWord(name: string): string {
  return `folder ${name}`;
}

/** `path` is a real path. */
export function wordOfPath(path: string): string {
  return `file ${path}`;
}

/** The words of code that we cannot read. It is assumed to read nothing of other hosts, and the output says so. */
export const unreadCode: Words = [anyVariable, nearFile];

/** The words of a template whose file is found only during its evaluation. */
export const unknownTemplate: Words = [...unreadCode, ofOtherHost(anyVariable), anyGroup];

interface WordReader {
  /**
   * The words of the templates in a value, and of the files that it names. With `isCode`, its strings are Jinja without
   * `{{ }}`, as conditions are.
   */
  readonly ofValue: (node: Node, isCode?: boolean) => Words;
  /** The words of a template file, and of the files that it includes. */
  readonly ofTemplate: (path: string, isCode?: boolean) => Words;
  /** The files that a template may include, import or extend, directly or not. */
  readonly listIncluded: (path: string) => readonly string[];
}

/** The functions that list words in a project. They cache their results. */
export const wordsIn = oncePerObject((project: Project): WordReader => {
  const templates = new Map<string, Words>();
  const ofTemplate: WordReader['ofTemplate'] = (path, isCode = false) =>
    memo(templates, `${isCode} ${path}`, () => readTemplate(project, path, isCode));
  /** Makes a cached reader of values, for strings with delimiters or for bare code. */
  const createValueReader = (isCode: boolean): ((node: Node) => Words) =>
    oncePerObject((node: Node) => {
      const texts = stringsIn([node], true);
      // `withSharedHosts` adds the variables of other hosts if an included file may read them through a local name.
      const words = texts.flatMap((text) =>
        withSharedHosts(wordsOfString(project, text, isCode, node.source.path)),
      );
      // If `inventory_hostname` is a key of `vars` or the `loop_var`, `hostvars[inventory_hostname]` may be any host.
      const setsHost = !isCode && node.kind === 'map' && texts.includes('inventory_hostname');
      return [...new Set(setsHost ? [...words, ...anyOfOtherHosts] : words)];
    });
  const ofTemplatedValue = createValueReader(false);
  const ofBareCode = createValueReader(true);
  return {
    ofTemplate,
    ofValue: (node, isCode) => (isCode ? ofBareCode : ofTemplatedValue)(node),
    listIncluded: (path) =>
      project.files.readIf(path, hasInclude) ? listPaths(ofTemplate(path)) : [],
  };
});

/** The paths in the words of the form `file PATH`. */
function listPaths(words: Words): readonly string[] {
  const prefix = wordOfPath('');
  return words.flatMap((word) => (word.startsWith(prefix) ? word.slice(prefix.length) : []));
}

/** The words of one string in the YAML file `from`, and of the files that it names. */
function wordsOfString(project: Project, text: string, isCode: boolean, from: string): Words {
  const code = isCode ? text : codeIn(text);
  const findFilesNamedIn = fileSearchOf(project);
  const hasFileNamed = (name: string): boolean => findFilesNamedIn(basename(name), from).length > 0;
  const paths = text.includes('.') ? findFilesNamedIn(text, from) : [];
  // A named file may be rendered if it looks like a template. `lookup('template', …)` renders one wherever it lies.
  const mayBeRendered = (path: string): boolean =>
    code.includes('template') ||
    (liesIn(project, path, 'templates', 'files', 'plugins', 'other') &&
      project.files.readIf(path, isTemplated) !== undefined);
  return [
    ...(code === '' ? [] : wordsOfCode(code, text, formOf(text, isCode), hasFileNamed)),
    ...paths.flatMap((path) =>
      mayBeRendered(path)
        ? wordsIn(project).ofTemplate(path)
        : wordOfPath(project.files.realPath(path)),
    ),
    ...wordsOfComputedNames(text),
    ...wordsOfFolders(text),
  ];
}

/**
 * The words for the folders that a text may name. Anything beside a slash counts, so `cp certs/live .` gives `certs`
 * and `live`. A text that is a single word, such as `conf.d`, counts too.
 */
function wordsOfFolders(text: string): Words {
  if (/^[\w.-]+$/.test(text)) return [folderWord(text)];
  if (!text.includes('/')) return [];
  const tokens = text.match(/[\w./-]+/g) ?? [];
  return tokens.flatMap((token) => (token.includes('/') ? token.split('/').map(folderWord) : []));
}

/** The words of a template file and of those that it names. */
function readTemplate(project: Project, start: string, isCode: boolean): Words {
  const { files } = project;
  const findFilesNamedIn = fileSearchOf(project);
  const paths = new Set([start]);
  const words: string[] = [];
  // Iterating over a set includes the items that are added meanwhile.
  for (const path of paths) {
    words.push(wordOfPath(files.realPath(path)));
    const text = files.readIf(path, isPlainText)?.text;
    if (text === undefined) {
      pushAll(words, unreadCode);
      continue;
    }
    // A first line with `#jinja2:` may set other delimiters.
    const code = isCode || text.startsWith('#jinja2:') ? text : codeIn(text);
    const hasFileNamed = (name: string): boolean =>
      !files.isInstalled(path) && findFilesNamedIn(basename(name), path).length > 0;
    pushAll(words, wordsOfCode(code, text, isCode ? undefined : 'file', hasFileNamed));
    if (readsFiles.test(code))
      for (const included of findFilesNamedIn(code, path)) paths.add(included);
  }
  return withSharedHosts([...new Set(words)]);
}

type FileSearch = (text: string, from: string) => readonly string[];

/**
 * Returns a function that gives the files of the project whose names are in a text of the file `from`. If the role of
 * `from` has a file of such a name, those of other roles are left out, unless the text has a path that leads to other
 * roles.
 */
const fileSearchOf = oncePerObject(({ files, root }: Project): FileSearch => {
  const roleOf = (path: string): string => classifyPath({ files, root }, path).role ?? '';
  const byName = once(() =>
    groupedBy(walkProject(files.all, root).files, (path) => basename(path)),
  );
  const byRole = oncePerObject((paths: readonly string[]) => groupedBy(paths, roleOf));
  return (text, from) =>
    // The parts of the text that may name a file, such as `app@.service` in `units/app@.service`.
    [...new Set(text.match(/[\w.@+-]+/g))].flatMap((name) => {
      const namesakes = (name.includes('.') ? byName().get(name) : undefined) ?? [];
      if (namesakes.length < 2 || roleOf(from) === '' || leavesRole.test(text)) return namesakes;
      const inSameRole = byRole(namesakes).get(roleOf(from));
      // The files outside all roles, whose role is empty, always count.
      return inSameRole ? [...inSameRole, ...(byRole(namesakes).get('') ?? [])] : namesakes;
    });
});

/** Drops the text around the tags of a template: `port={{ port }};` gives `{{ port }`. */
function codeIn(text: string): string {
  const start = text.search(/\{[{%]/);
  // Each part starts with a tag, and is cut after the last end of a tag in it. A part without such an end stays whole.
  const parts = start < 0 ? [] : text.slice(start).split(/(?=\{[{%])/);
  return parts
    .map(
      (part) => part.slice(0, Math.max(part.lastIndexOf('}}'), part.lastIndexOf('%}')) + 1) || part,
    )
    .join('\n');
}

/**
 * How a string in YAML is parsed: as a `value` with `{{ }}`, or as a bare `expression`. Undefined for a condition that
 * has `{{ }}` and also `hostvars` outside them, since neither form would show all that it reads.
 */
function formOf(text: string, isCode: boolean): TemplateForm | undefined {
  if (!isCode) return 'value';
  if (!isTemplated(text)) return 'expression';
  const hasHostvarsOnlyInTags =
    codeIn(text).split('hostvars').length === text.split('hostvars').length;
  return hasHostvarsOnlyInTags ? 'value' : undefined;
}

/** A path that may lead to another role, such as `../common/a.j2` or `roles/db/a.j2`, but not `../vars/a.yml`. */
const leavesRole = /\.\.\/(?!templates\b|files\b|vars\b)|\broles\//;

/** One path, such as `../roles/{{ name }}/templates/site.j2`. It can only mean the files of that name. */
const endsWithTemplate = /^(?:[^\s{]|\{\{[^{}]*\}\})*\/[\w.-]+\.j2$/;

/** A computed name of a file, such as `site-{{ stage }}.conf` or `{{ role_path }}/motd`. */
const computedName =
  /(?:^|\s)[\w.-]*\{\{[^{}]*\}\}[\w./-]*\.[a-z]|role_path|playbook_dir|inventory_dir/;

/** The words for the paths in a text that are computed, or that may lead to another role. */
function wordsOfComputedNames(text: string): Words {
  const listMatching = (distance: Distance, pattern: RegExp): Words =>
    (pattern.test(text) ? splitPaths(text) : []).flatMap((path) =>
      pattern.test(path) ? wordOfComputed(distance, path) : [],
    );
  // A `near` file is on the search path of the task, and a `far` one may be in any role.
  const far = listMatching('far', leavesRole);
  return [
    ...listMatching('near', computedName),
    ...(far.length > 0 && endsWithTemplate.test(text) ? [] : far),
  ];
}

/** Code that may read a file, such as `lookup('file', path)` or `{% include name %}`. */
const readsFiles = /\b(?:lookup|query|q|include|import|from|extends)\b/;

/**
 * `{% include 'head.j2' %}` or `{% from 'macros.j2' import row %}`, which capture the file, or `{% include name %}`,
 * which does not.
 */
const include =
  /\{%[-+]?\s*(?:include|import|from|extends)\b\s*(?:["']([^"'\n]{1,200})["']\s*(?:-?%|as\b|import\b|ignore\b|with))?/g;

function hasInclude(text: string): boolean {
  return text.search(include) >= 0;
}

/**
 * The words of the Jinja in a text. `code` is that Jinja, without the text around it. Each name in it counts as a
 * variable, which needs no parser. The whole `text` is parsed only if it may read something that it does not spell out.
 * `hasFileNamed` says whether a name leads to a file of the project, whose words the caller then adds.
 */
function wordsOfCode(
  code: string,
  text: string,
  form: TemplateForm | undefined,
  hasFileNamed: (name: string) => boolean,
): Words {
  const isFixed = (name: string | undefined): boolean =>
    name !== undefined && !isTemplated(name) && hasFileNamed(name);
  const statements = form && mayReadOpenly.test(code) ? parseText(text, form).statements : [];
  return [
    // Each name that follows no dot: `db` and `int` in `db.port | int`.
    ...[...new Set(code.match(/(?<![\w.])[A-Za-z_]\w*/g))].filter((name) => name !== 'hostvars'),
    ...wordsOfHostvars(code, text, form),
    ...wordsOfGroups(code),
    ...(readsFiles.test(code)
      ? [...wordsOfFolders(code), ...(leavesRole.test(code) ? [anyFile] : [])]
      : []),
    // Without a syntax tree, a lookup or `vars` may read anything.
    ...(statements.length === 0 && readsIndirectly.test(code) ? unknownTemplate : []),
    // The variables whose names are computed, as in `vars['port_' ~ stage]`, or matched, as in `q('varnames', '^db_')`.
    ...listOpenReads(statements).flatMap(({ pattern, through }) =>
      through === 'key' || through === 'selection' ? wordOfPattern(pattern) : [],
    ),
    ...collectFromExpressions(statements, (node) => wordsOfLookupCall(node, isFixed)),
    // An included template that is not found by its name may read anything.
    ...[...code.matchAll(include)].flatMap(([, name]) => (isFixed(name) ? [] : unknownTemplate)),
  ];
}

/**
 * Matches a call of a lookup, and the variable `vars`, but not `vars/main.yml`. Only the syntax tree shows what these
 * read.
 */
const readsIndirectly = /\b(?:lookup|query|q)\s*\(|(?<![\w.'"/])vars\b(?![/'"])/;

/** The words of an expression that calls a lookup. `isFixed` says whether a term names one file of the project. */
function wordsOfLookupCall(node: JinjaNode, isFixed: (name: string | undefined) => boolean): Words {
  const plugin = findLookup(node);
  if (plugin === undefined || node.type !== 'call') return [];
  // `listOpenReads` covers the lookups that pick variables by name, such as `vars` and `varnames`.
  const { variables } = describeLookup(plugin);
  if (variables === 'named' || variables === 'matched') return [];
  // The first argument is the plugin. `spellName` gives a term as text, with a template for each computed part.
  const [path = '', secondTerm] = node.args.positional.slice(1).map(spellName);
  if (secondTerm !== undefined) return wordsOfLookup(plugin, false);
  // `lookup('file', name ~ '.pub')` reads only the files that fit `*.pub`, and not any file on the search path.
  return plugin === 'file' && isTemplated(path)
    ? [wordOfComputed('near', path)]
    : wordsOfLookup(plugin, isFixed(path));
}

/** What a lookup reads, whatever its terms are. `isFixed` says that it names one file of the project. */
export function wordsOfLookup(plugin: string, isFixed: boolean): Words {
  // A computed name may be that of a lookup which we evaluate.
  if (plugin === '') return unreadCode;
  if (plugin.endsWith('inventory_hostnames')) return [anyGroup];
  // `variables` is `rendered` for a lookup that renders a template, another word for one that may read any variable, or
  // else the patterns of the variables that hold its settings. `files` is `named` if its terms are paths.
  const { variables, files } = describeLookup(plugin);
  if (variables === 'rendered') return isFixed ? [] : unknownTemplate;
  // A lookup that reads files may read any on the search path, unless its term names one, whose word the caller adds.
  const ofFiles = files === undefined || (isFixed && files === 'named') ? [] : [nearFile];
  if (typeof variables !== 'string') return [...variables.map(wordOfPattern), ...ofFiles];
  return [variables === 'unknown' ? anyByLookup : anyVariable, ...ofFiles];
}
