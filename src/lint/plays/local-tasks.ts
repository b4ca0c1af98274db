/**
 * Finds `connection: local` in a play, role or task whose hosts have a transport with a `type`. In a typed inventory,
 * the transport says how Ansible connects to a host, and its `type` sets `ansible_connection`. That variable beats the
 * keyword, so the task runs on the host and not on the controller.
 */
import { transportKinds } from '../../ansible/layers/transport-layers.js';
import { contradicts, listKeywords } from '../../analysis/playbooks/connection-keywords.js';
import { textOf } from '../../analysis/playbooks/fields.js';
import { oncePerObject, memo } from '../../base/data/memo.js';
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
import { playsOf, listWrittenPlays } from './ask-project.js';
import { foldRepeats } from './shape-findings.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

/** The value of `ansible_connection`, if the `type` of a transport decides it. */
export function findTypedConnection(host: HostLayers): Entry | undefined {
  const { chosenBy } = readConnection(host);
  return chosenBy && transportKinds.has(chosenBy.layer.kind) ? chosenBy.entry : undefined;
}

export function isLocalKeyword({ key, value }: Entry): boolean {
  return key === 'connection' && identifyPlugin(textOf(value) ?? '') === 'local';
}

export function findRemoteLocalTasks(
  { project }: LintedFiles,
  hosts: LintedHosts,
): readonly Foldable[] {
  if (hosts.resolved.hosts.every(({ host }) => host.definition.transport === undefined)) return [];
  const listHostsWithType = oncePerObject((view: FolderView) =>
    view.listHosts().flatMap((host) => {
      const type = findTypedConnection(host);
      return type ? { name: host.name, type } : [];
    }),
  );
  // Several plays may run the tasks of one role.
  const findings = new Map<string, Foldable>();
  for (const play of listWrittenPlays(project)) {
    const keywords = listKeywords(project, play, 'ansible_connection').filter(isLocalKeyword);
    const [first] = keywords;
    if (first === undefined) continue;
    const targets = listHostsWithType(hosts.views.of(play)).filter(
      ({ name, type }) =>
        contradicts(first, type.value) && playsOf(project, hosts).appliesTo(play, name) === 'yes',
    );
    const type = targets[0]?.type;
    if (type === undefined) continue;
    for (const keyword of keywords)
      memo(findings, keyOfSpan(keyword), () => report(keyword, type, targets));
  }
  return [...findings.values()];
}

function report(
  keyword: Entry,
  type: Entry,
  targets: readonly { readonly name: string }[],
): Foldable {
  const hosts = someNames(targets.map(({ name }) => name));
  const message = `the \`type\` of a transport beats \`connection: local\`, so what is meant for the controller runs on ${hosts}`;
  const delegate = 'write `delegate_to: localhost` here';
  const finding = diagnostic('lint/local-task-on-host', keyword, message, {
    related: [{ span: spanOf(type), message: 'the type is set here' }],
    help:
      textOf(type.value) === 'ssh'
        ? `remove \`type: ssh\` from the transports of these hosts, or ${delegate}`
        : delegate,
  });
  return foldRepeats(finding, { key: `${identifyEntry(type)} ${hosts}`, name: 'connection' });
}
