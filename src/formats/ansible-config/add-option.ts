/** Adds to the text of an `ansible.cfg`, and keeps every line that it has. */

/** Adds `line` at the start of a section, or in a new section at the end. */
export function addOption(text: string, section: string, line: string): string {
  const end = text.includes('\r\n') ? '\r\n' : '\n';
  const lines = text === '' ? [] : text.replace(/\r?\n$/, '').split(end);
  const header = lines.findIndex((each) => readSectionName(each) === section);
  if (header < 0) {
    if (lines.at(-1)?.trim()) lines.push('');
    lines.push(`[${section}]`, line);
  } else {
    // A line that is indented more than the one before it would continue that option.
    const next = lines.slice(header + 1).find((each) => /^\s*[^\s#;]/.test(each)) ?? '';
    lines.splice(header + 1, 0, next.slice(0, next.length - next.trimStart().length) + line);
  }
  return lines.join(end) + end;
}

/** Puts `item` first in the list that an option has. Undefined if the section lacks the option. */
export function prependItem(
  text: string,
  section: string,
  key: string,
  item: string,
): string | undefined {
  const lines = text.split('\n');
  let current: string | undefined;
  for (const [index, line] of lines.entries()) {
    current = readSectionName(line) ?? current;
    const [start, name] = /^\s*(\w+)\s*[=:][ \t]*/.exec(line) ?? [];
    if (current === section && start !== undefined && name?.toLowerCase() === key)
      return lines.with(index, `${start}${item}, ${line.slice(start.length)}`).join('\n');
  }
  return undefined;
}

function readSectionName(line: string): string | undefined {
  return /^\s*\[([^\]]+)\]/.exec(line)?.[1];
}
