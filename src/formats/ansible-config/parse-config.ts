/** The text of an `ansible.cfg`, in the dialect of Python's `configparser` that Ansible uses. */

export interface ParsedConfig {
  /** The text of an option, or else that of the same key in `[DEFAULT]`. */
  lookUp(section: string, key: string): string | undefined;
  /** The keys that a section sets itself, in lower case. */
  listKeys(section: string): readonly string[];
  /** Where the text has the key that `lookUp` finds or, without `key`, the name of the section. */
  locate(section: string, key?: string): TextPlace | undefined;
  /** The first reason why Ansible rejects the text. The other lines are still read. */
  readonly rejection: string | undefined;
}

interface TextPlace {
  readonly start: number;
  readonly end: number;
}

interface Option {
  readonly lines: string[];
  readonly indent: number;
  readonly place: TextPlace;
}

interface Section {
  readonly options: Map<string, Option>;
  readonly place: TextPlace;
}

const fallbackSection = 'DEFAULT';

export function parseConfig(text: string): ParsedConfig {
  const sections = new Map<string, Section>();
  let rejection = text.startsWith('\uFEFF') ? 'it starts with a byte-order mark' : undefined;
  let section: Section | undefined;
  let option: Option | undefined;
  let nextLineStart = 0;
  for (const [index, rawLine] of text.split('\n').entries()) {
    const reject = (reason: string): void => {
      rejection ??= `line ${index + 1} ${reason}`;
    };
    const lineStart = nextLineStart;
    nextLineStart += rawLine.length + 1;
    if (/^\s*[#;]/.test(rawLine)) continue;
    const line = rawLine.replace(/\s;.*/s, '').trim();
    const indent = rawLine.search(/\S/);
    if (line === '' || (option !== undefined && indent > option.indent)) {
      option?.lines.push(line);
      continue;
    }
    const name = /^\[(.+)\]/s.exec(line)?.[1];
    const separator = line.search(/[=:]/);
    const start = lineStart + indent;
    if (name !== undefined) {
      if (sections.has(name) && name !== fallbackSection) reject('repeats a section');
      const place = { start: start + 1, end: start + 1 + name.length };
      section = sections.get(name) ?? { options: new Map(), place };
      sections.set(name, section);
      option = undefined;
    } else if (section === undefined) reject('comes before the first section');
    else if (separator < 1) reject('is not of the form `key = value`');
    else {
      const key = line.slice(0, separator).trim().toLowerCase();
      if (section.options.has(key)) reject('repeats a key');
      const place = { start, end: start + key.length };
      option = { lines: [line.slice(separator + 1).trim()], indent, place };
      section.options.set(key, option);
    }
  }
  const findOption = (name: string, key: string): Option | undefined => {
    const options = sections.get(name)?.options;
    return options && (options.get(key) ?? sections.get(fallbackSection)?.options.get(key));
  };
  return {
    rejection,
    listKeys: (name) => [...(sections.get(name)?.options.keys() ?? [])],
    lookUp: (name, key) => findOption(name, key)?.lines.join('\n').trimEnd(),
    locate: (name, key) => (key === undefined ? sections.get(name) : findOption(name, key))?.place,
  };
}
