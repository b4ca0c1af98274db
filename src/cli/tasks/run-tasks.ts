/**
 * Prints the result of `tasks`. The exit code is 1 for an unknown host, a limit that matches nothing, a named playbook that
 * certainly fails, and with `--strict` for anything that could not be read.
 * Loads late: only `tasks` needs it.
 */
import { readTagFlags } from '../../analysis/catalog/configured-tags.js';
import type { CatalogQuestion } from '../../analysis/catalog/catalog.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { openPlays, openProjectOf } from '../../analysis/traces/open-plays.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { matchHosts } from '../../ansible/output/host-pattern.js';
import { readBack } from '../../ansible/output/read-back.js';
import { pushAll } from '../../base/data/arrays.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { escapeControls } from '../../base/text/terminal.js';
import { everything } from '../../inventory/resolve/select.js';
import { listHostTasks } from '../../query/tasks/list-tasks.js';
import { tasksJson, tasksText } from '../../query/tasks/tasks-text.js';
import type { Context } from '../arguments/context.js';
import { limitPatterns, argumentSource } from '../inventory/limit-patterns.js';
import {
  withResolvedInventory,
  selectIfImplicit,
  listUnmerged,
} from '../inventory/with-inventory.js';
import { noteIgnoredSetting } from '../inventory/passwords.js';
import { besideValuesText } from '../terminal/beside-values.js';
import type { CommandResult } from '../terminal/output.js';
import { openTerminal } from '../terminal/open-terminal.js';
import { failure } from '../terminal/report-failure.js';
import { withHostHelp } from '../inventory/suggest-host.js';
import { listUnknownGroups } from '../ansible/unknown-values.js';
import { withRecursiveHint } from '../inventory/suggest-recursive.js';

interface TasksOptions {
  readonly host: string;
  readonly tags: readonly string[];
  readonly skipTags: readonly string[];
  readonly limit: string | undefined;
  readonly play: PlaybookOptions;
  readonly verbose: boolean;
  readonly strict: boolean;
  readonly reveal: boolean;
  readonly json: boolean;
}

export async function runTasks(context: Context, options: TasksOptions): Promise<CommandResult> {
  const { system, colour } = context;
  const {
    play: { playbooks, openKeyring },
    verbose: isVerbose,
    json,
  } = options;
  return await withResolvedInventory(
    system,
    context,
    { ...everything, hosts: [options.host] },
    async (listed) => {
      const { valid, inventory, resolved, diagnostics } = selectIfImplicit(listed, options.host);
      const host = resolved.hosts[0]?.host.name;
      if (!valid || host === undefined)
        return refuse(context, withHostHelp(diagnostics, inventory, options.host));
      const { value: flags, diagnostics: ofLimit } = readRunFlags(system, inventory, options);
      if (hasErrors(ofLimit)) return failure(system, ofLimit, colour);
      const plays = openPlays(
        openProjectOf(inventory, playbooks.length > 0 ? { playbooks } : {}),
        inventory,
        resolved,
      );
      const list = await listHostTasks(plays, {
        host,
        flags,
        openKeyring,
        reveals: options.reveal,
        explainsSkips: isVerbose || json,
      });
      const { fatal, gaps } = list;
      const lacksPassword = list.unread.length > 0 || gaps.some(({ kind }) => kind === 'encrypted');
      const errors = [
        ...(fatal && playbooks.length > 0
          ? [`the run fails on ${host} at ${fatal.task}: ${fatal.reason ?? ''}`]
          : []),
        ...(options.strict && gaps.length > 0
          ? ['a part of the plays could not be read, which --strict does not allow']
          : []),
      ];
      return {
        exitCode: errors.length === 0 ? 0 : 1,
        stdout: json
          ? tasksJson(list)
          : tasksText(list, { isVerbose, terminal: openTerminal(system, colour) }),
        isLaidOut: true,
        stderr:
          besideValuesText(
            system,
            [...listUnmerged(inventory), ...listUnknownGroups(diagnostics), ...ofLimit],
            colour,
          ) +
          noteIgnoredSetting(system, openKeyring, lacksPassword) +
          errors.map((text) => `error: ${escapeControls(text)}\n`).join(''),
      };
    },
  );
}

/** Prints the errors. If the host is unknown, it may be in another environment. */
function refuse(context: Context, errors: readonly Diagnostic[]): CommandResult {
  const { system, colour } = context;
  const request = { ...context, advice: 'choose one with `-i`' };
  return withRecursiveHint(system, request, failure(system, errors, colour), errors);
}

function readRunFlags(
  system: System,
  inventory: OpenInventory,
  options: TasksOptions,
): Outcome<CatalogQuestion['flags']> {
  const limit = options.limit ? readLimit(system, inventory, options.limit) : undefined;
  return {
    value: {
      ...readTagFlags(inventory.files.config(), options),
      limit: limit?.value,
    },
    diagnostics: limit?.diagnostics ?? [],
  };
}

function readLimit(
  system: System,
  inventory: OpenInventory,
  text: string,
): Outcome<{ text: string; hosts: ReadonlySet<string> }> {
  const diagnostics: Diagnostic[] = [];
  const patterns = limitPatterns(system, text, diagnostics);
  const read = readBack(inventory.select(everything).value);
  const matched = matchHosts(
    {
      ...read,
      hosts: patterns.some(({ value }) => value === 'localhost')
        ? new Set([...read.hosts, 'localhost'])
        : read.hosts,
    },
    patterns,
  );
  pushAll(diagnostics, matched.diagnostics);
  if (matched.value.length === 0 && !hasErrors(diagnostics))
    diagnostics.push(
      diagnostic(
        'ansible/host-pattern',
        argumentSource('--limit', text).span,
        '--limit matches no host, so Ansible would not start',
      ),
    );
  return { value: { text, hosts: new Set(matched.value) }, diagnostics };
}
