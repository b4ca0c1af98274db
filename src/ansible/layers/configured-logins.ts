/**
 * Finds the jump hosts whose user or key comes only from Ansible's settings. A jump cannot use those,
 * because the inventory's answer must not depend on the current folder.
 */
import { dirname, relative } from 'node:path';
import { displayName } from '../../base/source/display-name.js';
import type { Span } from '../../base/source/source.js';
import { settings } from '../../formats/ansible-config/settings.js';
import { findConnection } from '../../inventory/model/connection.js';
import type { Host } from '../../inventory/model/inventory.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import { fixedText } from '../../inventory/resolve/connection-settings.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Files } from '../files/files.js';
import { findConnectionChanges, listJumpHosts } from './connection-changes.js';

interface ConfiguredLogin {
  /** The name of the jump host. */
  readonly span: Span;
  readonly message: string;
  readonly remedy: string;
}

const logins = [
  { setting: 'user', key: 'remote_user', field: 'user', definition: settings.DEFAULT_REMOTE_USER },
  {
    setting: 'keyFile',
    key: 'private_key_file',
    field: 'identity_file',
    definition: settings.DEFAULT_PRIVATE_KEY_FILE,
  },
] as const;

/** `listInPlay` gives the hosts with their `group_vars` and `host_vars`, which override the settings of Ansible. */
export function findConfiguredLogins(
  files: Files,
  resolved: ResolvedInventory,
  listInPlay: () => readonly ResolvedHost[],
): readonly ConfiguredLogin[] {
  const names = listJumpHosts(resolved);
  if (names.size === 0) return [];
  const inFiles = findConnectionChanges(
    resolved,
    listInPlay().filter(({ host }) => names.has(host.name)),
  );
  const gates = (resolved.withDisabled ?? resolved).hosts.filter(({ host }) =>
    names.has(host.name),
  );
  return gates.flatMap((gate) => {
    const { host } = gate;
    const values = valuesByAnsibleName(gate, resolved.inventory.ansible);
    const connection = findConnection(
      (name) => (values.get(name)?.kind === 'null' ? undefined : values.get(name)),
      fixedText,
    );
    return logins.flatMap(({ setting, key, field, definition }) => {
      const configured = files.config().get(definition);
      const isInFile = inFiles.some((one) => one.host === host.name && one.setting === setting);
      if (configured === undefined || connection.get(setting) !== undefined || isInFile) return [];
      const origin = definition.env.includes(configured.origin)
        ? `\`${configured.origin}\``
        : `\`${key}\` in \`${displayName(files.system, configured.origin)}\``;
      const value = setting === 'user' ? configured.value : keyPath(files, host, configured.value);
      const line = `${field}: ${/^[\w./~][\w./~-]*$/.test(value) ? value : JSON.stringify(value)}`;
      return {
        span: host.definition.name,
        message: `${origin} applies to connections to \`${host.name}\`, but not to jumps through it`,
        remedy: `add \`${line}\` to the \`transport\` of \`${host.name}\``,
      };
    });
  });
}

/** The path as `identity_file` takes it. One from `/` or `~` stays as it is written. */
function keyPath(files: Files, { definition }: Host, absolute: string): string {
  const written = files.config().get({ ...settings.DEFAULT_PRIVATE_KEY_FILE, type: 'string' });
  return written !== undefined && /^[/~]/.test(written.value)
    ? written.value
    : relative(dirname(definition.name.source.path), absolute);
}
