/**
 * Reports the shared ssh sockets (`resolve/endpoints.ts`) that `--list` cannot see or prevent: those of an ordinary
 * inventory, and those whose route is in the variables files of a playbook.
 */
import { dirname, join } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isWithin } from '../../base/source/relative-path.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import { readSshSettings } from '../../formats/ansible-config/ssh-settings.js';
import { isConnectionVariable } from '../../inventory/model/connection.js';
import { argumentSettings } from '../../inventory/resolve/control-path.js';
import {
  adviseOnSocket,
  describeSharing,
  findEndpoint,
  listSharedSockets,
  type Endpoint,
  type SharedSocket,
} from '../../inventory/resolve/endpoints.js';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { isOwnLayer } from '../precedence/typed-layers.js';
import { listTemplated } from '../templates/templated-values.js';
import { readConnection } from './host-connections.js';

type Sharer = Endpoint & { readonly layers: HostLayers };

export function findSharedSockets(
  linted: LintedHosts,
  { folders }: LintedFiles,
): readonly Foldable[] {
  const { files, loaded, path } = linted.inventory;
  if (loaded !== undefined && folders.length === 0) return [];
  const settings = readSshSettings(files.system, files.config());
  const readEndpoint = (layers: HostLayers): Sharer | [] => {
    const { values } = readConnection(layers);
    const endpoint = findEndpoint(
      layers.host.host,
      (name) =>
        (isConnectionVariable(name)
          ? values.get(name)?.entry
          : listTemplated(linted).findWinner(layers, name)
        )?.value,
      settings,
    );
    return endpoint ? { ...endpoint, layers } : [];
  };
  const isBeside = ({ source }: Span): boolean =>
    varsKinds.some((kind) => isWithin(join(dirname(path), kind), source.path));
  const isUnseenByList = ({ layers }: Sharer): boolean =>
    argumentSettings
      .flatMap((setting) => readConnection(layers).get(setting) ?? [])
      .some(({ entry, layer }) => !isOwnLayer(layer) && !isBeside(entry));
  const findings = linted.views.all
    .flatMap((view) => listSharedSockets(view.listHosts().flatMap(readEndpoint)))
    .filter(({ sharers }) => loaded === undefined || sharers.some(isUnseenByList))
    .map(report);
  // Each folder of playbooks has the hosts again.
  const byMessage = groupedBy(findings, ({ diagnostic: { message } }) => message);
  return [...byMessage.values()].map(([first]) => first);
}

function report({ sharers, first, second }: SharedSocket<Sharer>): Foldable {
  const message = describeSharing(someNames(sharers.map(({ host }) => host.name)));
  const placeOf = ({ get, host }: Endpoint): Span => spanOf(get('address') ?? host.definition.name);
  return {
    diagnostic: diagnostic('ansible/shared-socket', placeOf(second), message, {
      related: [{ span: placeOf(first), message: `\`${first.host.name}\` has the address here` }],
      help: adviseOnSocket(
        first,
        'give the hosts behind each jump their own `ansible_control_path`, such as `"%(directory)s/lab-%%C"`',
      ),
    }),
  };
}
