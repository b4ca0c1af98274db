/** `show --format text`: a summary of the resolved inventory, with one block for each host. */
import { sortedHosts } from './show.js';
import { describePriority } from '../../inventory/model/describe-priority.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { findReason, isDisabled } from '../../inventory/model/disabled-hosts.js';
import { transportFields } from '../../inventory/resolve/transport.js';
import { isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import type { StateRead } from '../../inventory/state/state.js';
import { unknownText, type Node } from '../../formats/yaml/node.js';
import { pathText } from '../../base/text/path-text.js';
import { joinEscaped } from '../../base/text/terminal.js';
import type { UpstreamStates } from '../../inventory/upstream/resolve-reference.js';
import { displayVariables } from './display-variables.js';
import { oneLineJson } from '../explain/one-line-json.js';

/**
 * Prints the state of each upstream, followed by the hosts sorted by name. Each host shows its
 * tags, transport, variables (one line per leaf) and services in order.
 */
export function* emitText(
  { inventory: { upstreams }, hosts }: ResolvedInventory,
  states: UpstreamStates | undefined,
): Generator<string> {
  if (upstreams.length > 0) yield 'upstreams:\n';
  for (const { name } of upstreams)
    yield joinEscaped([`  ${name}: ${freshnessText(states?.get(name))}`]);
  for (const [index, host] of sortedHosts({ hosts }).entries())
    yield (index + upstreams.length > 0 ? '\n' : '') + hostBlock(host);
}

/** Describes where a state is stored, when it was written and by which version. */
function freshnessText(read: StateRead | undefined): string {
  switch (read?.kind) {
    case undefined:
      return 'needs no state';
    case 'absent':
      return `never applied (${read.location})`;
    case 'broken':
      return `cannot be read (${read.location})`;
    case 'present': {
      const { serial, time, tool } = read.state;
      return `serial ${serial}${time === undefined ? '' : `, applied ${time}`} by ${tool} (${read.location})`;
    }
  }
}

function hostBlock(host: ResolvedHost): string {
  const variables = displayVariables(host);
  const transport = transportFields(host.host)?.map(
    ({ name, value }) => `${name} ${valueText(value)}`,
  );
  return joinEscaped([
    host.host.name,
    ...(isDisabled(host.host) ? [`  disabled: ${findReason(host.host) ?? 'true'}`] : []),
    `  tags: ${host.tags.length === 0 ? '(none)' : host.tags.map((tag) => `${tag.name} (${tag.order}${describePriority(tag)})`).join(', ')}`,
    ...(transport === undefined ? [] : [`  transport: ${transport.join(', ')}`]),
    ...(variables.length === 0
      ? []
      : ['  vars:', ...variables.flatMap(({ name, value }) => leafLines([name], value))]),
    ...(host.services.length === 0
      ? []
      : [
          '  services:',
          ...host.services.map(
            ({ service, tagService }) =>
              `    ${service.order ?? 0} ${service.name} (${tagService.state})`,
          ),
        ]),
  ]);
}

function leafLines(keys: readonly string[], value: Node): string[] {
  if (value.kind === 'map' && value.entries.length > 0 && !isSensitive(value))
    return value.entries.flatMap((entry) => leafLines([...keys, entry.key], entry.value));
  return [`    ${pathText(keys)} = ${valueText(value)}`];
}

function valueText(node: Node): string {
  if (node.kind === 'unknown') return unknownText(node);
  if (isSensitive(node)) return redacted;
  return node.kind === 'string' && /^[\w./:-]+$/.test(node.value)
    ? node.value
    : oneLineJson(node, true);
}
