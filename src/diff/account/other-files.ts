/**
 * Decides what a review says about the changed files that nothing is known to use. A command line such as
 * `-e @release.yml` or a plugin can still load any of them. So a file that looks like variables is listed as not
 * compared, while one such as `README.md` is only mentioned as "also changed". Each remark is a `Doubt`.
 */
import { basename, dirname, join } from 'node:path';
import { findWrittenUses, isCertain } from '../../analysis/search/uses.js';
import { hasOwnInventory } from '../../ansible/environments/playbook-owners.js';
import { findKind } from '../../ansible/files/file-kind.js';
import type { Files } from '../../ansible/files/files.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapBoth, type Both } from '../model/both.js';
import { doubtUncompared, type Comparison, type Doubt } from '../model/comparison.js';
import { isSameInOrder } from '../inventory/key-order.js';
import { actionOf, type OtherFile, type UncomparedFile } from '../model/model.js';
import { differs, type ChangedFile } from '../plays/changed-files.js';
import type { FileReason } from '../model/reasons.js';
import { explainOwnerless } from './ownerless-files.js';
import { byText, unite } from '../model/lists.js';
import { readSource } from '../../analysis/playbooks/project-files.js';

interface Surroundings {
  readonly files: Both<Files>;
  /** The projects of the compared inventories. */
  readonly listProjects: () => readonly Project[];
  /** The hosts that a file of variables may reach. */
  readonly hosts: readonly string[];
  /** One for each inventory; undefined if that was not compared. */
  readonly comparisons: readonly (Comparison | undefined)[];
  /** Says why a file may change a host after all. */
  readonly findDoubt: (file: ChangedFile) => FileReason | undefined;
}

/**
 * Puts each of the `unclaimed` files, which no inventory or play is known to use, into the first class that fits:
 * - It is in `group_vars` or `host_vars`, but no group or host has its name. It is mentioned, with that remark.
 * - It looks like a file of variables. It is listed as not compared.
 * - `findDoubt` has a reason why it may matter. It is listed as not compared.
 * - It is only mentioned.
 *
 * Whatever its class, a playbook that belongs to another inventory also gets a remark that says so.
 */
export function accountForRest(
  unclaimed: readonly ChangedFile[],
  { files, listProjects: projects, hosts, findDoubt, comparisons }: Surroundings,
): readonly Doubt[] {
  const uncompared: UncomparedFile[] = [];
  const mentioned: OtherFile[] = [];
  const otherPlaybooks: Doubt[] = [];
  for (const file of unclaimed) {
    if (!differs(files, file)) continue;
    // The path on each side, or undefined if that side lacks the file.
    const paths = mapBoth(file, (path, key) => files[key].system.kindOf(path) && path);
    const path = paths.new ?? file.old;
    const entry = {
      file: displayName(files.new.system, path),
      action: actionOf(paths.old, paths.new),
    };
    // A file without a `content` is taken to change no variable, and so skips the first two classes.
    const content = ofOtherTools.test(path) ? undefined : readContent(files, file);
    // That no group or host has the name is only known if all inventories were compared.
    const [ownerless] =
      content && comparisons.every((comparison) => comparison !== undefined)
        ? projects().flatMap((project) => explainOwnerless(project, comparisons, path) ?? [])
        : [];
    if (ownerless) mentioned.push({ ...entry, ownerless });
    else if (content && projects().some((project) => mayHoldVariables(project, path, content)))
      uncompared.push({ ...entry, kind: 'variables', hosts, isUncertain: true });
    else {
      const reason = findDoubt(file);
      if (reason === undefined) mentioned.push(entry);
      else uncompared.push({ ...entry, kind: 'content', hosts, reason });
    }
    if (isOfOtherInventory(files[paths.new ? 'new' : 'old'], path, projects))
      otherPlaybooks.push({ kind: 'other-playbook', name: entry.file });
  }
  const byName = byText(({ file }: OtherFile) => file);
  return [
    ...doubtUncompared(uncompared.sort(byName)),
    ...mentioned.sort(byName).map((file): Doubt => ({ kind: 'other-file', ...file })),
    ...otherPlaybooks,
  ];
}

