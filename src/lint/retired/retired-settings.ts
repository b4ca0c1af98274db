/**
 * Finds the lines of the project's `ansible.cfg` that Ansible ignores or will drop, such as `callback_whitelist` or a
 * section `[default]`. `retired-table.ts` lists them. No message quotes a value, which may be a secret.
 */
import { minorOf } from '../../ansible/plugin-setup/python-packages.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';
import { findHome, type ConfigFile } from '../../formats/ansible-config/read-config.js';
import type { LintedCode } from '../inputs.js';
import { asHint } from '../seriousness.js';
import { retired, type DeadKey } from './retired-table.js';
import { locateOption } from '../settings.js';

export function findRetiredSettings({ project, coreVersion }: LintedCode): readonly Diagnostic[] {
  const { all, system } = project.files;
  const config = all.config();
  const { file } = config;
  // `findHome` gives undefined for the settings of a user or of the machine, such as `~/.ansible.cfg`.
  if (file === undefined || findHome(config) === undefined) return [];
  const locate = (section: string, key?: string): Span => locateOption(system, file, section, key);
  // An ignored key does no harm if the file also has the key that Ansible reads.
  const ofKeys = retired.deadKeys
    .filter(({ successor }) => !hasDefault(file, successor))
    .flatMap((dead) =>
      dead.sections
        .filter((section) => file.lookUp(section, dead.key) !== undefined)
        .map((section) => reportKey(dead, section, locate(section, dead.key), coreVersion)),
    );
  const ofSections = retired.deadSections
    .filter((section) => file.listKeys(section).some((key) => !hasDefault(file, key)))
    .map((section) => reportSection(file, section, locate(section)));
  const deprecated = retired.settings.flatMap(({ key, values, subject, droppedBy, help }) => {
    const value = config.get({ type: 'string', env: [], ini: [`defaults.${key}`] })?.value;
    if (value === undefined || values?.includes(value) === false) return [];
    const message = `${droppedBy} drops ${subject}`;
    return diagnostic('lint/deprecated', locate('defaults', key), message, { help });
  });
  return [...ofKeys, ...ofSections, ...deprecated];
}

/** Whether the section `[defaults]` has a key. */
function hasDefault(file: ConfigFile, key: string): boolean {
  return file.lookUp('defaults', key) !== undefined;
}

/** Reports a key that Ansible ignores. It is only a hint if the installed `version` still reads the key. */
function reportKey(
  { key, successor, since }: DeadKey,
  section: string,
  span: Span,
  version: string | undefined,
): Diagnostic {
  const help = `write \`${successor}\`${section === 'defaults' ? '' : ' below `[defaults]`'}`;
  const report = (message: string): Diagnostic =>
    diagnostic('lint/dead-setting', span, message, { help });
  if (since === undefined)
    return report(`Ansible ignores \`${key}\`: in this file, the setting has another name`);
  const message = `ansible-core 2.${since} and later ignore \`${key}\``;
  const isStillRead = minorOf(version ?? '') < since;
  return isStillRead
    ? asHint(report(`${message}, although the installed ${version ?? ''} reads it`))
    : report(message);
}

function reportSection(file: ConfigFile, section: string, span: Span): Diagnostic {
  // Ansible refuses a file that repeats a section.
  const help = file.locate('defaults') ? 'move its lines to `[defaults]`' : 'write `[defaults]`';
  const message = `Ansible ignores the section \`[${section}]\`, and all settings in it`;
  return diagnostic('lint/dead-setting', span, message, { help });
}
