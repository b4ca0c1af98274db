/** What the installed Ansible and its settings change about templates. Starts no program. */
import type { System } from '../../base/platform/system.js';
import type { TemplateSettings } from '../../formats/ansible-config/template-settings.js';
import { findCoreVersion, isOldCore } from '../../ansible/plugin-setup/python-packages.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';

export { findCoreVersion };

type CurrentSetting = 'connectionDefaults' | 'injectsFacts' | 'allowsBrokenConditions';

export interface Controller extends Pick<TemplateSettings, CurrentSetting> {
  /** Set if the installed ansible-core is older than 2.19. */
  readonly oldCore: OldCore | undefined;
  /** That of the installed ansible-core. Empty if it is not known. */
  readonly version?: string;
}

export interface OldCore extends Omit<TemplateSettings, CurrentSetting> {
  readonly version: string;
}

export function readController(system: System, play: PlaySettings): Controller {
  const { connectionDefaults, injectsFacts, allowsBrokenConditions, ...rest } = play.templates;
  const version = play.coreVersion ?? findCoreVersion(system) ?? '';
  const oldCore = isOldCore(version) ? { ...rest, version } : undefined;
  return { connectionDefaults, injectsFacts, allowsBrokenConditions, version, oldCore };
}
