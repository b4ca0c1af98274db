/**
 * The forms of `explain --recursive`. A variable gets one table for all environments. A host or a group gets the usual
 * answer once for each environment that has it.
 * Loads late: most runs are about one inventory.
 */
import { readBack } from '../../ansible/output/read-back.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { parsePath } from '../../base/text/path-text.js';
import { someNames } from '../../base/text/some-names.js';
import { suggestion } from '../../base/text/suggest.js';
import { escapeControls } from '../../base/text/terminal.js';
import { everything } from '../../inventory/resolve/select.js';
import { explanationToJson, rawJson } from '../../query/explain/explain-text.js';
import type { Context } from '../arguments/context.js';
import { isMisplaced, MisplacedInventory, Misuse } from '../arguments/misuse.js';
import { readPlayFlags } from '../inventory/play-flags.js';
import { withUnread } from '../several/across-result.js';
import {
  openEnvironments,
  type EnvironmentFlagValues,
  type Environments,
  type OpenEnvironment,
} from '../several/open-environments.js';
import type { CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import { findGroup, runExplainGroup } from './explain-all.js';
import { runExplain } from './explain-host.js';
import { findHostInEnvironments, reportUnknownHost } from './host-in-environments.js';
import { explainVariableInEnvironments } from './variable-in-environments.js';

export interface ExplainOptions extends EnvironmentFlagValues {
  readonly HOST: string | undefined;
  readonly PATH: string | undefined;
  readonly all: boolean;
  readonly group: string | undefined;
  readonly at: string | undefined;
  readonly json: boolean;
}

export async function runExplainAcross(
  given: Context,
  options: ExplainOptions,
): Promise<CommandResult> {
  checkOptions(given, options);
  const { HOST: word = '', PATH: path, all, group, json } = options;
  const context = { ...given, acceptsGaps: true };
  const mayBeHost = group === undefined && !all;
  // Reading for one host is faster, but must be repeated for a variable. Few names of hosts have an underscore.
  const isLikelyHost = mayBeHost && (path !== undefined || !word.includes('_'));
  const opened = await openEnvironments(context, options, isLikelyHost ? [word] : undefined);
  if (opened.read.length === 0)
    return withUnread(context, opened, { exitCode: 1, stdout: '', stderr: '' });
  if (group !== undefined)
    return withUnread(context, opened, await explainGroup(context, opened, group, json));
  const having = mayBeHost ? findHostInEnvironments(opened, word) : [];
  if (having.length > 0) {
    const result = await answerInEach(opened, having, json, (environment) => {
      const { context: own, inventory: value, diagnostics, play } = environment;
      return runExplain(
        own.system,
        { ...own, host: word, path, json, play },
        { value, diagnostics },
      );
    });
    return withUnread(context, opened, result);
  }
  const keys = parsePath(word) ?? [];
  if (mayBeHost && isMisplaced(context.system, context, word)) throw new MisplacedInventory(word);
  if (path !== undefined || keys.length === 0)
    return withUnread(context, opened, fail(context, reportUnknownHost(opened, word)));
  const whole = await opened.openWhole();
  const result = await explainVariableInEnvironments(context, whole, {
    keys,
    json,
    reportUnknown: all ? undefined : (variables) => reportUnknownHost(whole, word, variables),
  });
  return withUnread(context, whole, result);
}

function checkOptions({ system }: Context, options: ExplainOptions): void {
  const { HOST: word, PATH: path, all, group, at } = options;
  const { playbooks } = readPlayFlags(system, options);
  if (at !== undefined) throw new Misuse('--recursive cannot be combined with --at');
  if (group !== undefined && (all || word !== undefined || playbooks.length > 0))
    throw new Misuse('--group cannot be combined with HOST, PATH, --all or --playbook');
  if (group === undefined && word === undefined)
    throw new Misuse('--recursive requires a variable, HOST [PATH] or --group NAME');
  if (all && (path !== undefined || (parsePath(word ?? '') ?? []).length === 0))
    throw new Misuse('--all requires a variable such as nginx.workers, without HOST');
}

async function explainGroup(
  context: Context,
  environments: Environments,
  name: string,
  json: boolean,
): Promise<CommandResult> {
  const { read } = environments;
  const searched = read.map((environment) => {
    const resolved = environment.inventory.select(everything).value;
    const { groups } = readBack(resolved);
    return { environment, groups, hasGroup: findGroup(resolved, groups, name) !== undefined };
  });
  const having = searched.filter(({ hasGroup }) => hasGroup).map(({ environment }) => environment);
  if (having.length > 0)
    return await answerInEach(environments, having, json, (environment) =>
      runExplainGroup(environment.context, name, json, environment.play),
    );
  const message = `unknown group \`${name}\` in ${someNames(read.map((each) => each.name))}`;
  const help = suggestion(name, new Set(searched.flatMap(({ groups }) => [...groups.keys()])));
  return fail(context, diagnostic('resolve/unknown-selection', nowhere, message, { help }));
}

/** Puts the answers under the names of their environments, and so their messages. The highest exit code counts. */
async function answerInEach(
  { unread }: Environments,
  having: readonly OpenEnvironment[],
  json: boolean,
  answer: (environment: OpenEnvironment) => Promise<CommandResult>,
): Promise<CommandResult> {
  const answers: (CommandResult & { readonly name: string; readonly text: string })[] = [];
  for (const environment of having) {
    const result = await answer(environment);
    answers.push({ ...result, name: environment.name, text: textOf(result) });
  }
  const under = (name: string, text: string): readonly string[] =>
    text === '' ? [] : [`in ${escapeControls(name)}:\n${text}`];
  const toJson = (): string =>
    explanationToJson({
      environments: answers.map(({ name, text }) => ({
        name,
        answer: text === '' ? null : rawJson(text.trimEnd().replaceAll('\n', '\n      ')),
      })),
      unread_environments: unread,
    });
  return {
    exitCode: answers.some(({ exitCode }) => exitCode !== 0) ? 1 : 0,
    stdout: json ? toJson() : answers.flatMap(({ name, text }) => under(name, text)).join('\n'),
    stderr: answers.flatMap(({ name, stderr }) => under(name, stderr)).join(''),
    isColoured: answers.some(({ isColoured }) => isColoured),
    isLaidOut: answers.some(({ isLaidOut }) => isLaidOut),
  };
}

function fail({ system, colour }: Context, error: Diagnostic): CommandResult {
  return failure(system, [error], colour);
}

/** No form of `explain` prints bytes. */
function textOf({ stdout }: CommandResult): string {
  return typeof stdout === 'string' ? stdout : [...stdout].join('');
}
