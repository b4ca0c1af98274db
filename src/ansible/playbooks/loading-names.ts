/** The names that Ansible evaluates while it loads a playbook, before it knows any host or role. */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import { itemsOf, mapsOf, stringsIn } from './fields.js';
import { locate } from './locate-files.js';
import type { Play, PlaybookFolder, Project } from './model.js';
import { isTemplated, replaceTemplates } from './name-pattern.js';
import { createResolver, textAt, undecided } from './resolve-name.js';

/** `listVars` gives the highest first, and undefined for a place that may set any. Returns the name as it is written unless all of it is known. */
export function resolveOnLoading(
  name: string,
  span: Span,
  folder: PlaybookFolder,
  listVars: () => readonly (MapNode | undefined)[],
): string {
  if (!isTemplated(name)) return name;
  const inFolder = replaceTemplates(name, (code) => (code === 'playbook_dir' ? folder.path : '{{'));
  if (!isTemplated(inFolder)) return inFolder;
  const maps = once(listVars);
  const { text, reach } = createResolver().resolve(
    {
      get(variable) {
        for (const vars of maps()) {
          const value = vars ? findEntry(vars, variable)?.value : undecided;
          if (value !== undefined) return value;
        }
        return undefined;
      },
      getMagic: (variable) => (variable === 'playbook_dir' ? textAt(span, folder.path) : undefined),
    },
    name,
    span,
  );
  return reach === 'known' ? text : name;
}

/** For an entry of `roles`, or an import among the tasks of a play. The roles before it may set any variable too. */
export function resolveInPlay(project: Project, play: Play, name: string, span: Span): string {
  const { node, folder, importVars } = play;
  return resolveOnLoading(name, span, folder, () => {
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
  return { ...vars, entries: vars.entries.map((entry) => ({ ...entry, value: undecided })) };
}
