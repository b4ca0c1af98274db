/** The tree of a Python regular expression, and the flags that apply to parts of it. */
import type { CharacterTest } from './classes.js';

export interface Flags {
  readonly i: boolean;
  readonly m: boolean;
  readonly s: boolean;
  readonly x: boolean;
  readonly a: boolean;
}

export type Pattern =
  /** `effort` is the number of steps that the test costs. It defaults to 1. */
  | { readonly type: 'character'; readonly test: CharacterTest; readonly effort?: number }
  | { readonly type: 'sequence'; readonly parts: readonly Pattern[] }
  | { readonly type: 'choice'; readonly options: readonly Pattern[] }
  | { readonly type: 'group'; readonly index: number; readonly body: Pattern }
  | { readonly type: 'atomic'; readonly body: Pattern }
  | {
      readonly type: 'look';
      readonly ahead: boolean;
      readonly negative: boolean;
      readonly width: number;
      readonly body: Pattern;
    }
  | { readonly type: 'reference'; readonly index: number; readonly ignoreCase: boolean }
  | {
      readonly type: 'condition';
      readonly index: number;
      readonly yes: Pattern;
      readonly no: Pattern;
    }
  | {
      readonly type: 'edge';
      readonly edge: 'start' | 'line start' | 'end' | 'line end' | 'very end' | 'word' | 'not word';
      readonly ascii: boolean;
    }
  | {
      readonly type: 'repeat';
      readonly body: Pattern;
      readonly min: number;
      readonly max: number;
      readonly mode: 'greedy' | 'lazy' | 'possessive';
    };

export const noFlags: Flags = { i: false, m: false, s: false, x: false, a: false };

export function literal(code: number, flags: Flags): Pattern {
  if (!flags.i) return { type: 'character', test: (candidate) => candidate === code };
  const lower = fold(code);
  return {
    type: 'character',
    test: (candidate) => candidate === code || fold(candidate) === lower,
  };
}

export function fold(code: number): number {
  if (code < 128) return code >= 65 && code <= 90 ? code + 32 : code;
  const lower = String.fromCodePoint(code).toLowerCase();
  return lower.codePointAt(0) ?? code;
}
