/**
 * Merges a typed inventory with the other sources that `ansible.cfg` names, so that `lint` checks those too:
 *
 *     inventory = inventory.yml,legacy.ini    # `legacy.ini` is another source
 *
 * Whatever is wrong with the other sources is a warning, and a missing Ansible is a note.
 * This module is imported on demand, since most typed inventories are the only source.
 */
import type { OpenOptions } from '../analysis/analysis.js';
import { findAnsible } from '../ansible/ask/start-driver.js';
import type { Environment } from '../ansible/environments/environment.js';
import { enablesPlugin } from '../ansible/environments/plugin-use.js';
import type { Files } from '../ansible/files/files.js';
import { openTyped, type OpenInventory } from '../ansible/layers/open-inventory.js';
import { loadMixed } from '../ansible/ordinary/load-mixed.js';
import { diagnostic, type Diagnostic, type Outcome } from '../base/diagnostics/diagnostic.js';
import { isWithin } from '../base/source/relative-path.js';
import { listLeftOut, locateDisabling } from '../inventory/model/disabled-hosts.js';
import type { Host } from '../inventory/model/inventory.js';
import type { Resolution } from '../inventory/pipeline.js';
import { asHint } from './seriousness.js';
import { readConfiguredLevels, withLintLevel } from './settings.js';
import { withDisabledHosts } from './with-disabled.js';

export interface OtherSources {
  /** The typed inventory together with the other sources. Undefined if Ansible has read none of those. */
  readonly merged: OpenInventory | undefined;
  /** The findings about the sources that were not read, at the levels of `ansible.cfg`. No comment silences these. */
  readonly gaps: readonly Diagnostic[];
  /** The other warnings from reading. */
  readonly warnings: readonly Diagnostic[];
}

/**
 * Has Ansible read the other sources of the environment, and also warns of disabled hosts that one of them still lists.
 * Unlike `Analysis.open`, this does not read the states of upstreams.
 */
export async function mergeOtherSources(
  files: Files,
  resolution: Resolution,
  environment: Environment,
  options: OpenOptions,
): Promise<OtherSources> {
  const request = { ...options, sources: environment.sources };
  const merge = ({ loaded, resolved }: Resolution): Promise<Outcome<OpenInventory>> => {
    const typedOnly = { value: openTyped(files, loaded, { whole: resolved }), diagnostics: [] };
    return loadMixed(typedOnly, request, new Map());
  };
  // The first merge includes the disabled hosts, since the rules check these too.
  const otherSources = describeOtherSources(
    await merge(withDisabledHosts(resolution)),
    environment,
  );
  const disabled = listLeftOut(resolution.loaded.inventory);
  // Our inventory plugin, if it is enabled, keeps a disabled host out even if another source lists it.
  if (otherSources.merged === undefined || disabled.length === 0 || enablesPlugin(files.config()))
    return otherSources;
  // The second merge leaves the disabled hosts out. Any that is still in its result comes from another source.
  const listed = new Set((await merge(resolution)).value.listHosts());
  const stillListed = disabled.filter(({ name }) => listed.has(name)).map(reportStillListed);
  return { ...otherSources, warnings: [...otherSources.warnings, ...stillListed] };
}

function reportStillListed(host: Host): Diagnostic {
  return diagnostic(
    'lint/disabled-host',
    locateDisabling(host).span,
    `\`${host.name}\` is disabled, but another source of Ansible lists it too, so plays still run on it, without its values from here`,
    {
      help: 'take it out of the other source as well',
      forGate: {
        cause:
          'A disabled host is also listed by another source of Ansible, so plays still run on it.',
      },
    },
  );
}

/** Sorts the diagnostics from merging the sources into those about unread sources, and other warnings. */
export function describeOtherSources(
  { value, diagnostics }: Outcome<OpenInventory>,
  { sources, typed }: Environment,
): OtherSources {
  const { system } = value.files;
  const levels = readConfiguredLevels(system);
  // Such a warning says "the hosts and values of `legacy.ini` are left out", and why.
  const isSourceLeftOut = ({ code }: Diagnostic): boolean => code === 'ansible/uncertain-value';
  const lacksAnsible = value.merged === undefined && findAnsible(system) === undefined;
  const findings = [...value.warnings, ...diagnostics]
    // Each typed inventory is checked on its own.
    .filter(({ span }) => !typed.includes(span.source.path))
    .map((finding) => (lacksAnsible && isSourceLeftOut(finding) ? asHint(finding) : finding));
  const isAboutUnreadSource = (finding: Diagnostic): boolean =>
    isSourceLeftOut(finding) ||
    (['import/ansible-failed', 'import/needs-running'].includes(finding.code) &&
      sources.some((source) => isWithin(source, finding.span.source.path)));
  return {
    // `value` is the whole inventory. Its own field `merged` is set only if Ansible has merged other sources into it.
    merged: value.merged && value,
    gaps: findings
      .filter(isAboutUnreadSource)
      .flatMap((finding) => withLintLevel(finding, levels) ?? []),
    warnings: findings.filter((finding) => !isAboutUnreadSource(finding)),
  };
}
