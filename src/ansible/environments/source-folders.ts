/** Which files Ansible reads if a source is a folder. */
import { join } from 'node:path';
import type { System } from '../../base/platform/system.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { regexMatcher } from '../../formats/jinja/expressions.js';

export interface IgnoredNames {
  readonly ignoredEnds: readonly string[];
  readonly ignoredPatterns: readonly string[];
}

/** What every version ignores by default. Up to ansible-core 2.18, `.ini` is ignored too. */
export const defaultIgnoredNames: IgnoredNames = {
  ignoredEnds: '~ .pyc .pyo .swp .bak .rpm .md .txt .rst .orig .cfg .retry'.split(' '),
  ignoredPatterns: [],
};

export function readIgnoredNames(config: AnsibleConfig): IgnoredNames {
  return {
    ignoredEnds:
      config.get(settings.INVENTORY_IGNORE_EXTS)?.value ?? defaultIgnoredNames.ignoredEnds,
    ignoredPatterns: config.get(settings.INVENTORY_IGNORE_PATTERNS)?.value ?? [],
  };
}

/**
 * Replaces each folder with the files in and below it, in Ansible's order. What does not exist, such
 * as a broken link, stays. Links can form a loop, so a source lists each folder once.
 */
export function listSourceFiles(
  system: System,
  sources: readonly string[],
  ignored: IgnoredNames = defaultIgnoredNames,
  onIgnored?: (path: string) => void,
): readonly string[] {
  const visit = (path: string, listed: Set<string>): readonly string[] => {
    if (system.kindOf(path) !== 'folder') return [path];
    const real = system.realPath(path);
    if (listed.has(real)) return [];
    listed.add(real);
    return (system.listFolder(path) ?? []).flatMap((name) => {
      if (isReadInFolder(name, ignored)) return visit(join(path, name), listed);
      if (!varsFolder.test(name)) onIgnored?.(join(path, name));
      return [];
    });
  };
  return sources.flatMap((source) => visit(source, new Set()));
}

const varsFolder = /^(?:host_vars|group_vars|vars_plugins)$/;

export function isReadInFolder(name: string, ignored = defaultIgnoredNames): boolean {
  return !varsFolder.test(name) && !isIgnored(name, ignored);
}

function isIgnored(name: string, { ignoredEnds, ignoredPatterns }: IgnoredNames): boolean {
  return (
    name.startsWith('.') ||
    ignoredEnds.some((end) => name.endsWith(end)) ||
    ignoredPatterns.some((pattern) => isFoundIn(name, pattern))
  );
}

/**
 * Whether a pattern from the user's configuration matches. Invalid patterns and patterns that take
 * too long match nothing.
 */
function isFoundIn(name: string, pattern: string): boolean {
  const matcher = regexMatcher(pattern, 'search');
  return typeof matcher === 'function' && matcher(name) === true;
}

/** Whether a name such as `hosts.example` says that the file is only a model for another. */
export function isSample(path: string): boolean {
  return /\.(?:j2|tm?pl|sample|example|dist)$/.test(path);
}
