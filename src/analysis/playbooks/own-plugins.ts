/**
 * Lists the names of the modules and plugins that a project brings itself, judging by their folders: `library/probe.py`
 * is the module `probe`. Their code is never run.
 */
import { basename, dirname } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import type { Project } from './model.js';
import { walkProject } from './project-walk.js';

interface OwnPlugins {
  readonly modules: ReadonlySet<string>;
  /** Action plugins. Unlike a module, these can read any variable. */
  readonly actions: ReadonlySet<string>;
  readonly lookups: ReadonlySet<string>;
  readonly hasVarsPlugin: boolean;
}

export const listOwnPlugins = oncePerObject(({ files, root }: Project): OwnPlugins => {
  const paths = walkProject(files.all, root).files.filter(
    (path) => path.endsWith('.py') || basename(dirname(path)) === 'library',
  );
  const namesIn = (folder: RegExp): ReadonlySet<string> =>
    new Set(
      paths
        .filter((path) => folder.test(basename(dirname(path))) && !files.isInstalled(path))
        .map((path) => basename(path).replace(/\.\w+$/, ''))
        .filter((name) => /^[a-z]\w*$/i.test(name)),
    );
  return {
    modules: namesIn(/^(?:library|modules)$/),
    actions: namesIn(/^action/),
    lookups: namesIn(/lookup/),
    hasVarsPlugin: namesIn(/^vars(?:_plugins)?$/).size > 0,
  };
});
