/**
 * Says which modules, filters, tests, arguments and choices the installed ansible-core has. There are tables only for
 * the oldest and the newest supported version. Between them, or if the version is not known, a word counts if either
 * table has it.
 */
import { memo } from '../../base/data/memo.js';
import { minorOf } from '../../ansible/plugin-setup/python-packages.js';
import type { CoreTable, NameKind } from './model.js';
import { redirectedNames } from './redirected-names.js';
import { newestWords, oldestWords, sharedWords } from './word-tables.js';

/** Maps each argument to its choices, or to `undefined` if it takes any value. */
type ArgumentSpec = ReadonlyMap<string, readonly string[] | undefined>;

export interface Words {
  readonly names: (kind: NameKind) => ReadonlySet<string>;
  /** Undefined if the module takes any argument, or does not exist. */
  readonly arguments: (module: string) => ArgumentSpec | undefined;
}

export interface CoreWords extends Words {
  /**
   * `tabled` if the installed version lies within the range of the tables, or is not known. An `older` or `newer` one
   * may have words that we do not know.
   */
  readonly age: 'older' | 'tabled' | 'newer';
}

export const oldest: Words = joinTables([oldestWords]);
export const newest: Words = joinTables([newestWords]);
const either: Words = joinTables([oldestWords, newestWords]);

/** `version` is such as `2.18.6`, and empty if it is not known. */
export function findCoreWords(version: string | undefined): CoreWords {
  if (!version) return { ...either, age: 'tabled' };
  const minor = minorOf(version);
  if (minor < oldestWords.minor) return { ...oldest, age: 'older' };
  if (minor === oldestWords.minor) return { ...oldest, age: 'tabled' };
  if (minor < newestWords.minor) return { ...either, age: 'tabled' };
  return { ...newest, age: minor === newestWords.minor ? 'tabled' : 'newer' };
}

const redirected = new Map<NameKind, ReadonlySet<string>>();

/** Whether ansible-core hands this name on to a collection, as it does with `ini_file`. */
export function isRedirected(kind: NameKind, name: string): boolean {
  return memo(redirected, kind, () => new Set(splitWords(redirectedNames[kind]))).has(name);
}

function joinTables(ofVersions: readonly CoreTable[]): Words {
  const tables = [sharedWords, ...ofVersions];
  const names = new Map<NameKind, ReadonlySet<string>>();
  const specs = new Map<string, ArgumentSpec>();
  return {
    names: (kind) =>
      memo(
        names,
        kind,
        () => new Set(tables.flatMap((table) => splitWords(table.names[kind] ?? ''))),
      ),
    arguments: (module) =>
      tables.some((table) => Object.hasOwn(table.arguments, module))
        ? memo(specs, module, () => readSpec(tables.map((table) => table.arguments[module] ?? '')))
        : undefined,
  };
}

/** Merges lists such as `path state=absent|present`. An argument takes any value if it does so in one of the lists. */
function readSpec(lists: readonly string[]): ArgumentSpec {
  const spec = new Map<string, readonly string[] | undefined>();
  for (const word of lists.flatMap(splitWords)) {
    const [name = '', choices] = word.split('=');
    const earlier = spec.has(name) ? spec.get(name) : [];
    const isOpen = earlier === undefined || choices === undefined;
    spec.set(name, isOpen ? undefined : [...new Set([...earlier, ...choices.split('|')])]);
  }
  return spec;
}

function splitWords(text: string): readonly string[] {
  return text.match(/\S+/g) ?? [];
}
