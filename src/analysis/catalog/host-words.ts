/**
 * Lists what a text may read about hosts, through `hostvars`, `groups` and the hosts of the play, without evaluating
 * it. The result is a list of *words*: search keys by which `diff` finds the tasks that a change may affect.
 *
 *     groups.web           gives  `group web`
 *     hostvars[db].port    gives  `hostvars port`, and `hostvars`, which stands for the set of all hosts and groups
 *
 * A text that reads the variable `port` of its own host has the word `port`. `words.ts` collects the words of that
 * kind.
 */
import type { TemplateForm } from '../../formats/jinja/template-files.js';
import type { NamePattern } from '../jinja/name-pattern.js';
import { parseText } from '../jinja/parse-code.js';
import { findHostvarsReads, type HostvarsRead } from '../jinja/read-hostvars.js';

export type Words = readonly string[];

export const anyVariable = '*';
export const anyGroup = 'group *';
/** The word for the hosts of the play, or the first of them. */
export const playHosts = 'play hosts';

/** The word for a variable that is read from the `hostvars` of any host. */
export function ofOtherHost(name: string): string {
  return `hostvars ${name}`;
}

/**
 * The word for the variables that a computed name may mean, such as `*_services` for `name ~ '_services'`. `pattern`
 * has the fixed texts around the computed parts. The word keeps either the fixed start or the fixed end, whichever is
 * longer when cut at an underscore, so that a variable fits only a few such words.
 */
export function wordOfPattern(pattern: NamePattern): string {
  const [first = '', last = ''] = [pattern[0], pattern.at(-1)];
  if (pattern.length === 1) return first;
  const start = /^\w*_/.exec(first)?.[0] ?? '';
  const end = /_\w*$/.exec(last)?.[0] ?? '';
  return start.length > end.length ? `${start}${anyVariable}` : `${anyVariable}${end}`;
}

/** The words of `wordOfPattern` that a name fits: `*`, `db_*` and `*_port` for `db_port`. */
export function listPatternWords(name: string): Words {
  const startsAndEnds = Array.from(name.matchAll(/_/g), ({ index }) => [
    name.slice(0, index + 1) + anyVariable,
    anyVariable + name.slice(index),
  ]);
  // A name such as `app-port` also fits `app`, which is all that is seen of it in `vars['app-port']`.
  return [anyVariable, ...startsAndEnds.flat(), ...(/^\w+(?=\W)/.exec(name) ?? [])];
}

export function groupWord(name: string): string {
  return `group ${name}`;
}

/** The words for a read of anything about other hosts. */
export const anyOfOtherHosts: Words = ['hostvars', ofOtherHost(anyVariable)];

/**
 * The word for a template that gives a name to the entry of a host, as in `{% set db = hostvars[name] %}`, or that sets
 * `inventory_hostname`.
 */
const boundHost = 'bound host';

/**
 * What a text reads through `hostvars`. `code` is the Jinja in `text`, and `form` says how to parse the text. Without a
 * `form`, or if parsing fails, `code` is searched with regular expressions.
 */
export function wordsOfHostvars(code: string, text: string, form: TemplateForm | undefined): Words {
  // A template that sets `inventory_hostname` changes what `hostvars[inventory_hostname]` means in the files it
  // includes.
  const mayBindForOthers =
    code.includes('inventory_hostname') && /\b(?:include|import|extends)\b/.test(code);
  if (!code.includes('hostvars') && !mayBindForOthers) return [];
  const statements = form ? parseText(text, form).statements : [];
  if (statements.length === 0) return scanHostvars(code);
  const { reads, bindsHosts, seesOtherHosts } = findHostvarsReads(statements);
  return [
    ...reads.flatMap(wordsOfRead),
    ...(bindsHosts ? [boundHost] : []),
    ...(seesOtherHosts ? ['hostvars'] : []),
  ];
}

/** A host that reads its own entry, as in `hostvars[inventory_hostname].port`, just reads the variable `port`. */
function wordsOfRead({ name = anyVariable, isOfSameHost }: HostvarsRead): Words {
  if (!isOfSameHost) return ['hostvars', ofOtherHost(name)];
  // The entry of a host also has `groups`, so a read of that key, or of any key, sees all hosts and groups.
  return name === anyVariable || name === 'groups' ? ['hostvars', name] : [name];
}

/**
 * Takes the joint words of a template and the files that it includes. If one of these files gives a name to the entry
 * of a host, another may read anything through that name, so `anyOfOtherHosts` is added.
 */
