/**
 * Checks package names and versions. The package manager must read a name as exactly one package,
 * not as an option, pattern, file, group or version.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import type { Binary } from '../model/inventory.js';
import { writeText } from '../../formats/yaml/advice.js';

const rpmVersion = /^[0-9]+:[A-Za-z0-9._+~^]+-[A-Za-z0-9._+~^]+\.[A-Za-z0-9_]+$/;
const debVersion = /^[A-Za-z0-9][A-Za-z0-9.+~:*-]*$/;

/**
 * Patterns for valid RPM and Debian package names. The Debian pattern also allows an architecture
 * suffix and the extra characters that dpkg accepts.
 */
const names = {
  rpm: {
    pattern: /^[A-Za-z0-9_][A-Za-z0-9._+-]*$/,
    rule: 'a name starts with a letter, a digit or `_` and contains only letters, digits, `.`, `_`, `+` and `-`',
  },
  deb: {
    pattern: /^[A-Za-z0-9](?:[A-Za-z0-9._+-]*[A-Za-z0-9._+])?(?::[a-z0-9-]*[a-z0-9])?$/,
    rule: 'a name starts with a letter or digit, contains only letters, digits, `.`, `_`, `+` and `-` (not at the end), and may end with an architecture such as `:i386`',
  },
};

/** Checks the name and version of a package. */
export function checkPackage(binary: Binary): Diagnostic[] {
  return [...checkName(binary), ...checkVersion(binary)];
}

function checkName({ type, package: named }: Binary): Diagnostic[] {
  if (type === undefined || named === undefined) return [];
  const { pattern, rule } = names[type];
  if (pattern.test(named.value)) return [];
  return [
    diagnostic(
      'check/package',
      named.span,
      `\`${named.value}\` ${faultOfName(named.value, type)}`,
      { help: helpForName(named.value, type) ?? rule },
    ),
  ];
}

function faultOfName(name: string, type: 'rpm' | 'deb'): string {
  const isNot = `is not the name of a single ${type} package`;
  if (name.startsWith('-')) return `${isNot}: it would be read as an option`;
  if (/[*?[\]]/.test(name)) return `${isNot}: it is a pattern`;
  if (name.startsWith('@')) return `${isNot}: it is a group`;
  if (name.includes('/')) return `${isNot}: it contains \`/\``;
  if (type === 'deb' && name.endsWith('-'))
    return `${isNot}: apt reads a \`-\` at the end as removal`;
  return isNot;
}

/** Suggests a fix for a name that contains a version, extra spaces or several names. */
function helpForName(name: string, type: 'rpm' | 'deb'): Help | undefined {
  const [packageName = '', version] = name.split('=');
  if (version !== undefined && type === 'deb' && names.deb.pattern.test(packageName))
    return `write \`package: ${packageName}\` and \`version: ${JSON.stringify(version)}\``;
  const words = name.trim().split(/[\s,]+/);
  const areNames = words.every((word) => names[type].pattern.test(word));
  if (!areNames) return undefined;
  return words.length === 1
    ? writeText(words[0] ?? '', { lead: 'package: ' })
    : 'add a separate entry below `binaries` for each package';
}

function checkVersion({ type, version }: Binary): Diagnostic[] {
  if (type === undefined || version === undefined) return [];
  const { value, span } = version;
  if ((type === 'rpm' ? rpmVersion : debVersion).test(value)) return [];
  return [
    type === 'rpm'
      ? diagnostic('check/version', span, `\`${value}\` is not a complete rpm version`, {
          help: 'write `epoch:version-release.arch`, e.g. `"0:1.2-3.noarch"`',
        })
      : diagnostic('check/version', span, `\`${value}\` is not a valid deb package version`, {
          help: 'a version starts with a letter or digit and contains only letters, digits, `.`, `+`, `~`, `:` and `-`, e.g. `"1:1.2-3"`',
        }),
  ];
}
