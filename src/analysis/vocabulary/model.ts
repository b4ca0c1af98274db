/** A wrong word is a name or a value that ansible-core does not have, such as the module `lineinflie`. */

/** What a name stands for. */
export type NameKind = 'module' | 'filter' | 'test';

interface WordBase {
  /** As it is written. */
  readonly word: string;
  /** What was probably meant, or what has replaced a removed word. */
  readonly intended: string | undefined;
  /** `removed` and `later` mean that an older or a newer ansible-core has the word. */
  readonly history: 'removed' | 'later' | undefined;
}

export interface WrongName extends WordBase {
  readonly kind: NameKind;
  /** True for a test that is used as a filter, or the reverse. */
  readonly isOfOtherKind: boolean;
  /** True if the name has no collection, so that a plugin which we cannot see may have it. */
  readonly isShort: boolean;
}

export interface WrongArgument extends WordBase {
  readonly kind: 'argument';
  /** Without `ansible.builtin.`. */
  readonly module: string;
}

/** Its `word` is the value. */
export interface WrongChoice extends WordBase {
  readonly kind: 'choice';
  readonly module: string;
  /** `_raw_params` for a value without a key. */
  readonly argument: string;
  readonly choices: readonly string[];
}

export type WrongWord = WrongName | WrongArgument | WrongChoice;

/** A generated table of words. Each text is a list of them. */
export interface CoreTable {
  readonly names: Readonly<Partial<Record<NameKind, string>>>;
  /** For each module that refuses other arguments: their names and aliases, with any choices as `state=absent|present`. */
  readonly arguments: Readonly<Record<string, string>>;
}

/** The words that only one version has. Its `minor` is 14 for 2.14. */
export interface VersionTable extends CoreTable {
  readonly minor: number;
}
