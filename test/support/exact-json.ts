/**
 * JSON that preserves the spelling of numbers: `1.0` differs from `1`, and large integers keep all
 * their digits.
 */

/** A number, represented by its source text. */
export interface ExactNumber {
  readonly number: string;
}

export type ExactJson =
  | string
  | boolean
  | null
  | ExactNumber
  | readonly ExactJson[]
  | { readonly [key: string]: ExactJson };

/** Parses JSON text; each number becomes `{number: <its text>}`. Throws on invalid JSON. */
export function parseExactJson(text: string): ExactJson {
  const tokens = /"(?:[^"\\]|\\.)*"|-?\d+(?:\.\d+)?(?:[eE][+-]?\d+)?/gu;
  const wrapped = text.replace(tokens, (token) =>
    token.startsWith('"') ? token : `{"number":"${token}"}`,
  );
  return JSON.parse(wrapped) as ExactJson;
}
