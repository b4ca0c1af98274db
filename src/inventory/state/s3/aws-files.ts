/**
 * Reads AWS's credentials file and config file as the AWS CLI does, with the rules of Python's `configparser`. Beyond
 * that, a repeated section or key is accepted, and a value can be followed by a comment.
 */
import { memo } from '../../../base/data/memo.js';
import { shellWords } from '../../../base/text/shell-words.js';

/** A nested setting has a name such as `s3.addressing_style`. */
export type Settings = Record<string, string>;

export interface AwsFile {
  /** By the names that the SDK uses: in the config file, `profile.NAME`, `sso-session.NAME` and `services.NAME`. */
  readonly sections: ReadonlyMap<string, Section>;
  /** The first line that cannot be read. It may have been meant for any profile. */
  readonly flaw: string | undefined;
}

interface Section {
  readonly settings: Settings;
  /** A line that leaves the login of this profile in doubt. */
  flaw?: string;
}

export const loginSettings =
  /^(?:aws_access_key_id|aws_secret_access_key|role_arn|web_identity_token_file|credential_process|login_session|sso_\w+)$/;

interface Setting {
  readonly key: string;
  readonly indent: number;
  /** True if nothing follows the key on its line, so that indented lines are nested settings. */
  readonly isEmpty: boolean;
}

/** Messages give only the number of a line, because it may hold a secret. */
export function parseAwsFile(path: string, text: string, kind: 'credentials' | 'config'): AwsFile {
  const byHeader = new Map<string, Section>();
  let flaw: string | undefined;
  let section: Section | undefined;
  let above: Setting | undefined;
  for (const [index, rawLine] of text.split(/\r\n?|\n/).entries()) {
    const line = rawLine.trim();
    if (line === '' || /^[#;]/.test(line)) continue;
    const place = `line ${index + 1} of \`${path}\``;
    const indent = rawLine.search(/\S/);
    const parent = above !== undefined && indent > above.indent ? above : undefined;
    const header = readHeader(line);
    const setting = splitSetting(line);
    if (header !== undefined) {
      section = memo(byHeader, header, () => ({ settings: {} }));
      above = undefined;
    } else if (section !== undefined && parent !== undefined) {
      if (!addIndented(section.settings, parent, line))
        section.flaw ??= `${place} is indented, so it continues the value of \`${parent.key}\``;
    } else if (section !== undefined && setting !== undefined && !line.startsWith('[')) {
      const [key, value] = setting;
      section.settings[key] = value;
      above = { key, indent, isEmpty: value === '' };
    } else {
      flaw ??= `${place} ${section === undefined ? 'comes before the first section' : 'is neither a `[section]` nor `key = value`'}`;
      // What follows a damaged header does not belong to the section above it.
      if (line.startsWith('[') || line.endsWith(']')) section = { settings: {} };
    }
  }
  return { sections: nameSections(byHeader, kind), flaw };
}

/** A header ends at the last bracket that is not in a comment. */
function readHeader(line: string): string | undefined {
  return (/^\[([^\]]+)\]\s*[#;]/.exec(line) ?? /^\[(.+)\]/.exec(line))?.[1];
}

function splitSetting(line: string): readonly [key: string, value: string] | undefined {
  const separator = line.search(/[=:]/);
  if (separator < 1) return undefined;
  const key = line.slice(0, separator).trim().toLowerCase();
  const value = line.slice(separator + 1);
  return [key, (key === 'credential_process' ? readCommand(value) : dropComment(value)).trim()];
}

function dropComment(value: string): string {
  return value.split(/\s[#;]/, 1)[0] ?? '';
}

/** In a command line, `#name` is an argument, and so is whatever is quoted. It is escaped for the shell. */
function readCommand(value: string): string {
  return value.replace(
    /'[^']*'|"[^"]*"|\s[#;](?:\s.*|$)|\s[#;]/gs,
    (part, offset: number): string => {
      if (/^['"]/.test(part)) return part;
      const isComment = part.length > 2 || offset + part.length === value.length;
      return isComment ? '' : ` \\${part.slice(1)}`;
    },
  );
}

/** Returns false for a login setting, which its author meant to count, but which the AWS CLI does not see. */
function addIndented(settings: Settings, parent: Setting, line: string): boolean {
  const [key, value] = splitSetting(line) ?? [];
  if (key !== undefined && loginSettings.test(key)) return false;
  if (parent.key === 'credential_process')
    settings[parent.key] = `${settings[parent.key] ?? ''}${readCommand(` ${line}`)}`.trim();
  else if (key !== undefined && value !== undefined)
    settings[parent.isEmpty ? `${parent.key}.${key}` : key] = value;
  return true;
}

function nameSections(
  byHeader: ReadonlyMap<string, Section>,
  kind: 'credentials' | 'config',
): ReadonlyMap<string, Section> {
  const sections = new Map<string, Section>();
  const inherited = byHeader.get('DEFAULT');
  for (const [header, section] of byHeader) {
    const name = kind === 'config' ? nameInConfig(header.trim()) : header.trim();
    // The AWS CLI ignores `[ name ]`, so that must not replace `[name]`.
    if (name === undefined || (header !== header.trim() && sections.has(name))) continue;
    sections.set(name, {
      ...inherited,
      ...section,
      settings: { ...inherited?.settings, ...section.settings },
    });
  }
  return sections;
}

function nameInConfig(header: string): string | undefined {
  if (header === 'default') return 'profile.default';
  const [type = '', name, ...rest] = shellWords(header) ?? [];
  const prefix = /^(?:profile|sso-session|services)/.exec(type)?.[0];
  return prefix === undefined || name === undefined || rest.length > 0
    ? undefined
    : `${prefix}.${name}`;
}
