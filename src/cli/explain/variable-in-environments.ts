/** `explain --recursive VARIABLE`: the values of a variable in each environment, and the hosts that get them. */
import type { Definition } from '../../analysis/search/definitions.js';
import { isMissingValue, lacksPassword } from '../../analysis/answer-model/missing-values.js';
import { openExplainedProject, viewAsNamed } from '../../analysis/traces/named-plays.js';
import { findOrigins } from '../../ansible/layers/open-inventory.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { diagnostic, hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { listMistakes } from '../../base/diagnostics/likely-mistakes.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { formatLocation } from '../../base/source/position.js';
import { nowhere } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import { someNames } from '../../base/text/some-names.js';
import { didYouMean } from '../../base/text/suggest.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { listValueSets } from '../../query/explain/environment-values.js';
import {
  environmentsJson,
  environmentsText,
  type EnvironmentValues,
} from '../../query/explain/environments-text.js';
import { explainProject } from '../../query/explain/explain-project.js';
import type { Context } from '../arguments/context.js';
import { resolveOrdinary } from '../inventory/with-inventory.js';
import { mergeFindings, type Findings } from '../several/across-result.js';
import type { Environments, OpenEnvironment } from '../several/open-environments.js';
import { besideValuesText } from '../terminal/beside-values.js';
import type { CommandResult } from '../terminal/output.js';
import { similarPath } from './explain-all.js';

/** What one environment says about the variable. */
interface Answer extends EnvironmentValues, Findings {
  /** The hosts, with their variables files. */
  readonly shown: ResolvedInventory;
  /** Where its plays and roles set the variable. */
  readonly definitions: readonly Definition[];
}

/** What these set for the hosts of an environment is in its own rows. */
const inventoryKinds: readonly Definition['kind'][] = [
  'inventory',
  'group_vars',
  'host_vars',
  'file',
];

interface VariableQuestion {
  readonly keys: readonly string[];
  readonly json: boolean;
  /** The error if no environment has the variable and the word may have meant a host. It gets the names of all variables. */
  readonly reportUnknown?: ((variables: readonly string[]) => Diagnostic) | undefined;
}

export async function explainVariableInEnvironments(
  { system, colour }: Context,
  { read, unread }: Environments,
  question: VariableQuestion,
): Promise<CommandResult> {
  const { keys, json } = question;
  const answers: Answer[] = [];
  for (const environment of read) answers.push(await ask(environment, keys));
  // Environments share their playbooks, so each place is kept once.
  const everywhere = answers.flatMap((answer) => answer.definitions);
  const definitions = [...groupedBy(everywhere, ({ span }) => formatLocation(span)).values()].map(
    ([first]) => first,
  );
  const diagnostics = mergeFindings(answers);
  const isSet = answers.some(({ sets }) => sets.some(({ value }) => value.status !== 'unset'));
  if (!isSet && definitions.length === 0) {
    const stderr = besideValuesText(
      system,
      [...diagnostics, reportUnset(answers, question)],
      colour,
    );
    return { exitCode: 1, stdout: '', stderr };
  }
  const answer = { keys, environments: answers, unread, definitions };
  // The short answer marks the values that an encrypted file may change.
  const isBrief = !json && !isVerbose(system);
  const shown = diagnostics.filter((finding) => !(isBrief && lacksPassword(finding)));
  return {
    exitCode: hasErrors(diagnostics) ? 1 : 0,
    stdout: json ? environmentsJson(answer) : environmentsText(answer, isVerbose(system)),
    stderr: besideValuesText(system, shown, colour),
    isLaidOut: !json,
  };
}

async function ask(environment: OpenEnvironment, keys: readonly string[]): Promise<Answer> {
  const { name, inventory, play } = environment;
  const resolution = resolveOrdinary({ value: inventory, diagnostics: environment.diagnostics });
  const used = { isUsed: (variable: string) => variable === keys[0], named: keys.slice(0, 1) };
  const { value: shown, diagnostics: ofFiles } = await viewAsNamed(
    inventory,
    resolution.resolved,
    play,
    used,
  );
  const project = openExplainedProject(inventory, play);
  // The search meets encrypted files as it goes, and is repeated while more of them can be decrypted.
  let definitions;
  do ({ definitions } = explainProject(project, inventory.sourceFiles, shown, keys));
  while (await project.files.decrypt(play.openKeyring));
  // The caller reports the sources that were not read.
  const diagnostics = [...resolution.diagnostics, ...ofFiles].filter(
    (finding) => !inventory.unreadSources.includes(finding),
  );
  return {
    name,
    shown,
    sets: await listValueSets({ inventory, shown, play }, keys),
    context: { originsAt: findOrigins(inventory) },
    definitions: definitions.filter(
      ({ kind, isComputed }) => isComputed !== true && !inventoryKinds.includes(kind),
    ),
    diagnostics: [
      ...diagnostics.filter((finding) => finding.severity === 'error' || isMissingValue(finding)),
      ...listMistakes(diagnostics),
    ],
  };
}

function reportUnset(
  answers: readonly Answer[],
  { keys, reportUnknown }: VariableQuestion,
): Diagnostic {
  const variables = answers.flatMap(({ shown }) => shown.names);
  if (reportUnknown && !variables.includes(keys[0] ?? '')) return reportUnknown(variables);
  const [similar] = answers.flatMap(({ shown }) => similarPath(shown, keys) ?? []);
  const message = `no host in ${someNames(answers.map(({ name }) => name))} has the variable \`${pathText(keys)}\``;
  return diagnostic('resolve/unknown-selection', nowhere, message, {
    help: similar && didYouMean(similar),
  });
}
