/**
 * Finds `connection: local` in a play, role or task for hosts whose transport has a `type`. That sets
 * `ansible_connection`, which beats the keyword, so the task runs on the host and not on the controller.
 */
import { transportKinds } from '../../ansible/layers/transport-layers.js';
import { openPlays } from '../../analysis/traces/open-plays.js';
import { contradicts, listKeywords } from '../../analysis/playbooks/connection-keywords.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { spanOf } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import { identifyPlugin } from '../../inventory/model/connection.js';
import { readConnection } from '../connection/host-connections.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { FolderView, HostLayers } from '../play-views.js';
import { identifyEntry } from './inventory-variables.js';

/** The value of `ansible_connection`, if the `type` of a transport decides it. */
export function findTypedConnection(host: HostLayers): Entry | undefined {
  const { chosenBy } = readConnection(host);
  return chosenBy && transportKinds.has(chosenBy.layer.kind) ? chosenBy.entry : undefined;
}

export function isLocalKeyword({ key, value }: Entry): boolean {
  return key === 'connection' && identifyPlugin(textOf(value) ?? '') === 'local';
}

export function findRemoteLocalTasks(
  { use: { project } }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  if (hosts.resolved.hosts.every(({ host }) => host.definition.transport === undefined)) return [];
  const listTyped = oncePerObject((view: FolderView) =>
    view.listHosts().flatMap((host) => {
      const type = findTypedConnection(host);
      return type ? { name: host.name, type } : [];
    }),
  );
  const reached = project.plays.flatMap((play) => {
    const keywords = play.service
      ? []
      : listKeywords(project, play, 'ansible_connection').filter(isLocalKeyword);
    const [first] = keywords;
    if (first === undefined) return [];
    const plays = openPlays(project, hosts.inventory, hosts.resolved);
    const targets = listTyped(hosts.views.of(play)).filter(
      ({ name, type }) => contradicts(first, type.value) && plays.appliesTo(play, name) === 'yes',
    );
    return targets.length === 0 ? [] : keywords.map((keyword) => ({ keyword, targets }));
  });
  // Several plays may run the tasks of one role.
  return [...groupedBy(reached, ({ keyword }) => identifyEntry(keyword)).values()].flatMap(
    ([{ keyword, targets }]) => report(keyword, targets),
  );
}

function report(
  keyword: Entry,
  targets: readonly { readonly name: string; readonly type: Entry }[],
): Foldable | [] {
  const type = targets[0]?.type;
  if (type === undefined) return [];
  const span = spanOf(keyword);
  const hosts = someNames(targets.map(({ name }) => name));
  const message = `the \`type\` of a transport beats \`connection: local\`, so what is meant for the controller runs on ${hosts}`;
  const delegate = 'write `delegate_to: localhost` here';
  const finding = diagnostic('lint/local-task-on-host', span, message, {
    related: [{ span: spanOf(type), message: 'the type is set here' }],
    help:
      textOf(type.value) === 'ssh'
        ? `remove \`type: ssh\` from the transports of these hosts, or ${delegate}`
        : delegate,
  });
  return {
    diagnostic: finding,
    fold: { key: `${identifyEntry(type)} ${hosts}`, name: 'connection', describe: () => message },
  };
}
