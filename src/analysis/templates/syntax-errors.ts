/**
 * Helps to word the message for a template that Jinja cannot parse. The text may be a Go template, or a password that
 * happens to contain `{{`, which the message must not quote.
 */

/** `{{ .Name }}`, `{{ $value }}`, `{{ range .Items }}` and `{{ end }}` are not Jinja. */
const goAction =
  /\{\{-? {0,4}(?:[.$][A-Za-z]|(?:if|range|with) [.$]|(?:define|template) "|end -?\}\})/;

export function looksLikeGo(text: string): boolean {
  return goAction.test(text);
}

/** Whether the line of an error has an action of Go's templates. */
export function isGoAt(text: string, offset: number): boolean {
  const end = text.indexOf('\n', offset);
  return looksLikeGo(text.slice(text.lastIndexOf('\n', offset) + 1, end < 0 ? undefined : end));
}

/** Matches the keywords of Jinja, and common slips such as `elseif`. A message may quote these. */
const keyword =
  /^(?:(?:end)?(?:if|for|set|raw|macro|block|filter)|el(?:se|if|seif|sif)|end|in|is|as|import|and|or|not)$/;

/** The message of the parser without the words that it quotes from the text, which may be parts of a password. */
export function withoutQuotedWords(message: string): string {
  return message.replaceAll(/`[^`]+`/g, (quoted) =>
    /^`[\p{L}\p{N}_]/u.test(quoted) && !keyword.test(quoted.slice(1, -1)) ? 'text' : quoted,
  );
}

/** A tag of up to this length is searched for its delimiters. */
const maxTag = 400;

/**
 * Whether the words at an offset are certainly code, and so safe to quote. They are if they lie in a tag that is closed
 * and has a space, as in `{{ name upper }}`, and not in a string of it.
 */
export function isInCode(text: string, offset: number): boolean {
  const before = text.slice(Math.max(0, offset - maxTag), offset);
  const start = Math.max(before.lastIndexOf('{{'), before.lastIndexOf('{%'));
  if (start < 0) return false;
  const after = text.slice(offset, offset + maxTag);
  const end = after.indexOf(before[start + 1] === '{' ? '}}' : '%}');
  const tag = before.slice(start) + after.slice(0, end);
  // A quote too many or too few turns the words of a string into code.
  const mayBeInString = /["']\S*$/.test(before.slice(start)) || /^\w+["']/.test(after);
  return end >= 0 && /\s/.test(tag) && !mayBeInString;
}