export function withSharedHosts(words: Words): Words {
  // Each name in Jinja code is a word, so a template with `{% include … %}` has the word `include`.
  const isShared =
    words.includes(boundHost) &&
    ['include', 'import', 'extends'].some((word) => words.includes(word));
  return isShared ? [...words, ...anyOfOtherHosts] : words;
}

/**
 * Matches `hostvars[host].name`, `hostvars[host]['name']`, `hostvars[host].get('name')` and
 * `map('extract', hostvars, 'name')`, and captures the name.
 */
const fixedRead =
  /\bhostvars(?:\[(?:[^[\]]|\[[^[\]]{0,99}\]){1,99}\](?:\.(\w+)\b(?!\()|(?:\[|\.get\()["'](\w+)["'](?=[\],)]))|, *\[?["'](\w+)["'](?= *[\],)]))/g;

/** Matches a chain such as `map('extract', hostvars) | selectattr('a', …) | map(attribute='b')`. */
const extractedRead =
  /\bhostvars\)(?:\s*\|\s*(?:select|reject)attr\(["'][\w.]+["'](?:,[^|()]{0,99})?\))*\s*\|\s*map\(attribute=["'][\w.]+["']/g;

/**
 * Matches `groups.web`, `groups['web']` and `groups.get('web')`, whose name it captures, and `groups[name]`. The
 * argument in `dict(groups=names)` is no match, nor is the key in `user.groups`.
 */
const groupRead =
  /(?<![\w'"]|\w(?<!vars(?:\.\w{1,64})?)\.)groups\b(?! *[:=][^=])(?:(?:\.get\( *|\[ *)["']([^"'\n]{1,200})["'] *[\]),]|\.(\w+)\b(?!\())?/g;

/** What any text may read of other hosts, as through `hostvars[host]`, `groups.web` or `ansible_play_hosts`. It is not parsed. */
export function wordsOfHosts(text: string): Words {
  return [...scanHostvars(text), ...wordsOfGroups(text)];
}

/** What a text reads of another host: one variable or fact, or any of them. */
type ScannedRead = { readonly kind: 'name'; readonly name: string } | { readonly kind: 'any name' };

/**
 * Finds the reads of `hostvars` with regular expressions, in a text that cannot be parsed as one template, such as a
 * whole file of tasks.
 */
export function scanReadsOfHosts(code: string): readonly ScannedRead[] {
  if (!code.includes('hostvars')) return [];
  const chains = code.match(extractedRead) ?? [];
  // A `hostvars` that remains in this text reads a name that is not known. Of a match of `fixedRead`, only the leading
  // `hostvars` is removed, since its brackets may hold another read, as in `hostvars[hostvars[a][b]].port`.
  const withoutKnownReads = code
    .replaceAll(extractedRead, '')
    .replaceAll(fixedRead, (read) => read.slice('hostvars'.length));
  const names = [
    // Each spelling has its own group in `fixedRead`, and only one of the groups captures a name.
    ...Array.from(code.matchAll(fixedRead), (match) => match.slice(1).join('')),
    // The first word of each string, such as `db` in `map(attribute='db.port')`.
    ...chains.flatMap((chain) => chain.match(/(?<=["'])\w+/g) ?? []),
  ];
  return [
    ...names.map((name) => ({ kind: 'name' as const, name })),
    // Any other use, such as `hostvars[host][name]`, may read every variable.
    ...(/\bhostvars\b/.test(withoutKnownReads) ? [{ kind: 'any name' as const }] : []),
  ];
}

function scanHostvars(code: string): Words {
  if (!code.includes('hostvars')) return [];
  const names = scanReadsOfHosts(code).map((read) =>
    read.kind === 'name' ? read.name : anyVariable,
  );
  return [...names.map(ofOtherHost), 'hostvars'];
}

export function wordsOfGroups(code: string): Words {
  if (!/groups|play_(?:hosts|batch)/.test(code)) return [];
  return [
    // The first group of `groupRead` captures the name in `groups['web']`, and the second that in `groups.web`.
    ...Array.from(code.matchAll(groupRead), ([, quoted, name = quoted]) =>
      name === undefined ? anyGroup : groupWord(name),
    ),
    // `ansible_play_hosts_all` or `ansible_play_batch`, for example.
    ...(/play_(?:hosts|batch)/.test(code) ? [playHosts] : []),
  ];
}
