/** Joins the rules of a typed inventory's project with the other sources of its environment. */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { ProjectRules } from './linted.js';
import type { OtherSources } from './other-sources.js';

/** Gives the rules the other sources, and notes which variables files they read for the hosts. */
export function adaptRules(
  original: ProjectRules,
  { merged, warnings = [] }: Partial<OtherSources> = {},
): { readonly project: ProjectRules; readonly list: () => readonly string[] } {
  let read: ReadonlyMap<string, unknown> | undefined;
  const openInputs: ProjectRules['openInputs'] = (resolution) => {
    const { files, ...inputs } = original.openInputs(resolution, merged);
    read = inputs.hosts?.inventory.varsFiles;
    const listUnread = (): readonly Diagnostic[] => [...warnings, ...files.listUnread()];
    return { ...inputs, files: { ...files, listUnread } };
  };
  return { project: { ...original, openInputs }, list: () => [...(read?.keys() ?? [])] };
}
