/** The text of an `ansible.cfg`, in the dialect of Python's `configparser` that Ansible uses. */

export interface ParsedConfig {
  /** The text of an option, or else that of the same key in `[DEFAULT]`. */
  lookUp(section: string, key: string): string | undefined;
  /** The keys that a section sets itself, in lower case. */
  listKeys(section: string): readonly string[];
  /** The first reason why Ansible rejects the text. The other lines are still read. */
  readonly rejection: string | undefined;
}

type Options = Map<string, string[]>;

const fallbackSection = 'DEFAULT';

export function parseConfig(text: string): ParsedConfig {
  const sections = new Map<string, Options>();
  let rejection = text.startsWith('\uFEFF') ? 'it starts with a byte-order mark' : undefined;
  let section: Options | undefined;
  let option: { readonly lines: string[]; readonly indent: number } | undefined;
  for (const [index, rawLine] of text.split('\n').entries()) {
    const reject = (reason: string): void => {
      rejection ??= `line ${index + 1} ${reason}`;
    };
    if (/^\s*[#;]/.test(rawLine)) continue;
    const line = rawLine.replace(/\s;.*/s, '').trim();
    const indent = rawLine.search(/\S/);
    if (line === '' || (option !== undefined && indent > option.indent)) {
      option?.lines.push(line);
      continue;
    }
    const name = /^\[(.+)\]/s.exec(line)?.[1];
    const separator = line.search(/[=:]/);
    if (name !== undefined) {
      if (sections.has(name) && name !== fallbackSection) reject('repeats a section');
      section = sections.get(name) ?? new Map<string, string[]>();
      sections.set(name, section);
      option = undefined;
    } else if (section === undefined) reject('comes before the first section');
    else if (separator < 1) reject('is not of the form `key = value`');
    else {
      const key = line.slice(0, separator).trim().toLowerCase();
      if (section.has(key)) reject('repeats a key');
      option = { lines: [line.slice(separator + 1).trim()], indent };
      section.set(key, option.lines);
    }
  }
  return {
    rejection,
    listKeys: (name) => [...(sections.get(name)?.keys() ?? [])],
    lookUp(name, key) {
      const options = sections.get(name);
      const lines = options && (options.get(key) ?? sections.get(fallbackSection)?.get(key));
      return lines?.join('\n').trimEnd();
    },
  };
}
