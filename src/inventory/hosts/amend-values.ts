/** What the amendments of hosts and of tags have in common: they override the original, and must agree with each other. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import type { TransportLayer } from '../model/transport.js';
import { clashesAt, type SetterClash } from '../resolve/conflicts.js';
import { overlay, type Path } from '../resolve/overlay.js';
import { writtenPath } from '../resolve/path-text.js';
import { findTransportClashes } from '../resolve/transport-conflicts.js';
import { unify } from '../resolve/unify.js';

const root: Path = { key: 'vars', parent: undefined };

/**
 * Lays the `vars` of the amendments over the original ones. Markers such as `!append` stay in the result, so that they
 * also act on lower layers.
 */
export function mergeAmendedVars(
  original: MapNode | undefined,
  amendments: readonly Node[],
  diagnostics: Diagnostic[],
): MapNode | undefined {
  if (amendments.length === 0) return original;
  const higher = amendments.reduce((merged, layer) => unify(merged, layer));
  const merged =
    original === undefined
      ? higher
      : overlay(original, higher, root, {
          marked: () => undefined,
          badAppend: (lower, list, path) =>
            void diagnostics.push(
              diagnostic(
                'resolve/append-to-non-list',
                list,
                `\`!append\` at \`${writtenPath(path)}\` needs a list to append to`,
                {
                  related: [{ span: lower, message: 'the inherited value is set here' }],
                },
              ),
            ),
        });
  return merged.kind === 'map' ? merged : original;
}

/** Compares the `vars` and the transports of the amendments of one host or tag. */
export function findAmendmentClashes(
  vars: readonly MapNode[],
  transports: readonly TransportLayer[],
): SetterClash<unknown>[] {
  const setters = vars.map((value) => ({ by: value, value }));
  return [...clashesAt(root, setters), ...findTransportClashes(transports.map((layer) => [layer]))];
}

/** Compares the `defaults` of the amendments of one tag. */
export function findDefaultsClashes(defaults: readonly MapNode[]): SetterClash<unknown>[] {
  const setters = defaults.map((value) => ({ by: value, value }));
  return [...clashesAt({ key: 'defaults', parent: undefined }, setters)];
}

/** Reports two amendments that disagree on a value. `owner` is a phrase such as "host `web1`". */
export function reportAmendmentClash(
  { path, first, second }: SetterClash<unknown>,
  owner: string,
): Diagnostic {
  return diagnostic(
    'source/amendment-conflict',
    second.value,
    `two amendments both set \`${writtenPath(path)}\` on ${owner}`,
    {
      related: [{ span: first.value, message: 'the other one sets it here' }],
      help: 'set it in only one of them',
    },
  );
}
