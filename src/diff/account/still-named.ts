/**
 * Finds the variables files that a change removes, although a play still names them, as in `vars_files: [old.yml]`. The play can
 * then fail, even if the values in that file decided nothing.
 */
import { textOf } from '../../analysis/playbooks/fields.js';
import { listNamedFiles, type FileReference } from '../../analysis/playbooks/loaded-files.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import { findRoleFiles, listPart } from '../../analysis/playbooks/roles.js';
import { contentsOf } from '../../analysis/playbooks/scopes.js';
import { relativePath } from '../../base/source/relative-path.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Both } from '../model/both.js';
import type { PlaySide } from '../plays/play-side.js';
import { splitBy } from '../model/lists.js';
import { textAt } from '../../base/source/source.js';

/**
 * The name of a file as a play or task writes it, such as `old.yml` or `{{ os }}.yml`, and the files that it can mean.
 */
interface Naming {
  /** Identifies the name on both sides, by where and how it is written. */
  readonly key: string;
  readonly paths: readonly string[];
  /** True if the name, or an alternative to it, leads to a file on every host. */
  readonly isFound: boolean;
}

/**
 * Takes the names that both sides have, and that are not sure to lead to a file on the new side. Gives the real paths
 * to which they led on the old side. Files that still exist may be among these, since a templated name is never sure.
 */
export function listStillNamed(sides: Both<PlaySide>): ReadonlySet<string> {
  const unfoundKeys = new Set(
    listNamings(sides.new).flatMap(({ key, isFound }) => (isFound ? [] : key)),
  );
  return new Set(
    listNamings(sides.old).flatMap(({ key, paths }) => (unfoundKeys.has(key) ? paths : [])),
  );
}

function listNamings({ root, plays }: PlaySide): readonly Naming[] {
  const { project } = plays();
  // The names of one entry, such as the alternatives in an item of `vars_files`, share their span.
  const byEntry = splitBy(listNamedFiles(project), ({ span }) => span);
  const loaded = byEntry.flatMap((references) =>
    references.map((reference) => ({
      key: [relativePath(root, reference.span.source.path), reference.how, reference.text].join(
        '\n',
      ),
      paths: reference.paths,
      isFound: (hasAlternatives(reference) ? references : [reference]).some(
        (name) => !name.isTemplated && name.paths.length > 0,
      ),
    })),
  );
  return [...loaded, ...listRoleFileNames(project, root)];
}

/** Whether Ansible takes the first of several files that exists. */
function hasAlternatives({ how, span }: FileReference): boolean {
  return how === 'vars_files' || textAt(span).includes('first_found');
}

/** The files that `include_role` names with `defaults_from` or `vars_from`. */
function listRoleFileNames(project: Project, root: string): readonly Naming[] {
  const { files, plays } = project;
  const scopes = plays.flatMap((play) => contentsOf(project, play).scopes);
  // `use` is the use of a role that a part of the play belongs to, and has the arguments of its `include_role`.
  return scopes.flatMap(({ use }) =>
    (['defaults', 'vars'] as const).flatMap((part): Naming | [] => {
      const name = textOf(nodeAt(use?.args, `${part}_from`));
      if (use === undefined || name === undefined) return [];
      const paths = isTemplated(name)
        ? listPart(files, use.role, part)
        : findRoleFiles(files, use.role, part, use.args);
      return {
        key: [relativePath(root, use.role.path), part, name].join('\n'),
        paths: paths.map((path) => files.system.realPath(path)),
        isFound: !isTemplated(name) && paths.length > 0,
      };
    }),
  );
}
