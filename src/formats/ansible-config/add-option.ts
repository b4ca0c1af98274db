/** Edits the text of an `ansible.cfg`, and keeps its other lines. */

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

/** Changes the first line of an option's value. Undefined if the section lacks the option. */
export function editOption(
  text: string,
  section: string,
  key: string,
  edit: (value: string) => string,
): string | undefined {
  const lines = text.split('\n');
  let current: string | undefined;
  for (const [index, line] of lines.entries()) {
    current = readSectionName(line) ?? current;
    const [, start, name, value = '', end = ''] =
      /^(\s*(\w+)\s*[=:][ \t]*)(.*?)((?:\s;.*)?\r?)$/.exec(line) ?? [];
    if (current === section && name?.toLowerCase() === key)
      return lines.with(index, `${start}${edit(value)}${end}`).join('\n');
  }
  return undefined;
}

function readSectionName(line: string): string | undefined {
  return /^\s*\[([^\]]+)\]/.exec(line)?.[1];
}
