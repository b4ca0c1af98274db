/**
 * The Ansible projects in the editor's folders, with its unsaved texts: one analysis, which changes with
 * each edit, and their environments. The server has one for its answers, and `lint` has another.
 */
import { basename, delimiter, dirname, resolve } from 'node:path';
import { openAnalysis, type Analysis } from '../../analysis/analysis.js';
import { withExtraVars } from '../../ansible/vars-files/extra-vars.js';
import { searchPathOf } from '../../base/platform/find-program.js';
import { overlay, type System } from '../../base/platform/system.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { observeDisk } from '../session/observe-disk.js';
import {
  searchEnvironments,
  type EnvironmentSettings,
  type ListEnvironments,
  type NamedEnvironment,
} from './list-environments.js';
import { classifyPath, findVarsParent, type ProjectPlace } from '../../ansible/files/path-kind.js';

export interface WorkspaceSettings extends EnvironmentSettings {
  /** False if no program may be started. */
  readonly isTrusted: boolean;
  /** The folder of Ansible's programs; empty to use the `PATH`. */
  readonly ansiblePath: string;
  /** The arguments of `-e`. */
  readonly extraVars?: readonly string[];
}

/** With a text, an unsaved edit. Without one, the disk may have changed, or the document was closed. */
export interface FileChange {
  readonly path: string;
  readonly text?: string;
  readonly isClosed?: boolean;
}

/** The workspace at one moment. */
export interface Snapshot {
  readonly analysis: Analysis;
  readonly settings: WorkspaceSettings;
  readonly all: readonly NamedEnvironment[];
  /** Those that the setting selects. */
  readonly chosen: readonly NamedEnvironment[];
}

export interface Workspace {
  change(change: FileChange): void;
  /** Looks for changes on disk that the editor has not reported. A large project needs several calls. */
  poll(): void;
  snapshot(): Promise<Snapshot>;
}

/** After more changes on disk, as from a checkout, it is quicker to start again. */
const maxChanges = 30;

/** Keeps a poll to a few milliseconds. */
const pathsPerPoll = 400;

export function openWorkspace(machine: System, settings: WorkspaceSettings): Workspace {
  const disk = observeDisk(withExtraVars(confine(machine, settings), settings.extraVars ?? []));
  const [buffers, edited, saved] = [
    new Map<string, string>(),
    new Set<string>(),
    new Set<string>(),
  ];
  let analysis = openAnalysis(disk.system);
  let environments: ListEnvironments | undefined;
  let unpolled: string[] = [];
  const lookAt = (paths: readonly string[]): void => {
    for (const path of disk.changedAmong(paths)) saved.add(path);
  };
  const catchUp = (): void => {
    if ([...saved].some((path) => !isOnlyContent(analysis, path))) environments = undefined;
    if (saved.size > maxChanges) analysis = openAnalysis(disk.system);
    else for (const path of saved) analysis = analysis.change(path);
    for (const path of saved.size > 0 ? buffers.keys() : edited) {
      const [text, read] = [buffers.get(path), analysis.files.saved().read(path)];
      // An editor may show the plain text of an encrypted file.
      if (text === undefined || (read.ok && isVaultText(read.value.text))) continue;
      const shown = analysis.files.read(path);
      if (!shown.ok || shown.value.text !== text) analysis = analysis.change(path, text);
    }
    saved.clear();
    edited.clear();
  };
  return {
    change({ path, text, isClosed }) {
      if (text === undefined) lookAt(pathAndParents(path));
      else edited.add(path);
      if (text !== undefined) buffers.set(path, text);
      if (isClosed === true && buffers.delete(path)) analysis = analysis.change(path);
    },
    poll() {
      if (unpolled.length === 0) unpolled = [...disk.listPaths()];
      lookAt(unpolled.splice(-pathsPerPoll));
      // One change, as from a checkout, seldom comes alone.
      if (saved.size > 0) lookAt(disk.listPaths());
    },
    snapshot() {
      catchUp();
      const own = analysis;
      const open = [...buffers.keys()];
      environments ??= searchEnvironments(own, settings);
      const all = environments(own.files, open);
      const named = all.filter((environment) => isNamed(environment, settings.environment));
      return Promise.resolve({
        analysis: own,
        settings,
        all,
        chosen: named.length > 0 ? named : all,
      });
    },
  };
}

/** The folder of its sources names it too, as it does for `-i`. */
function isNamed({ name }: NamedEnvironment, wanted: string): boolean {
  const folder = wanted.replace(/\/$/, '');
  return name === folder || name.split(', ').every((source) => dirname(source) === folder);
}

/** No change of such a file adds or removes an environment. */
function isOnlyContent(place: ProjectPlace, path: string): boolean {
  const { isInRoles, role } = classifyPath(place, path);
  const isContent = (isInRoles && role !== undefined) || findVarsParent(place, path) !== undefined;
  return isContent && basename(path) !== 'ansible.cfg';
}

function confine(machine: System, { folders, isTrusted, ansiblePath }: WorkspaceSettings): System {
  const cwd = folders[0] ?? machine.cwd;
  if (!isTrusted) {
    const run: System['run'] = () =>
      Promise.resolve({ failure: 'missing', detail: 'the workspace is not trusted' });
    return overlay(machine, { cwd, env: { ...machine.env, PATH: '' }, run });
  }
  const own = resolve(
    cwd,
    ansiblePath.replace(/^~(?=[/\\])/, () => machine.env.HOME ?? '~'),
  );
  const paths = [...(ansiblePath === '' ? [] : [own]), searchPathOf(machine.env)];
  return overlay(machine, { cwd, env: { ...machine.env, PATH: paths.join(delimiter) } });
}
