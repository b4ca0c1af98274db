/** The word of Jinja at the cursor. A placeholder is inserted there, so that a word can be empty. */
import { scanJinja, type JinjaForm, type JinjaToken } from '../../formats/jinja/scan-jinja.js';

export const placeholder = '__cursor__';

/** The code around the cursor, with the placeholder in it. */
export interface JinjaCode {
  readonly text: string;
  readonly form: JinjaForm;
  /** The token with the placeholder. */
  readonly token: JinjaToken;
}

/** Undefined unless the placeholder is in code. */
export function findCursor(text: string, form: JinjaForm): JinjaCode | undefined {
  const token = scanJinja(text, form).find((scanned) => scanned.text.includes(placeholder));
  return token && { text, form, token };
}

/** Whether an operator is expected at the cursor, rather than a variable. */
export function followsOperand({ text, form, token }: JinjaCode): boolean {
  const previous = scanJinja(text.slice(0, token.start), form).at(-1);
  if (previous === undefined || text.slice(previous.end, token.start).trim() !== '') return false;
  return previous.kind === 'operator' ? ')]}'.includes(previous.text) : previous.kind !== 'keyword';
}
