/**
 * What the Ansible on the controller, the machine that runs the plays, changes about templates: its version and its
 * settings. Reading these starts no program.
 */
import type { System } from '../../base/platform/system.js';
import type { TemplateSettings } from '../../formats/ansible-config/template-settings.js';
import { findCoreVersion, isOldCore } from '../../ansible/plugin-setup/python-packages.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';

export { findCoreVersion };

/** The settings that count on every version. The other settings of templates only count before 2.19. */
type CurrentSetting = 'connectionDefaults' | 'injectsFacts' | 'allowsBrokenConditions';

export interface Controller extends Pick<TemplateSettings, CurrentSetting> {
  /** Set if the installed ansible-core is older than 2.19. */
  readonly oldCore: OldCore | undefined;
  /** The version of the installed ansible-core. Empty if it is not known. */
  readonly version?: string;
}

/** An ansible-core that is older than 2.19, with its settings. */
export interface OldCore extends Omit<TemplateSettings, CurrentSetting> {
  readonly version: string;
}

export function readController(system: System, play: PlaySettings): Controller {
  const version = play.coreVersion ?? findCoreVersion(system) ?? '';
  const settings = { ...play.templates, version };
  return { ...settings, oldCore: isOldCore(version) ? settings : undefined };
}

/** Whether the installed ansible-core is known to be 2.19 or later. */
export function isNewCore({ oldCore, version }: Controller): boolean {
  return oldCore === undefined && Boolean(version);
}
