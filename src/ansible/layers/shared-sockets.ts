/**
 * Finds an address that two typed inventories reach by different routes, but with one ssh control socket.
 * A play on the second then reuses the open connection to the first. A route brings a socket of its own,
 * so this concerns sockets that a user chooses, and jumps in the variables files of a playbook.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import type { SshSettings } from '../../formats/ansible-config/ssh-settings.js';
import { withoutSilenced } from '../../formats/yaml/ignore-comments.js';
import {
  adviseOnSocket,
  findEndpoint,
  socketKey,
  type Endpoint,
} from '../../inventory/resolve/endpoints.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Resolution } from '../../inventory/pipeline.js';
import { openFiles } from '../files/files.js';
import { openTyped } from './open-inventory.js';
import { viewAsPlay } from './play-view.js';

/** An endpoint, with the name of its inventory. */
interface Located extends Endpoint {
  readonly file: string;
}

/** A host, and one of an earlier inventory whose socket it gets. */
interface Clash {
  readonly later: Located;
  readonly earlier: Located;
}

/** Warns once for each pair of inventories, in the later one. Both maps are keyed by inventory name. */
export function findSharedSockets(
  system: System,
  inventories: ReadonlyMap<string, Resolution>,
  playbookDir: string | undefined,
): ReadonlyMap<string, readonly Diagnostic[]> {
  if (inventories.size < 2) return new Map();
  const files = openFiles(system);
  const endpoints = [...inventories].flatMap(([file, { loaded, resolved }]) => {
    const view = viewAsPlay(openTyped(files, loaded), resolved.merged?.typed ?? resolved, {
      playbookDir,
    });
    return listEndpoints(file, view.value, loaded.ssh.readSettings());
  });
  const clashes = [...groupedBy(endpoints, socketKey).values()].flatMap(findClashes);
  const byFile = groupedBy(clashes, ({ later }) => later.file);
  return new Map(
    [...inventories].map(([file, { resolved, silencing }]) => {
      const pairs = groupedBy(byFile.get(file) ?? [], ({ earlier }) => earlier.file);
      const warnings = [...pairs.values()].map((ofPair) => report(ofPair, resolved));
      return [file, withoutSilenced(warnings, (warning) => warning, silencing?.comments ?? [])];
    }),
  );
}

function listEndpoints(
  file: string,
  { hosts, inventory }: ResolvedInventory,
  settings: SshSettings,
): Located[] {
  return hosts.flatMap((host) => {
    const values = valuesByAnsibleName(host, inventory.ansible);
    const endpoint = findEndpoint(host.host, (name) => values.get(name), settings);
    return endpoint ? { ...endpoint, file } : [];
  });
}

/** Each inventory reports the clashes among its own hosts, so one of them stands for it. */
function findClashes(sharing: readonly [Located, ...Located[]]): Clash[] {
  const [earlier] = sharing;
  return sharing
    .filter(
      ({ file, route }) =>
        file !== earlier.file && (route.text !== earlier.route.text || route.isRelative),
    )
    .map((later) => ({ later, earlier }));
}

function report(
  clashes: readonly [Clash, ...Clash[]],
  { inventory }: ResolvedInventory,
): Diagnostic {
  const [{ later, earlier }] = clashes;
  const hosts = hostDescriber(inventory.hosts)(clashes.map((clash) => clash.later.host.name));
  const isCertain = !later.route.isRelative && !earlier.route.isRelative;
  const addresses = clashes.length === 1 ? 'the address' : 'the addresses';
  return diagnostic(
    'ansible/shared-socket',
    later.host.definition.name,
    `\`${earlier.file}\` ${isCertain ? 'reaches' : 'may reach'} ${addresses} of ${hosts} by another route, but with the same ssh control socket, so tasks can run on the wrong machine`,
    {
      related: [
        { span: earlier.host.definition.name, message: `\`${earlier.host.name}\` is defined here` },
      ],
      help: adviseOnSocket(
        later,
        later.socket
          ? 'give each inventory its own path for the socket'
          : 'move the jump into the inventory, or into the `group_vars` beside it',
      ),
    },
  );
}
