/** Reads what is compared of one or two hosts of an inventory. They share its plays and its evaluator. */
import type { Subject } from '../../analysis/answers/ask-variable.js';
import { findPlayEffects } from '../../analysis/answers/play-effects.js';
import { askRuns } from '../../analysis/answers/ask-runs.js';
import { openHostTemplates } from '../../analysis/answers/host-templates.js';
import type { HostRuns } from '../../analysis/answer-model/model.js';
import { openNamedPlays, viewAsNamed } from '../../analysis/traces/named-plays.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ComparedHost } from './model.js';

const noRuns: HostRuns = { plays: new Map(), roles: new Map() };

/** The hosts of `listed` need not have their variables files. The diagnostics warn of what was not read. */
export async function readHosts(
  listed: Subject,
  environment: string | undefined,
  withRuns: boolean,
): Promise<Outcome<readonly ComparedHost[]>> {
  const { inventory, play } = listed;
  const view = await viewAsNamed(inventory, listed.shown, play);
  const { value: shown, disputed = new Set<string>() } = view;
  const subject = { inventory, shown, play };
  const written = new Map(
    shown.hosts.map((host) => [host, valuesByAnsibleName(host, shown.inventory.ansible)]),
  );
  const hasTemplates = [...written.values()].some((values) =>
    [...values.values()].some(containsTemplate),
  );
  const templates = hasTemplates ? await openHostTemplates(subject, written) : undefined;
  const plays = openNamedPlays(inventory, shown, play);
  const hosts: ComparedHost[] = [];
  for (const [host, variables] of written) {
    const { name } = host.host;
    const alone = { ...shown, hosts: [host], listed: shown.listed ?? shown };
    hosts.push({
      name,
      environment,
      groups: plays.listGroups(name),
      variables,
      layers: layersOf(host, shown.inventory),
      disputed,
      templates: templates?.get(host),
      runs: withRuns ? await askRuns(subject, name) : noRuns,
      effects:
        play.playbooks.length > 0
          ? { replaced: [], added: [] }
          : await findPlayEffects({ ...subject, shown: alone }),
    });
  }
  return { value: hosts, diagnostics: view.diagnostics };
}
