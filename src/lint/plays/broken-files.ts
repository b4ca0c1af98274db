/**
 * Reports the files of tasks, handlers and variables that are not valid YAML, at the place of the error.
 * `unloadable-files.ts` says which files count. The finding is an error if a play loads the file.
 */
import { basename } from 'node:path';
import { findVarsParent } from '../../ansible/files/path-kind.js';
import { realFileOf, type Project } from '../../analysis/playbooks/model.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Source, Span } from '../../base/source/source.js';
import type { RuleFinding } from '../finding.js';
import type { LintedFiles } from '../inputs.js';
import { isLoadedByPlay, listUnloadableFiles } from './unloadable-files.js';
import type { YamlFault } from '../../analysis/playbooks/refusals/yaml-faults.js';

export function findBrokenFiles({ project, listUnread }: LintedFiles): readonly RuleFinding[] {
  const faults = listUnloadableFiles(project);
  if (faults.size === 0) return [];
  // A variables file of a known host has the warning `ansible/unread-vars-file`.
  const ofHosts = new Set(listUnread().map(({ span }) => realFileOf(project, span)));
  return [...faults].flatMap(([path, fault]) =>
    ofHosts.has(path)
      ? []
      : { diagnostic: report(project, fault), isCertainFailure: isLoadedByPlay(project, path) },
  );
}

function report(project: Project, { span, cause, help }: YamlFault): Diagnostic {
  const message = `Ansible cannot load this file: ${cause}`;
  const finding = diagnostic('lint/broken-file', span, message, { help });
  return mayHoldSecrets(project, span.source)
    ? { ...finding, secrets: [listValues(span.source)] }
    : finding;
}

/**
 * Whether any value of a file may be a secret, whatever its key is. The inventory may declare a variable of
 * `group_vars` or `host_vars` sensitive.
 */
function mayHoldSecrets(project: Project, { path }: Source): boolean {
  return (
    findVarsParent(project, path) !== undefined ||
    /vault|secret|passw|credential|private/i.test(basename(path))
  );
}

/** The parts of a file that an excerpt must hide: each line without its indentation, its dashes and its key. */
function listValues(source: Source): readonly Span[] {
  return Array.from(
    source.text.matchAll(/^([ \t]*(?:- +)*(?:[\w.-]+:(?:[ \t]+|$))?)(.*)/gm),
    ({ 1: lead = '', 2: value = '', index }) => ({
      source,
      start: index + lead.length,
      end: index + lead.length + value.length,
    }),
  ).filter(({ start, end }) => start < end);
}
