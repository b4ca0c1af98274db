/** The user's editor settings. */

export interface Settings {
  /** An inventory of any kind, relative to the first workspace folder; empty to search for it. */
  readonly inventory: string;
  /** The name of the one environment whose values and findings are shown; empty for all. */
  readonly environment: string;
  /** The folder of Ansible's programs; empty to use the `PATH`. */
  readonly ansiblePath: string;
  /** The arguments of `-e`. */
  readonly extraVars: readonly string[];
  readonly lint: boolean;
  readonly codeLens: boolean;
  readonly inlayHints: boolean;
  readonly logLevel: LogLevel;
}

/** From the fewest messages to the most. */
export const logLevels = ['error', 'info', 'debug'] as const;
export type LogLevel = (typeof logLevels)[number];

/** The name of the section in the editor's configuration. */
export const settingsSection = 'inventoryScript';

export const defaultSettings: Settings = {
  inventory: '',
  environment: '',
  ansiblePath: '',
  extraVars: [],
  lint: true,
  codeLens: true,
  inlayHints: true,
  logLevel: 'info',
};

/**
 * Applies a configuration section on top of `base`. Unknown keys are ignored; invalid values are
 * skipped and described in `faults`.
 */
export function parseSettings(
  section: unknown,
  base: Settings,
): { readonly settings: Settings; readonly faults: readonly string[] } {
  let settings = base;
  const faults: string[] = [];
  for (const [name, defaultValue] of Object.entries(defaultSettings)) {
    const value = propertyOf(section, name);
    if (value === undefined || value === null) continue;
    const [isValid, expected] = checkSetting(name, value, typeof defaultValue);
    if (isValid) settings = { ...settings, [name]: value };
    else
      faults.push(
        `${settingsSection}.${name}: expected ${expected}, got ${name === 'extraVars' ? 'something else' : JSON.stringify(value)}`,
      );
  }
  return { settings, faults };
}

/** Whether the value fits, and what is expected. */
function checkSetting(name: string, value: unknown, type: string): readonly [boolean, string] {
  if (name === 'logLevel')
    return [logLevels.some((level) => level === value), `one of ${logLevels.join(', ')}`];
  if (name !== 'extraVars') return [typeof value === type, `a ${type}`];
  return [
    Array.isArray(value) && value.every((item) => typeof item === 'string'),
    'a list of strings',
  ];
}

/** A property of data that the editor sent; undefined if the data is not an object. */
export function propertyOf(data: unknown, name: string): unknown {
  return typeof data === 'object' && data !== null ? Reflect.get(data, name) : undefined;
}
