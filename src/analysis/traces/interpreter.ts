/**
 * Sets up the interpreter of plays for a project and its hosts, with the settings of `ansible.cfg` and the installed
 * version of Ansible.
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

interface InterpreterOptions extends Partial<Pick<Interpreter, 'takesVisible' | 'flags'>> {
  readonly hosts: Hosts;
  readonly settings?: PlaySettings;
  /** False to compute everything for each host. The answers are the same. */
  readonly isShared?: boolean | undefined;
}

export function openInterpreter(
  project: Project,
  { hosts, settings, isShared, flags, takesVisible = false }: InterpreterOptions,
): Interpreter {
  const { files } = project;
  const merges = settings?.mergesMaps ?? mergesMaps(files.all.config());
  const kept = new Map<object, Map<unknown, unknown>>();
  const controller =
    takesVisible && settings ? readController(files.all.machine, settings) : undefined;
  const version = controller?.version;
  const installed = /^2\.1[0-4]\./.test(version ?? '') ? 'up to 2.14' : 'from 2.15';
  return {
    project,
    hosts,
    takesVisible,
    controller,
    flags,
    layers: openWrittenLayers(files, merges ? 'merge' : 'replace', version ? installed : undefined),
    templates: createTemplateRunner(
      settings && once(() => controller ?? readController(files.all.system, settings)),
      parsedOf(files.all.texts),
      takesVisible,
    ),
    sharing: createSharing(isShared),
    keep: <T>(owner: object, key: unknown, compute: () => T) =>
      memo(
        memo(kept, owner, () => new Map()),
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
