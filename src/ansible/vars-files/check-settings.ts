/** Reports settings with which no play can start, so that no answer relies on a default in their place. */
import { type Diagnostic, diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { nowhere, startOf } from '../../base/source/source.js';
import type { AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { findRefusedSetting } from '../../formats/ansible-config/refused-settings.js';

export function checkSettings(system: System, config: AnsibleConfig): Diagnostic | undefined {
  const refused = findRefusedSetting(config);
  if (refused === undefined) return undefined;
  const { path, reason, help } = refused;
  if (path === undefined)
    return diagnostic('import/ansible-failed', nowhere, `Ansible does not start: ${reason}`);
  const name = displayName(system, path);
  return diagnostic(
    'import/ansible-failed',
    startOf({ path, name, text: '' }),
    `Ansible cannot read \`${name}\`: ${reason}`,
    { help },
  );
}
