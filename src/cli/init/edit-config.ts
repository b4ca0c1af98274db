/** The edit of an `ansible.cfg` that `init --plugin` and `import --switch` share. It writes nothing. */
import { ok, fail, type Result } from '../../base/data/result.js';
import type { System } from '../../base/platform/system.js';
import { decodeText } from '../../base/source/decode.js';
import { addOption } from '../../formats/ansible-config/add-option.js';
import { readSettingsFile, type AnsibleConfig } from '../../formats/ansible-config/read-config.js';
import { settings } from '../../formats/ansible-config/settings.js';

export interface ConfigDraft {
  /** The settings before the edit. */
  readonly config: AnsibleConfig;
  readonly text: string;
  /** Undefined for a new file. */
  readonly before: Uint8Array | undefined;
}

/** The error says why the file cannot be edited. */
export function openConfig(system: System, path: string): Result<ConfigDraft> {
  const config = readSettingsFile(system, path);
  if (system.kindOf(path) === undefined) return ok({ config, text: '', before: undefined });
  const read = system.readFile(path);
  if ('failure' in read) return fail(read.detail);
  const decoded = decodeText(read.bytes);
  if (!decoded.ok) return fail(`it is ${decoded.error.reason}`);
  const { rejection } = config.file ?? {};
  return rejection === undefined
    ? ok({ config, text: decoded.value.text, before: read.bytes })
    : fail(rejection);
}

/** Lets a source that cannot be read stop the play, unless the file decides that already. */
export function withStop({ config, text }: ConfigDraft): string {
  return config.get(settings.INVENTORY_ANY_UNPARSED_IS_FAILED) === undefined
    ? addOption(text, 'inventory', 'any_unparsed_is_failed = true')
    : text;
}
