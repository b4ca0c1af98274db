/** Case folding for comparing names. Works one character at a time, so the length never changes. */

const plain = /^[ -~]*$/;

/** Converts to lower case, except for characters whose lower-case form has a different length. */
export function foldCase(text: string): string {
  return plain.test(text) ? text.toLowerCase() : text.split('').map(foldUnit).join('');
}

function foldUnit(unit: string): string {
  const lowerCase = unit.toLowerCase();
  return lowerCase.length === 1 ? lowerCase : unit;
}
