/** Finds the lines that Git leaves in a file whose merge has a conflict. */

export interface ConflictMarker {
  readonly start: number;
  readonly end: number;
  /** It quotes only the marker, and nothing else of the text. */
  readonly message: string;
  readonly help: string;
}

/** Matches the sign in a line such as `<<<<<<< HEAD`, `||||||| base`, `=======` or `>>>>>>> main`. */
const markerSign = /^(?:<{7}(?= )|\|{7}(?= )|={7}(?=\r?$)|>{7}(?= ))/m;

/** The first marker in a text, if it has any. */
export function findConflictMarker(text: string): ConflictMarker | undefined {
  const match = markerSign.exec(text);
  if (match === null) return undefined;
  const [sign] = match;
  return {
    start: match.index,
    end: match.index + sign.length,
    message: `\`${sign}\` is a conflict marker from an unfinished merge`,
    help: 'resolve the conflict and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`',
  };
}
