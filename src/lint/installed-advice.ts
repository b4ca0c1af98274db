/**
 * Rewords the findings that lie in a role or collection which `ansible-galaxy` has installed. The next install undoes any
 * edit there. So such a finding offers no fix, and its help says what the user can do instead, as in "this is in the
 * installed role `nginx`, version 1.2.0: upgrade or replace the role, or report it to its authors".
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
import { nodeAt, entriesOf } from '../formats/yaml/look-up.js';
import { readYaml } from '../analysis/playbooks/read-yaml.js';
import type { RuleFinding } from './finding.js';
import { isThirdParty } from './plays/third-party.js';
import { recordOf } from './records/all-records.js';
import { configSection } from './settings.js';
import type { Node } from '../formats/yaml/node.js';

/** A role or collection that `ansible-galaxy` has installed. */
interface Owner {
  readonly kind: 'role' | 'collection';
  /** Such as "the installed role `nginx`, version 1.2.0". */
  readonly label: string;
}

/** Returns the finding unchanged if no installed role or collection is involved. */
export function adviseOnInstalled(project: Project, finding: RuleFinding): RuleFinding {
  const { suggestions: _edits, ...diagnostic } = finding.diagnostic;
  const { code, span } = diagnostic;
  // A finding about a whole file has an empty span. If `lint/not-checked` points at text instead, it is about a missing
  // role that this text names, and not about the installed file.
  if (code === 'lint/not-checked' && span.end > 0) return finding;
  const owner = isNowhere(span) ? undefined : findOwner(project, span.source.path);
  if (owner === undefined) return adviseOnInstalledWinner(project, finding);
  const { fold } = finding;
  return {
    ...finding,
    diagnostic: { ...diagnostic, help: advise(project, owner, diagnostic) },
    fix: undefined,
    // Joined findings share one help, so only those of the same owner may be joined.
    ...(fold && { fold: { ...fold, key: `${fold.key}\n${owner.label}` } }),
  };
}

/**
 * Rewords a finding about a value of the user that loses to one in an installed role. The usual help would advise
 * editing that role. Any other finding is returned unchanged.
 */
function adviseOnInstalledWinner(project: Project, finding: RuleFinding): RuleFinding {
  const { diagnostic } = finding;
  const winner = diagnostic.code === 'lint/overridden-by-play' ? diagnostic.related[0] : undefined;
  const owner = winner && findOwner(project, winner.span.source.path);
  if (owner === undefined) return finding;
  const help = `the winning value is in ${owner.label}: pass yours as a parameter of the role, or ask its authors to move theirs to \`defaults/\``;
  return { ...finding, diagnostic: { ...diagnostic, help } };
}

function advise(
  project: Project,
  owner: Owner,
  { code, span, severity, help }: Diagnostic,
): string {
  const { ifInstalled } = recordOf(code);
  const remedy =
    typeof ifInstalled === 'object' ? ifInstalled.remedy : adviseOverride(project, span);
  const advice =
    ifInstalled === 'keep the help' && help !== undefined
      ? help
      : `${remedy ? `${remedy}, ` : ''}upgrade or replace the ${owner.kind}, or report it to its authors`;
  const howToAccept =
    severity === 'warning' && isAnyLintCode(code)
      ? `; to accept all findings of this kind, set \`${code} = hint\` below \`[${configSection}]\` in ansible.cfg`
      : '';
  return `this is in ${owner.label}: ${advice}${howToAccept}`;
}

/**
 * Says how to override the variable at a place in a role's `defaults` or `vars`. The inventory beats `defaults`, but it
 * takes a parameter of the role to beat `vars`.
 */
function adviseOverride(project: Project, { source, start }: Span): string | undefined {
  const { kind } = classifyPath(project, source.path);
  if (kind !== 'defaults' && kind !== 'vars') return undefined;
  const entries = mapsOf(readYaml(project, source.path)).flatMap(entriesOf);
  const name = entries.findLast((entry) => entry.start <= start)?.key;
  if (name === undefined || !/^\w+$/.test(name)) return undefined;
  return kind === 'defaults'
    ? `override \`${name}\` in your inventory`
    : `pass \`${name}\` as a parameter of the role`;
}

const ownersOf = oncePerObject((_project: Project) => new Map<string, Owner | undefined>());

/** The outermost installed role or collection around a file. One without the files of `ansible-galaxy` may be the user's own. */
function findOwner(project: Project, path: string): Owner | undefined {
  if (!isThirdParty(project, path)) return undefined;
  return pathAndParents(dirname(path))
    .map((folder) => memo(ownersOf(project), folder, () => readOwner(project, folder)))
    .findLast(Boolean);
}

function readOwner(project: Project, folder: string): Owner | undefined {
  const { isFile } = project.files;
  const manifest = join(folder, 'MANIFEST.json');
  if (basename(dirname(dirname(folder))) === 'ansible_collections' && isFile(manifest)) {
    const name = `${basename(dirname(folder))}.${basename(folder)}`;
    return describeOwner(
      'collection',
      name,
      nodeAt(readYaml(project, manifest), 'collection_info'),
    );
  }
  const mark = join(folder, 'meta', '.galaxy_install_info');
  return isFile(mark)
    ? describeOwner('role', basename(folder), readYaml(project, mark))
    : undefined;
}

/** `info` is what `ansible-galaxy` has recorded about the role or collection. */
function describeOwner(kind: Owner['kind'], name: string, info: Node | undefined): Owner {
  const version = readVersion(info);
  const suffix = version === undefined ? 'whose version is not recorded' : `version ${version}`;
  return { kind, label: `the installed ${kind} \`${name}\`, ${suffix}` };
}
