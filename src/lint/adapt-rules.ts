/**
 * Prepares the rules for a typed inventory that `ansible.cfg` names together with other sources, as in
 * `inventory = inventory.yaml, legacy.ini`, so that the rules also see the hosts and warnings of those sources.
 */
import type { Diagnostic } from '../base/diagnostics/diagnostic.js';
import type { ProjectRules } from './linted.js';
import type { OtherSources } from './other-sources.js';

/**
 * Returns rules that use the other sources, and a function `list`. After the rules have run, `list` gives the paths of
 * the variables files that were read for the hosts.
 */
export function adaptRules(
  original: ProjectRules,
  { merged, warnings = [] }: Partial<OtherSources> = {},
): { readonly project: ProjectRules; readonly list: () => readonly string[] } {
  let varsFiles: ReadonlyMap<string, unknown> | undefined;
  const openInputs: ProjectRules['openInputs'] = (resolution) => {
    const { files, ...inputs } = original.openInputs(resolution, merged);
    varsFiles = inputs.hosts?.inventory.varsFiles;
    const listUnread = (): readonly Diagnostic[] => [...warnings, ...files.listUnread()];
    return { ...inputs, files: { ...files, listUnread } };
  };
  return { project: { ...original, openInputs }, list: () => [...(varsFiles?.keys() ?? [])] };
}
