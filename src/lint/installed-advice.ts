/**
 * Rewords the findings that lie in an installed role or collection. The next install undoes an edit or a comment
 * there, so such a finding names the owner and its version, advises what the user can do, and offers no fix.
 */
import { basename, dirname, join } from 'node:path';
import { classifyPath } from '../ansible/files/path-kind.js';
import { mapsOf } from '../analysis/playbooks/fields.js';
import type { Project } from '../analysis/playbooks/model.js';
import { readVersion } from '../analysis/playbooks/requirement-entries.js';
import { memo, oncePerObject } from '../base/data/memo.js';
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import { isAnyLintCode } from '../base/diagnostics/lint-codes.js';
import { pathAndParents } from '../base/source/path-and-parents.js';
import { isNowhere, type Span } from '../base/source/source.js';
import { nodeAt } from '../formats/yaml/look-up.js';
import { readYaml } from '../analysis/playbooks/read-yaml.js';
import type { RuleFinding } from './finding.js';
import { isThirdParty } from './plays/third-party.js';
import { recordOf } from './records/all-records.js';
import { configSection } from './settings.js';

/** A role or collection that `ansible-galaxy` has installed. */
interface Owner {
  readonly kind: 'role' | 'collection';
  readonly name: string;
  readonly version: string | undefined;
}

/** Undefined if the finding lies in the project's own files, or is about something that is not installed. */
export function adviseOnInstalled(project: Project, finding: RuleFinding): RuleFinding | undefined {
  const { suggestions: _edits, ...diagnostic } = finding.diagnostic;
  const { code, span } = diagnostic;
  // With a place in a file, this hint is about a missing role that is named there.
  if (isNowhere(span) || (code === 'lint/not-checked' && span.end > 0)) return undefined;
  const owner = findOwner(project, span.source.path);
  if (owner === undefined) return undefined;
  const { fold } = finding;
  return {
    ...finding,
    diagnostic: { ...diagnostic, help: advise(project, owner, diagnostic) },
    fix: undefined,
    // The help of the first finding stands for all that are folded.
    ...(fold && { fold: { ...fold, key: `${fold.key}\n${describe(owner)}` } }),
  };
}

/** A value of the user's may lose to one in an installed role. The usual help would have the winner moved. */
export function adviseOnInstalledWinner(project: Project, finding: RuleFinding): RuleFinding {
  const { diagnostic } = finding;
  const winner = diagnostic.code === 'lint/overridden-by-play' ? diagnostic.related[0] : undefined;
  const owner = winner && findOwner(project, winner.span.source.path);
  if (owner === undefined) return finding;
  const help = `the winning value is in ${describe(owner)}: pass yours as a parameter of the role, or ask its authors to move theirs to \`defaults/\``;
  return { ...finding, diagnostic: { ...diagnostic, help } };
}

function advise(
  project: Project,
  owner: Owner,
  { code, span, severity, help }: Diagnostic,
): string {
  const { ifInstalled } = recordOf(code);
  const remedies = [
    typeof ifInstalled === 'object' ? ifInstalled.remedy : (adviseOverride(project, span) ?? []),
    `upgrade or replace the ${owner.kind}`,
  ].flat();
  const advice =
    ifInstalled === 'keep the help' && help !== undefined
      ? help
      : `${remedies.join(', ')}, or report it to its authors`;
  const lowering =
    severity === 'warning' && isAnyLintCode(code)
      ? `; to accept all findings of this kind, set \`${code} = hint\` below \`[${configSection}]\` in ansible.cfg`
      : '';
  return `this is in ${describe(owner)}: ${advice}${lowering}`;
}

function describe({ kind, name, version }: Owner): string {
  return `the installed ${kind} \`${name}\`, ${version === undefined ? 'whose version is not recorded' : `version ${version}`}`;
}

/** The inventory beats the `defaults` of a role, but its `vars` only lose to a parameter. */
function adviseOverride(project: Project, { source, start }: Span): string | undefined {
  const { kind } = classifyPath(project, source.path);
  if (kind !== 'defaults' && kind !== 'vars') return undefined;
  const entries = mapsOf(readYaml(project, source.path)).flatMap((map) => map.entries);
  const name = entries.findLast((entry) => entry.start <= start)?.key;
  if (name === undefined || !/^\w+$/.test(name)) return undefined;
  return kind === 'defaults'
    ? `override \`${name}\` in your inventory`
    : `pass \`${name}\` as a parameter of the role`;
}

const ownersOf = oncePerObject((_project: Project) => new Map<string, Owner | undefined>());

/** A role or collection without the mark of `ansible-galaxy` has no owner, since the user may maintain it. */
function findOwner(project: Project, path: string): Owner | undefined {
  if (!isThirdParty(project, path)) return undefined;
  return pathAndParents(dirname(path))
    .map((folder) => memo(ownersOf(project), folder, () => readOwner(project, folder)))
    .findLast(Boolean);
}

function readOwner(project: Project, folder: string): Owner | undefined {
  const exists = (path: string): boolean => project.files.system.kindOf(path) === 'file';
  const manifest = join(folder, 'MANIFEST.json');
  if (basename(dirname(dirname(folder))) === 'ansible_collections' && exists(manifest))
    return {
      kind: 'collection',
      name: `${basename(dirname(folder))}.${basename(folder)}`,
      version: readVersion(nodeAt(readYaml(project, manifest), 'collection_info')),
    };
  const mark = join(folder, 'meta', '.galaxy_install_info');
  return exists(mark)
    ? { kind: 'role', name: basename(folder), version: readVersion(readYaml(project, mark)) }
    : undefined;
}
