/**
 * Finds variables that differ by one typo from a setting of Ansible, such as `ansible_hots`. Ansible ignores them.
 * A name is not reported if a plugin knows it, if the project reads it, or if the same map sets the real setting too.
 */
import { indexNames } from '../../analysis/search/name-index.js';
import { findWrittenUses } from '../../analysis/search/uses.js';
import { transportKinds } from '../../ansible/layers/transport-layers.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { areTwins, differInLetters } from '../../base/text/twins.js';
import { suggestName } from '../../formats/yaml/advice.js';
import { findEntry } from '../../formats/yaml/node.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { identifyEntry, listVariables, type Variable } from '../plays/inventory-variables.js';
import { hideSecret } from '../plays/misspelled-variables.js';
import { holdsAnchor } from '../removal-edits.js';
import { settingNames } from '../../analysis/templates/setting-names.js';
import type { LintInputs } from '../rule.js';

export function findMisspelledSettings(
  files: LintedFiles,
  { hosts, typed }: LintInputs,
): readonly Foldable[] {
  const variables = [...listVariables(files, hosts), ...listTransportOptions(hosts)];
  // An inventory in this tool's own format (`typed`) was checked by `validate`. Its silenced warnings count too.
  const validateWarnings =
    typed?.resolution.silencing?.unfiltered ?? typed?.resolution.diagnostics ?? [];
  const isReportedByValidate = ({ entry }: Variable): boolean =>
    validateWarnings.some(
      ({ code, span }) =>
        code === 'check/similar-variable' &&
        span.source === entry.source &&
        span.start === entry.start,
    );
  return [...groupedBy(variables, ({ name }) => name)].flatMap(([name, places]) => {
    const settings = listSimilarSettings(name);
    if (settings.length === 0 || isRead(files, name) || isOfPlugin(files, name)) return [];
    // `validate` reports a name once, at one of its places.
    if (places.some(isReportedByValidate)) return [];
    return places.flatMap((variable) => checkVariable(variable, settings));
  });
}

/**
 * The variables that a typed inventory sets through `transport`, its section for connections. Lists each place once,
 * however many hosts it applies to.
 */
function listTransportOptions(hosts: LintedHosts | undefined): readonly Variable[] {
  const options = new Map<string, Variable>();
  // There is one view for each folder of playbooks. Each has all hosts with the same `transport`, so the first serves.
  for (const { layers } of hosts?.views.all[0]?.listHosts() ?? [])
    for (const layer of layers.filter(({ kind }) => transportKinds.has(kind)))
      for (const entry of layer.vars.entries)
        if (!settingNames.has(entry.key))
          options.set(identifyEntry(entry), { name: entry.key, layer, entry });
  return [...options.values()];
}

/** The settings that are one typo away from a name, or that differ from it only in case. */
function listSimilarSettings(name: string): readonly string[] {
  // An underscore in front turns a setting off, or makes a private name.
  if (settingNames.has(name) || name.startsWith('_')) return [];
  // A name in capitals is that of an environment variable.
  const lowerCase = name.toLowerCase();
  if (settingNames.has(lowerCase)) return name === name.toUpperCase() ? [] : [lowerCase];
  return [...settingNames].filter(
    (setting) => areTwins(name, setting) && differInLetters(name, setting),
  );
}

/**
 * Whether the project reads the name. A computed name does not count: `'ansible_' ~ interface` is common, and fits
 * every setting.
 */
function isRead({ project, sources }: LintedFiles, name: string): boolean {
  return findWrittenUses(project, name, sources).some(({ how }) => how !== 'computed');
}

/** A plugin of the project declares its variables in its documentation, as `- name: ansible_ssm_user`. */
function isOfPlugin({ project }: LintedFiles, name: string): boolean {
  const declares = (text: string): boolean => text.includes(`name: ${name}`);
  return indexNames(project).paths.some(
    (path) => path.endsWith('.py') && project.files.readIf(path, declares) !== undefined,
  );
}

function checkVariable(
  { name, layer, entry }: Variable,
  settings: readonly string[],
): Foldable | [] {
  // No setting is a list or a map. `ansible_users: [ann, bob]` may be for a role that is not installed. A value with a
  // YAML anchor may be there for its aliases.
  if (entry.value.kind === 'list' || entry.value.kind === 'map' || holdsAnchor(entry)) return [];
  const [meant, ...otherCandidates] = settings.filter((setting) => !findEntry(layer.vars, setting));
  if (meant === undefined) return [];
  const message = `\`${name}\` has no effect: Ansible has no such setting, and nothing reads it`;
  const help = suggestName(name, meant, { rivals: otherCandidates });
  const finding = diagnostic('lint/misspelled-setting', entry, message, { help });
  return {
    diagnostic: hideSecret(finding, entry, meant),
    // This finding is dropped if `lint/unread-variable` reports the same place. That rule skips the names that start
    // with `ansible_`, but may report `anisble_host`.
    explainedBy: name.startsWith('ansible_') ? [] : [{ ...finding, code: 'lint/unread-variable' }],
    // All places of one name are joined into one finding.
    fold: { key: name, name, describe: () => message },
  };
}
