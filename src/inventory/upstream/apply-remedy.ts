/** Help text on how to apply an upstream, with this tool or with Terraform. */
import { commandFor } from '../../base/text/own-command.js';
import type { Peer } from './graph.js';

/** Returns an instruction without a final period. `nameOf` formats a path for messages. */
export function applyRemedy(
  upstream: Peer | undefined,
  nameOf: (path: string) => string = (path) => path,
): string {
  return upstream === undefined || upstream.files[0]?.state?.type === 'terraform'
    ? 'apply it with Terraform or OpenTofu'
    : `run \`${commandFor(nameOf(upstream.path))('apply')}\``;
}
