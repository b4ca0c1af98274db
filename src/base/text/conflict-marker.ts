/** Finds the lines that Git leaves in a file whose merge has a conflict. */

interface ConflictMarker {
  readonly start: number;
  readonly end: number;
  /** It quotes only the marker, and nothing else of the text. */
  readonly message: string;
  readonly help: string;
}

/** Matches the sign in a line such as `<<<<<<< HEAD`, `||||||| base`, `=======` or `>>>>>>> main`. */
const markerSign = /^(?:<{7}(?= )|\|{7}(?= )|={7}(?=\r?$)|>{7}(?= ))/m;

/** Matches the same in the first and the last line of a conflict, but not in a banner such as `>>>>>>> Welcome <<<<<<<`. */
const outerSign = /^(?:<{7}|>{7})(?= [^\s<>](?!.*(?:<<|>>)))/gm;

/** The first marker in a text, if it has any. */
export function findConflictMarker(text: string): ConflictMarker | undefined {
  const match = markerSign.exec(text);
  return match === null ? undefined : describeMarker(match);
}

/** The markers that open and close conflicts, for a text in which `=======` may underline a heading. */
export function listOuterMarkers(text: string): readonly ConflictMarker[] {
  return [...text.matchAll(outerSign)].map(describeMarker);
}

function describeMarker({ 0: sign, index }: RegExpExecArray): ConflictMarker {
  return {
    start: index,
    end: index + sign.length,
    message: `\`${sign}\` is a conflict marker from an unfinished merge`,
    help: 'resolve the conflict and remove the lines that start with `<<<<<<<`, `=======` and `>>>>>>>`',
  };
}