/** Whether a file is a playbook in a subfolder that has an inventory of its own, which was not compared. */
function isOfOtherInventory(
  files: Files,
  path: string,
  projects: () => readonly Project[],
): boolean {
  const source = /\.ya?ml$/.test(path) ? readSource(files, path) : undefined;
  if (source === undefined || findKind(source) !== 'playbook') return false;
  return pathAndParents(dirname(path)).some(
    (folder) =>
      projects().some(({ root }) => folder !== root && isWithin(root, folder)) &&
      hasOwnInventory(files, folder),
  );
}

/**
 * Matches documentation, samples, and the settings of other tools, such as `.gitlab-ci.yml` or `package.json`. Their
 * keys are common names of variables too, such as `name` or `env`.
 */
const ofOtherTools =
  /\.(?:md|rst|adoc|example|sample)$|[/\\](?:README[^/\\]*|\.git(?:keep|ignore|attributes)|(?:\.(?:gitlab-ci|travis|drone|pre-commit-config)|mkdocs|galaxy|molecule|(?:docker-)?compose)\.ya?ml|package(?:-lock)?\.json)$|[/\\]\.(?:github|circleci)[/\\]/;

interface Content {
  /** The keys at the top of the file, on either side. */
  readonly names: readonly string[];
  readonly isEncrypted: boolean;
}

/** Reads a file as `-e @FILE` would, which takes YAML or JSON. Undefined if only comments or layout have changed. */
function readContent(files: Both<Files>, file: ChangedFile): Content | undefined {
  const mayBeYaml = /^[^.]+$|\.(?:ya?ml|json|vault)$/.test(basename(file.new));
  const sources = mapBoth(file, (path, key) =>
    mayBeYaml ? readSource(files[key], path) : undefined,
  );
  const roots = mapBoth(sources, (source, key): Node | undefined => {
    // The kind `other` excludes playbooks and encrypted files, among others.
    const parsed = source && findKind(source) === 'other' ? files[key].parse(source) : undefined;
    return parsed?.ok === true ? parsed.value : undefined;
  });
  if (roots.old?.kind === 'map' && roots.new && isSameInOrder(roots.old, roots.new))
    return undefined;
  return {
    names: unite([...entriesOf(roots.old), ...entriesOf(roots.new)], ({ key }) => key),
    isEncrypted: [sources.old, sources.new].some(
      (source) => source && findKind(source) === 'encrypted',
    ),
  };
}

/**
 * Whether a file looks like one for `-e @FILE`: it is encrypted, lies below a folder such as `extra_vars/`, or sets a
 * variable that the project reads. The files of roles and tests have other purposes.
 */
function mayHoldVariables(project: Project, path: string, content: Content): boolean {
  const { root, files } = project;
  const { role, isTest } = classifyPath(project, path);
  if (role !== undefined || isTest) return false;
  // The folders around the file, without the root of the project and those above it.
  const folders = pathAndParents(dirname(path)).filter((folder) => !isWithin(folder, root));
  const isOfOtherProject = folders.some(
    (folder) => files.system.kindOf(join(folder, 'ansible.cfg')) === 'file',
  );
  // A file outside this project's root can count too, as `../vars/prod.yml` does, but not one that is encrypted or lies
  // below another `ansible.cfg`.
  if ((isOfOtherProject || content.isEncrypted) && !isWithin(root, path)) return false;
  if (content.isEncrypted || dirname(relativePath(root, path)).includes('vars')) return true;
  // Ansible itself reads the settings of a connection.
  const isRead = (name: string): boolean =>
    name.startsWith('ansible_') || findWrittenUses(project, name).some(isCertain);
  return content.names.filter((name) => /^[A-Za-z_]\w*$/.test(name)).some(isRead);
}
