/**
 * The environment in which a source is fetched: its variables, its working directory, and the selected workspace.
 * Each can select other hosts, as `AWS_PROFILE` does, so a live snapshot stores a digest of them.
 * Loads late: only fetches and live sources need it.
 */
import { delimiter, dirname, join, resolve } from 'node:path';
import { byCodePoint } from '../../base/data/order.js';
import type { System } from '../../base/platform/system.js';
import type { HostSource } from '../model/host-source.js';
import { describeSelections } from './selected-accounts.js';

/** What decides the working directory of a fetch. */
export interface FetchPlace {
  readonly type: string;
  /** The file that declares the source. */
  readonly source: { readonly path: string };
  readonly words?: HostSource['words'];
}

/**
 * The variables that cannot select hosts. All others count, because any program can invent one.
 * `SSH_AUTH_SOCK` and `DBUS_SESSION_BUS_ADDRESS` count too: they lead to keys and passwords.
 */
const harmlessVariables = [
  // The shell.
  /^(?:_|SHLVL|PWD|OLDPWD|PS[0-4]|PROMPT_COMMAND|HIST(?:CONTROL|FILE|FILESIZE|SIZE))$/,
  // The terminal.
  /^(?:TERM|TERM_PROGRAM|TERM_PROGRAM_VERSION|TERM_SESSION_ID|COLUMNS|LINES|TTY|GPG_TTY|LC_CTYPE)$/,
  /^(?:COLORTERM|COLORFGBG|NO_COLOR|FORCE_COLOR|CLICOLOR|LS_COLORS|ANSIBLE_(?:FORCE_|NO)COLOR)$/,
  /^(?:TMUX|TMUX_PANE|STY|WINDOW|WINDOWID|VTE_VERSION|WT_SESSION|WT_PROFILE_ID|LC_TERMINAL\w*)$/,
  /^(?:ALACRITTY|GHOSTTY|GNOME_TERMINAL|ITERM|KITTY|KONSOLE|WEZTERM|ZELLIJ)_/,
  // The login.
  /^(?:SSH_(?:CLIENT|CONNECTION|TTY)|XDG_(?:SESSION_\w+|SEAT|VTNR)|(?:WAYLAND_)?DISPLAY|MAIL|MOTD_SHOWN)$/,
  // Our own, and the inventory of the running Ansible, which a source does not see.
  /^INVENTORY_SCRIPT_(?:CACHE|CACHE_DIR|CALLED_AS|DEBUG|EXECUTABLE|FETCHING|FILE)$/,
  /^ANSIBLE_INVENTORY$/,
];

const pathVariables =
  /^ANSIBLE_(?:CONFIG|HOME|VAULT_PASSWORD_FILE|COLLECTIONS_PATHS?|(?:INVENTORY|FILTER|TEST|LOOKUP)_PLUGINS)$/;

/** Equal digests mean that two fetches of a source start with the same conditions. */
export function digestEnvironment(system: System, place: FetchPlace): string {
  const variables = Object.entries({ ...system.env, ...anchorPaths(system) })
    .filter(([, value]) => value !== undefined)
    .filter(([name]) => !harmlessVariables.some((pattern) => pattern.test(name)))
    .sort(([a], [b]) => byCodePoint(a, b));
  const folder = system.realPath(chooseFetchFolder(system, place));
  const selections = describeSelections(system, folder, place.words ?? []);
  return `sha256:${system.machine().sha256(JSON.stringify([folder, variables, ...selections]))}`;
}

/** Ansible reads the `ansible.cfg` of its working directory, which may say where the plugin is. */
export function chooseFetchFolder(system: System, { type, source }: FetchPlace): string {
  const hasConfig = (folder: string): boolean =>
    system.kindOf(join(folder, 'ansible.cfg')) === 'file';
  const own = dirname(source.path);
  return type === 'ansible' && !hasConfig(own) && hasConfig(system.cwd) ? system.cwd : own;
}

/** Makes the paths in Ansible's variables absolute, since the program runs in another folder. */
export function anchorPaths({ env, cwd }: System): System['env'] {
  const anchor = (path: string): string => (/^[^~${]/.test(path) ? resolve(cwd, path) : path);
  return Object.fromEntries(
    Object.entries(env)
      .filter(([name]) => pathVariables.test(name))
      .map(([name, value]) => [name, value?.split(delimiter).map(anchor).join(delimiter)]),
  );
}

/** True for the snapshot of a live source, unless it is known to come from this environment. */
export function isFromOtherEnvironment(
  system: System,
  hostSource: HostSource,
  { environment }: { readonly environment?: string | undefined },
): boolean {
  return (
    hostSource.maxAgeMilliseconds !== undefined &&
    environment !== digestEnvironment(system, hostSource)
  );
}
