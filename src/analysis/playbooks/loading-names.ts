/** The names that Ansible evaluates while it loads a playbook, before it knows any host or role. */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import { listExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { itemsOf, mapsOf, stringsIn } from './fields.js';
import { locate } from './locate-files.js';
import type { Play, PlaybookFolder, Project } from './model.js';
import { isTemplated, replaceTemplates } from '../jinja/name-pattern.js';
import { textAt, undecidedAt } from './nodes.js';
import type { ProjectFiles } from './project-files.js';
import { resolveOne } from './resolve-name.js';
import { knownValue, notSet, unknownValue, type Value } from './value.js';
import { createTemplateRunner } from './variables.js';

/** Highest first. A place that may set any variable is undefined. */
type VarsMaps = readonly (MapNode | undefined)[];

/** Returns the name as it is written unless all of it is known. The values of `-e` beat those of `listVars`. */
export function resolveOnLoading(
  name: string,
  span: Span,
  { files, folder }: { readonly files: ProjectFiles; readonly folder: PlaybookFolder },
  listVars: () => VarsMaps,
): string {
  if (!isTemplated(name)) return name;
  const inFolder = replaceTemplates(name, (code) => (code === 'playbook_dir' ? folder.path : '{{'));
  if (!isTemplated(inFolder)) return inFolder;
  const maps = once(() => [...listGiven(files), ...listVars()]);
  const read = (variable: string): Value => {
    for (const vars of maps()) {
      if (vars === undefined) return unknownValue('input', span);
      const value = findEntry(vars, variable)?.value;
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

/** A file that cannot be read is among the gaps of every play. */
function listGiven(files: ProjectFiles): VarsMaps {
  return listExtraVars(files.all)
    .flatMap((from) => (typeof from === 'string' ? mapsOf(files.parseIf(from).root) : from))
    .reverse();
}

/** For an entry of `roles`, or an import among the tasks of a play. The roles before it may set any variable too. */
export function resolveInPlay(project: Project, play: Play, name: string, span: Span): string {
  const { node, folder, importVars } = play;
  return resolveOnLoading(name, span, { files: project.files, folder }, () => {
    const place = { project, folder, file: node.source.path };
    const inFiles = itemsOf(nodeAt(node, 'vars_files')).flatMap((entry) =>
      stringsIn([entry]).flatMap((text) => {
        const { paths, isTemplated: isGuess } = locate(place, 'vars', text);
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
      undefined,
    ];
  });
}

function asUndecided(vars: MapNode): MapNode {
  return {
    ...vars,
    entries: vars.entries.map((entry) => ({ ...entry, value: undecidedAt(entry) })),
  };
}
