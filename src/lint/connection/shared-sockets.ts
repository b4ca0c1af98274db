/**
 * Finds hosts that share an ssh socket by mistake. Ansible names the socket after the address, port and user. So two
 * machines with the same private address behind different jump hosts get one socket, and tasks may run on the wrong one.
 * `inventory/resolve/endpoints.ts` has the comparison, which `--list` applies to a typed inventory. This rule covers the
 * rest: inventories in Ansible's formats, and ssh arguments from the variables files beside a playbook.
 */
import { dirname } from 'node:path';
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
import type { LintedFiles, LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { isOwnLayer } from '../precedence/typed-layers.js';
import { listTemplated } from '../templates/templated-values.js';
import { readConnection } from './host-connections.js';
import type { Entry } from '../../formats/yaml/node.js';
import { varsFoldersIn } from '../../analysis/vars-use/vars-paths.js';
import { firstOfEach } from '../../base/data/distinct.js';

/** Where ssh connects for a host, with the layers of that host. */
type Sharer = Endpoint & { readonly layers: HostLayers };

export function findSharedSockets(
  linted: LintedHosts,
  { folders }: LintedFiles,
): readonly Foldable[] {
  const { files, loaded: typed, path } = linted.inventory;
  if (typed !== undefined && folders.length === 0) return [];
  const settings = readSshSettings(files.system, files.config());
  const readEndpoint = (layers: HostLayers): Sharer | [] => {
    const { values } = readConnection(layers);
    const lookUp = (name: string): Entry | undefined =>
      isConnectionVariable(name)
        ? values.get(name)?.entry
        : listTemplated(linted).findWinner(layers, name);
    const endpoint = findEndpoint(layers.host.host, (name) => lookUp(name)?.value, settings);
    return endpoint ? { ...endpoint, layers } : [];
  };
  const isBesideInventory = ({ source }: Span): boolean =>
    varsFoldersIn(dirname(path)).some((folder) => isWithin(folder, source.path));
  // Whether a host gets ssh arguments from a place that `--list` does not read, so that only this rule can report it.
  const isUnseenByList = ({ layers }: Sharer): boolean =>
    argumentSettings
      .flatMap((setting) => readConnection(layers).get(setting) ?? [])
      .some(({ entry, layer }) => !isOwnLayer(layer) && !isBesideInventory(entry));
  const findings = linted.views.all
    .flatMap((view) => listSharedSockets(view.listHosts().flatMap(readEndpoint)))
    .filter(({ sharers }) => typed === undefined || sharers.some(isUnseenByList))
    .map(report);
  // Each folder of playbooks has the hosts again.
  return firstOfEach(findings, (finding) => finding.diagnostic.message);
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
