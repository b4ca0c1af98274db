/**
 * Groups characters into classes whose members a pattern cannot distinguish. `RegExp` itself
 * decides which characters an escape or bracket expression matches, one character at a time, and
 * the results are cached.
 */

/** Characters that the same tests accept. */
export interface CharacterClass {
  /** Starts at 1; 0 is the end of the input. Undefined if the class is not cached. */
  readonly number: number | undefined;
  /** For each test, 1 if it accepts these characters. */
  readonly accepted: Uint8Array;
  /**
   * True for word characters as defined by `\b`; always false if the pattern has no word
   * boundaries.
   */
  readonly isWord: boolean;
}

/** The pseudo-class for the end of the input. */
export const endOfText: CharacterClass = { number: 0, accepted: new Uint8Array(), isWord: false };

export interface CharacterClasses {
  /** The class of a code point. */
  of(code: number): CharacterClass;
  /** Clears the cache, which invalidates all class numbers. */
  forget(): void;
  /** Whether the cache has reached its limit. */
  isFull(): boolean;
}

const maxCachedResults = 500_000;

/** Creates the classes for `tests`, which are expressions that each match one character. */
export function characterClasses(
  tests: readonly string[],
  hasWordBoundaries: boolean,
): CharacterClasses {
  const expressions = tests.map((source) => new RegExp(`^${source}$`, 'u'));
  const byCode = new Map<number, CharacterClass>();
  /** Repeats the ASCII part of `byCode`, because an array is faster. */
  const byAscii = Array.from<CharacterClass | undefined>({ length: 128 });
  const bySignature = new Map<string, CharacterClass>();
  const isFull = (): boolean => byCode.size + bySignature.size * tests.length > maxCachedResults;
  const classOf = (code: number): CharacterClass => {
    const character = String.fromCodePoint(code);
    const accepted = Uint8Array.from(expressions, (test) => (test.test(character) ? 1 : 0));
    const isWord = hasWordBoundaries && /\w/.test(character);
    if (isFull()) return { number: undefined, accepted, isWord };
    const signature = `${isWord ? 'w' : ''}${accepted.join('')}`;
    const cached = bySignature.get(signature);
    const characterClass = cached ?? { number: bySignature.size + 1, accepted, isWord };
    if (cached === undefined) bySignature.set(signature, characterClass);
    byCode.set(code, characterClass);
    if (code < byAscii.length) byAscii[code] = characterClass;
    return characterClass;
  };
  return {
    of: (code) => byAscii[code] ?? byCode.get(code) ?? classOf(code),
    forget() {
      byCode.clear();
      byAscii.fill(undefined);
      bySignature.clear();
    },
    isFull,
  };
}
