/** `explain`: chooses among its forms, which are in `../explain/`. */
import { resolve } from 'node:path';
import { codes } from '../../base/diagnostics/codes.js';
import { parsePath } from '../../base/text/path-text.js';
import { everything } from '../../inventory/resolve/select.js';
import type { System } from '../../base/platform/system.js';
import { failure } from '../terminal/report-failure.js';
import { screenWidth } from '../terminal/screen.js';
import { Misuse } from '../arguments/misuse.js';
import { detectForHost } from '../inventory/inventory-of-host.js';
import { defineCommand } from '../arguments/define-command.js';
import { disabledFlag, flags, printsByJson } from '../flags.js';
import { runExplainAll, runExplainGroup } from '../explain/explain-all.js';
import { runExplainAcross } from '../explain/explain-across.js';
import { acrossFlag } from '../several/targets.js';
import { runExplainAt } from '../explain/explain-at.js';
import { looksLikeCode, runExplainCode } from '../explain/explain-code.js';
import { withOpenInventory } from '../inventory/with-inventory.js';
import { readPlayFlags, playbooksFlag } from '../inventory/play-flags.js';
import { narrowToHost, ordinaryFlags } from '../inventory/ordinary-flags.js';
import { type OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { runExplain } from '../explain/explain-host.js';
import { compareWithHost } from '../explain/find-compared-hosts.js';
import { isSetInProject } from '../explain/explain-in-plays.js';

export const explainCommand = defineCommand({
  name: 'explain',
  workload: 'analysis',
  mergesInventories: true,
  summary:
    'show where a value comes from, what depends on a group, or what a diagnostic code means',
  operands: {
    HOST: {
      description:
        'a host, a variable to explain on all hosts, or a code such as check/unknown-tag',
      isOptional: true,
      offers: 'hosts-or-codes',
      names: 'a host',
    },
    PATH: {
      description:
        'a variable of the host, or part of one: nginx.listen, a["key.with.dots"]; or tags, services, vars',
      isOptional: true,
    },
  },
  flags: {
    all: {
      kind: 'boolean',
      description:
        'omit HOST and explain the variable PATH on all hosts, and where the project sets and reads it',
    },
    group: {
      kind: 'text',
      value: 'NAME',
      description: 'show why hosts are in this group, and what depends on it',
      offers: 'groups',
    },
    at: {
      kind: 'text',
      value: 'FILE:LINE[:COL]',
      description: 'show which hosts get the value at this position in a file',
      offers: 'files',
    },
    against: {
      kind: 'text',
      value: 'OTHER',
      description:
        'show only what differs between HOST and this host; with --recursive, either may be HOST@ENVIRONMENT',
      offers: 'hosts',
    },
    ...acrossFlag,
    ...playbooksFlag,
    ...disabledFlag,
    ...ordinaryFlags,
    json: flags.json,
  },
  exitCodes: {
    1: 'the inventory has an error, or gives the host no such value; this holds even if a play or role sets one and it is shown, so that a script can test the inventory alone; with --playbook, the value outside roles counts',
  },
  examples: [
    'inventory-script explain web1 nginx.listen',
    'inventory-script explain web1 app_port --playbook site.yml',
    'inventory-script explain web1 --against web2',
    'inventory-script explain nginx.listen',
    'inventory-script explain --recursive nginx.listen',
    'inventory-script explain --group web',
    'inventory-script explain check/unknown-tag',
  ],
  prints: printsByJson,
  // A value of several lines is usually the content of a file.
  prose: { keeps: /^\S+ = ".*\\n/ },
  async run(given, options) {
    if (options.against !== undefined) return compareWithHost(given, options, options.against);
    const word = options.HOST ?? '';
    if (isAcross(given.system, options.recursive, word)) return runExplainAcross(given, options);
    const context = {
      ...(await detectForHost(given, options, findHost(options))),
      acceptsGaps: true,
      canRecurse: options.at === undefined,
    };
    const { HOST: host, PATH: path, at: position, all, group, json } = options;
    const play = readPlayFlags(context.system, options, context.ordinary !== undefined);
    rejectPlaybooks(play, group ?? position);
    if (group !== undefined) {
      if (all || (position ?? host) !== undefined)
        throw new Misuse('--group cannot be combined with HOST, PATH, --all or --at');
      return runExplainGroup(context, group, json, play);
    }
    if (all) {
      if (host === undefined || (position ?? path) !== undefined)
        throw new Misuse('--all requires a PATH, without HOST or --at');
      return runExplainAll(context, host, json, play);
    }
    if (position === undefined && host === undefined)
      throw new Misuse(
        'explain requires HOST [PATH], PATH --all, --group NAME, --at FILE:LINE, or a code',
      );
    if (position !== undefined && host !== undefined)
      throw new Misuse('--at cannot be combined with HOST or PATH');
    if (isAboutCode(context.system, word)) {
      if (path !== undefined) throw new Misuse('a code cannot be combined with PATH');
      return runExplainCode(word, json, screenWidth(context.system, 'stdout'));
    }
    const request = { ...narrowToHost(context, word), json, play };
    return position === undefined
      ? withOpenInventory(context.system, request, (opened) => {
          if (path === undefined && isVariable(opened.value, word, play))
            return runExplainAll(context, word, json, play);
          return mayBeInUnreadSource(opened.value, host)
            ? failure(context.system, opened.diagnostics, request.colour)
            : runExplain(context.system, { ...request, host, path }, opened);
        })
      : runExplainAt(context.system, request, position);
  },
});

function mayBeInUnreadSource(inventory: OpenInventory, host = ''): boolean {
  return inventory.unreadSources.length > 0 && !inventory.listHosts().includes(host);
}

/** A host of that name wins. */
function isVariable(inventory: OpenInventory, word: string, play: PlaybookOptions): boolean {
  const [name = ''] = parsePath(word) ?? [];
  if (word === 'localhost' || !/^\w+$/.test(name) || inventory.listHosts().includes(word))
    return false;
  return (
    inventory.select(everything).value.names.includes(name) || isSetInProject(inventory, name, play)
  );
}

function rejectPlaybooks({ playbooks }: PlaybookOptions, groupOrPlace: string | undefined): void {
  if (groupOrPlace !== undefined && playbooks.length > 0)
    throw new Misuse('--playbook cannot be combined with --group or --at');
}

/**
 * True for a code, even a misspelled one, but not for an existing path such as `network/staging`.
 */
function isAboutCode(system: System, word: string): boolean {
  return (
    Object.hasOwn(codes, word) ||
    (looksLikeCode(word) && system.kindOf(resolve(system.cwd, word)) === undefined)
  );
}

/** A code means the same in all environments. */
function isAcross(system: System, isRecursive: boolean, word: string): boolean {
  return isRecursive && !isAboutCode(system, word);
}

/** The first operand, unless it is plainly a variable or a code. */
function findHost({
  HOST,
  all,
}: {
  readonly HOST: string | undefined;
  readonly all: boolean;
}): string | undefined {
  return all || HOST?.includes('/') ? undefined : HOST;
}
