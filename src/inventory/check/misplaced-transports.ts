/**
 * Finds a transport that is written as a variable, where it has no effect: Ansible would connect without its user and its jump.
 * Loads late: only a variable with the name `transport` needs it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import { validateShape } from '../schema/validate.js';

/** Fields such as `host` and `port` also suit a variable for a mail server. */
const tellingFields = ['type', 'proxy_jump', 'identity_file'];

/** `variable` is an entry `transport` of `vars` or `defaults`. */
export function checkTransportVariable(variable: Entry): Diagnostic[] {
  const { value } = variable;
  if (value.kind !== 'map' || !tellingFields.some((field) => findEntry(value, field))) return [];
  const asDefault: MapNode = { ...value, entries: [variable] };
  const file: MapNode = {
    ...value,
    entries: [{ ...variable, key: 'host_defaults', value: asDefault }],
  };
  if (validateShape(file, 'included_file').length > 0) return [];
  return [
    diagnostic(
      'check/misplaced-transport',
      variable,
      '`transport` is only a variable here, so Ansible connects without it',
      {
        help: 'write it below `host_defaults` for all hosts, or beside `vars` in a tag or host',
      },
    ),
  ];
}
