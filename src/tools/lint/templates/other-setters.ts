/** What can give a host a variable that its layers in the inventory lack. */
import type { Definition } from '../../../ansible/analysis/definitions.js';
import { listNamedFiles } from '../../../ansible/playbooks/loaded-files.js';
import { once, oncePerObject } from '../../../base/data/memo.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { isWithin } from '../../../base/source/relative-path.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { missingCodeTester } from '../plays/unread-tests.js';

export interface OtherSetters {
  /** Whether a definition is in a play, a role, a file for `-e`, or a group that tasks may fill. */
  readonly mayApply: (definition: Definition) => boolean;
  /** Whether a definition belongs to another environment. */
  readonly isElsewhere: (definition: Definition) => boolean;
  /** Names a source of the inventory that was not read, and may give these hosts the variable with these definitions. */
  readonly findSource: (
    hosts: readonly HostLayers[],
    definitions: readonly Definition[],
  ) => string | undefined;
  /** Whether a file or role that was not read may set any variable for the host. */
  readonly mayBeHidden: (host: HostLayers) => boolean;
}

export function openOtherSetters(
  { use, folders, sources }: LintedFiles,
  linted: LintedHosts,
): OtherSetters {
  const { project } = use;
  const { system } = project.files;
  const own = once(() => [...folders, ...sources].map(({ path }) => system.realPath(path)));
  const isOwn = ({ span }: Definition): boolean =>
    own().some((path) => isWithin(path, system.realPath(span.source.path)));
  const isOfInventory = ({ kind }: Definition): boolean =>
    /^(?:inventory|group_vars|host_vars)$/.test(kind);
  const isReadable = (path: string): boolean =>
    project.files.admits(path) &&
    project.files.readIf(path, (text) => !isVaultText(text)) !== undefined;
  const hidesForAll = once(
    () =>
      use.hasVarsPlugins() ||
      project.gaps.length > 0 ||
      listNamedFiles(project).some(({ paths }) => paths.length === 0 || !paths.every(isReadable)),
  );
  const meetsMissing = missingCodeTester(project, linted);
  return {
    mayApply: (definition) =>
      !isOfInventory(definition) ||
      use.findReader(definition.span.source.path)?.span !== undefined ||
      (definition.kind === 'group_vars' &&
        isOwn(definition) &&
        use.findCreator('group_vars', definition.owner ?? '') !== undefined),
    isElsewhere: (definition) => isOfInventory(definition) && !isOwn(definition),
    findSource: (hosts, definitions) =>
      linted.gaps.find(
        (source) =>
          source.mayChangeKnownHosts &&
          (hosts.some(({ name }) => source.mayProvide('host_vars', name)) ||
            definitions.some(
              (one) =>
                isOwn(one) &&
                (one.kind === 'inventory' || source.mayProvide('group_vars', one.owner ?? '')),
            )),
      )?.label,
    mayBeHidden: oncePerObject(
      ({ name, layers }: HostLayers) =>
        layers.some(({ isUnread }) => isUnread) || hidesForAll() || meetsMissing(name),
    ),
  };
}
