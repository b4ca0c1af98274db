/**
 * Evaluates the templates in names that Ansible needs while it loads a playbook, before it knows any host:
 *
 *     - import_playbook: "{{ playbook_dir }}/{{ stage }}.yml"
 *
 * Only `playbook_dir`, the values of `-e` and the variables written in the playbook or its `vars_files` are known then.
 */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { itemsAt, mapsOf, stringsIn } from './fields.js';
import { locate, startOfPlay } from './locate-files.js';
import type { Play, PlaybookFolder, Project } from './model.js';
import { isTemplated, replaceTemplates } from '../jinja/name-pattern.js';
import { textAt, undecidedAt } from './nodes.js';
import type { ProjectFiles } from './project-files.js';
import { resolveOne } from './resolve-name.js';
import { knownValue, notSet, unknownValue, type Value } from './value.js';
import { createTemplateRunner } from './variables.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

/**
 * Maps of variables, the one with the highest precedence first. `undefined` stands for a source that may set any
 * variable.
 */
type VarsMaps = readonly (MapNode | undefined)[];

/** Returns the name as it is written unless all of it is known. The values of `-e` beat those of `listVars`. */
export function resolveOnLoading(
  name: string,
  span: Span,
  { files, folder }: { readonly files: ProjectFiles; readonly folder: PlaybookFolder },
  listVars: () => VarsMaps,
): string {
  if (!isTemplated(name)) return name;
  // `{{ playbook_dir }}` is filled in directly. Any other template leaves `{{`, and the evaluator is needed.
  const inFolder = replaceTemplates(name, (code) => (code === 'playbook_dir' ? folder.path : '{{'));
  if (!isTemplated(inFolder)) return inFolder;
  const maps = once(() => [...listExtraVarsMaps(files), ...listVars()]);
  const read = (variable: string): Value => {
    for (const vars of maps()) {
      if (vars === undefined) return unknownValue('input', span);
      const value = nodeAt(vars, variable);
      if (value !== undefined) return knownValue(value);
    }
    return notSet;
  };
  const variables = createTemplateRunner().open({
    read,
    readMagic: (variable) =>
      variable === 'playbook_dir' ? knownValue(textAt(span, folder.path)) : undefined,
  });
  const { text, reach } = resolveOne(variables, name, span);
  return reach === 'known' ? text : name;
}

/** The variables of `-e`. A file that cannot be read is skipped here, since every play reports it. */
function listExtraVarsMaps(files: ProjectFiles): VarsMaps {
  return listExtraVars(files.all)
    .flatMap((from) => (typeof from === 'string' ? mapsOf(files.parseIf(from).root) : from))
    .reverse();
}

/**
 * Evaluates the name in an entry of `roles`, or in an import among the tasks of a play. A variable that the play does
 * not set is unknown, since an earlier role may set it.
 */
export function resolveInPlay(project: Project, play: Play, name: string, span: Span): string {
  const { node, folder, importVars } = play;
  return resolveOnLoading(name, span, { files: project.files, folder }, () => {
    const inFiles = itemsAt(node, 'vars_files').flatMap((entry) =>
      stringsIn([entry]).flatMap((text) => {
        // It is uncertain whether Ansible loads a file whose name is a template, or is one of a list of alternatives.
        const { paths, isTemplated: isGuess } = locate(startOfPlay(project, play), 'vars', text);
        return paths.flatMap((path): readonly (MapNode | undefined)[] => {
          const { root, gap } = project.files.parseIf(path);
          if (gap !== undefined) return [undefined];
          return isGuess || entry.kind === 'list' ? mapsOf(root).map(asUndecided) : mapsOf(root);
        });
      }),
    );
    return [
      ...inFiles.reverse(),
      ...importVars.toReversed(),
      ...mapsOf(nodeAt(node, 'vars')),
      // Stands for the roles, which may set any other variable.
      undefined,
    ];
  });
}

/** Keeps the names of a file that Ansible perhaps loads, and makes their values unknown. */
function asUndecided(vars: MapNode): MapNode {
  return {
    ...vars,
    entries: vars.entries.map((entry) => ({ ...entry, value: undecidedAt(entry) })),
  };
}
