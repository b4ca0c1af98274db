/**
 * Merges a typed inventory with the other sources that `ansible.cfg` names, so that `lint` checks
 * those too. Whatever is wrong with them is a warning, and a missing Ansible is a note.
 * Loads late: most typed inventories are the only source.
 */
import type { OpenOptions } from '../../ansible/analysis/analysis.js';
import { findAnsible } from '../../ansible/ask/start-driver.js';
import type { Environment } from '../../ansible/environments/environment.js';
import type { Files } from '../../ansible/files/files.js';
import { openTyped, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { loadMixed } from '../../ansible/unconverted/load-mixed.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { Resolution } from '../../pipeline.js';
import { asHint } from './seriousness.js';
import { readConfiguredLevels, withLintLevel } from './settings.js';
import { withDisabledHosts } from './with-disabled.js';

export interface OtherSources {
  /** Undefined if Ansible has read none of them. */
  readonly merged: OpenInventory | undefined;
  /** The sources that were not read, at the levels of `ansible.cfg`. No comment silences these. */
  readonly gaps: readonly Diagnostic[];
  /** The other warnings from reading. */
  readonly warnings: readonly Diagnostic[];
}

/** Unlike `Analysis.open`, this reads no state. */
export async function mergeOtherSources(
  files: Files,
  resolution: Resolution,
  environment: Environment,
  options: OpenOptions,
): Promise<OtherSources> {
  const { loaded, resolved } = withDisabledHosts(resolution);
  const alone = { value: openTyped(files, loaded, { whole: resolved }), diagnostics: [] };
  const request = { ...options, sources: environment.sources };
  return describeOtherSources(await loadMixed(alone, request, new Map()), environment);
}

/** The diagnostics are those of merging. */
export function describeOtherSources(
  { value, diagnostics }: Outcome<OpenInventory>,
  { sources, typed }: Environment,
): OtherSources {
  const { system } = value.files;
  const levels = readConfiguredLevels(system);
  const isLeftOut = ({ code }: Diagnostic): boolean => code === 'ansible/uncertain-value';
  const lacksAnsible = value.merged === undefined && findAnsible(system) === undefined;
  const findings = [...value.warnings, ...diagnostics]
    // Each typed inventory is checked on its own.
    .filter(({ span }) => !typed.includes(span.source.path))
    .map((finding) => (lacksAnsible && isLeftOut(finding) ? asHint(finding) : finding));
  const isGap = (finding: Diagnostic): boolean =>
    isLeftOut(finding) ||
    (['import/ansible-failed', 'import/needs-running'].includes(finding.code) &&
      sources.some((source) => isWithin(source, finding.span.source.path)));
  return {
    merged: value.merged && value,
    gaps: findings.filter(isGap).flatMap((finding) => withLintLevel(finding, levels) ?? []),
    warnings: findings.filter((finding) => !isGap(finding)),
  };
}
