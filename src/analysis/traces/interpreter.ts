/**
 * Sets up the *interpreter*, which follows the plays of a project for all its hosts without running them. The object
 * that is built here has what all plays share: the settings of `ansible.cfg`, the installed version of Ansible, and
 * caches.
 */
import { memo, once } from '../../base/data/memo.js';
import type { Project } from '../playbooks/model.js';
import { createTemplateRunner } from '../playbooks/variables.js';
import { createSharing } from '../plays/by-host.js';
import { openNoHosts, type Hosts } from '../plays/hosts.js';
import type { Interpreter } from '../plays/trace.js';
import { openWrittenLayers } from '../plays/written-layers.js';
import { readController } from '../templates/controller.js';
import { parsedOf } from '../templates/parse-template.js';
import type { PlaySettings } from '../../ansible/vars-files/play-settings.js';
import { mergesMaps } from '../../inventory/vars-files/folder-settings.js';

/**
 * With `takesVisible`, files that cannot be read and unknown `-e` are assumed to set nothing, and the installed Ansible
 * is assumed to run the plays. Without it, any version may. `flags` has the `--tags` and `--limit` of one command line.
 */
interface InterpreterOptions extends Partial<Pick<Interpreter, 'takesVisible' | 'flags'>> {
  readonly hosts: Hosts;
  readonly settings?: PlaySettings;
  /** By default, hosts that are alike share their results. False computes the same answers for each host anew. */
  readonly isShared?: boolean | undefined;
}

export function openInterpreter(
  project: Project,
  { hosts, settings, isShared, flags, takesVisible = false }: InterpreterOptions,
): Interpreter {
  const { files } = project;
  const merges = settings?.mergesMaps ?? mergesMaps(files.all.config());
  const cacheByOwner = new Map<object, Map<unknown, unknown>>();
  // The controller is the installed Ansible, with its version and its settings for templates.
  const controller =
    takesVisible && settings ? readController(files.all.machine, settings) : undefined;
  const version = controller?.version;
  // ansible-core 2.15 has changed what the `vars` of a role's entry reach and beat.
  const versionRange = /^2\.1[0-4]\./.test(version ?? '') ? 'up to 2.14' : 'from 2.15';
  return {
    project,
    hosts,
    takesVisible,
    controller,
    flags,
    layers: openWrittenLayers(
      files,
      merges ? 'merge' : 'replace',
      version ? versionRange : undefined,
    ),
    templates: createTemplateRunner(
      settings && once(() => controller ?? readController(files.all.system, settings)),
      parsedOf(files.all.texts),
      takesVisible,
    ),
    sharing: createSharing(isShared),
    keep: <T>(owner: object, key: unknown, compute: () => T) =>
      memo(
        memo(cacheByOwner, owner, () => new Map()),
        key,
        compute,
      ) as T,
  };
}

/** An interpreter whose plays run for one host, of which nothing is known. */
export function openWithoutInventory(project: Project): Interpreter {
  return project.files.all.keep(project, 'interpreter', () =>
    openInterpreter(project, { hosts: openNoHosts() }),
  );
}
