/** Past the limit on the work, adds what the changes do to the variables of plays and roles, as far as that may be shown. */
import type { PlayLayers } from '../../ansible/layers/play-view.js';
import { oncePerObject } from '../../base/data/memo.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import type { Findings } from '../compare/compare-sides.js';
import { mapBoth } from '../model/both.js';
import type { SideKey } from '../model/model.js';
import type { PlaySide } from '../plays/play-side.js';
import { followIntoRoles, type Conceal } from '../tasks/context/left-out-values.js';
import type { Edits } from '../tasks/reach/edits.js';

export function withRoleValues(findings: Findings): Findings {
  const { comparison, calls } = findings;
  if (calls?.compared.leftOut.has('calls') !== true) return findings;
  const { sides, edits, request } = calls;
  const conceal = mapBoth(sides, (side, key) => createConcealer(side, key, edits));
  const followed = followIntoRoles(calls, request.diff.changes, conceal);
  if (followed === undefined) return findings;
  // The comparison has the same changes as the request, but has folded their stand-ins.
  const changes = comparison.changes.map((change, index) => ({
    ...change,
    derived: followed[index]?.derived,
  }));
  return { ...findings, comparison: { ...comparison, changes } };
}

/**
 * Returns a function that turns into secrets the values which the comparison cannot judge: those of edited files,
 * which may have been encrypted on the other side, and of tasks, which may have `no_log`.
 */
function createConcealer(side: PlaySide, key: SideKey, { files: edited }: Edits): Conceal {
  const { files } = side.plays().project;
  const paths = new Set(edited.map((file) => file.paths[key]));
  const conceal = oncePerObject((layer: Layer): Layer => {
    const { path } = layer.vars.source;
    const isPlain =
      /^(?:role_\w+|play_vars|vars_files)$/.test(layer.kind) &&
      !paths.has(files.system.realPath(path));
    return isPlain
      ? layer
      : { ...layer, vars: { ...asSensitive(layer.vars), sensitive: undefined } };
  });
  return oncePerObject(({ below, above }: PlayLayers) => ({
    below: below.map(conceal),
    above: above.map(conceal),
  }));
}
