/** Splits a command line as Ansible does (Python's `shlex`): quotes and backslashes, but no expansions. */

/** Returns the words, or undefined if a quote is not closed. */
export function shellWords(text: string): readonly string[] | undefined {
  const words: string[] = [];
  const piece = /(\s+)|'([^']*)'|"([^"\\]*(?:\\.[^"\\]*)*)"|\\(.)|([^\s'"\\]+)/gsy;
  let word: string | undefined;
  for (let offset = 0; offset < text.length; offset = piece.lastIndex) {
    piece.lastIndex = offset;
    const match = piece.exec(text);
    if (match === null) return undefined;
    const [, blank, single, double, escaped, plain] = match;
    if (blank === undefined)
      word = `${word ?? ''}${single ?? double?.replace(/\\(["\\])/g, '$1') ?? escaped ?? plain ?? ''}`;
    else if (word !== undefined) {
      words.push(word);
      word = undefined;
    }
  }
  return word === undefined ? words : [...words, word];
}
