/**
 * Gives a command the scopes in which to evaluate the templates of its hosts: that of the inventory,
 * or with `--playbook` one for each play. The other hosts, their files, the playbooks and the vault
 * passwords are read only if a template needs them.
 */
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, once, oncePerObject } from '../../../base/data/memo.js';
import { createInterpreter } from '../../../inventory/expr/expressions.js';
import { listAllFiles } from '../../../inventory/resolve/host-files.js';
import type { ResolvedHost, ResolvedInventory } from '../../../inventory/resolve/resolved-host.js';
import { everything } from '../../../inventory/resolve/select.js';
import { listUnconvertedFiles, type OpenInventory } from '../../layers/open-inventory.js';
import { viewAsPlay, viewAsPlayDecrypted } from '../../layers/play-view.js';
import { listWritesOf, readOfHost } from '../../plays/hostvars.js';
import { listGivenFacts, readMagic } from '../../plays/magic.js';
import { listExtraVars, findExtraValue } from '../../vars-files/extra-vars.js';
import { asAgreeing } from './agreeing-plays.js';
import type { Step } from './steps.js';
import { openNamedPlays, viewEachPlay, type PlaybookOptions } from './named-plays.js';
import { readController } from '../../templates/controller.js';
import {
  createEvaluator,
  type Evaluator,
  type EvaluatorOptions,
} from '../../templates/evaluator.js';
import { withVault } from '../../templates/open-vault.js';
import type { Plays } from './open-plays.js';
import { createPlayNotes, type PlayNotes } from './play-notes.js';
import { findUncertainty } from './possible-values.js';
import { askPlays, type VariableInPlays } from './variable-in-plays.js';
import {
  toTemplateInventory,
  variablesOfHost,
  type WholeInventory,
} from '../../templates/resolved-variables.js';
import type { Node } from '../../../formats/yaml/node.js';
import { nodeOf, notSet } from '../../playbooks/value.js';
import { findMembership, findValue, hasUnreadFiles, readValue, viewHost } from './values.js';
import { listCreated } from '../../playbooks/run-time.js';
import type {
  HostVariables,
  OtherVariables,
  TemplateInventory,
} from '../../templates/template-inventory.js';
import { undecidedAt } from '../../playbooks/nodes.js';
import type { TemplateScope } from '../../templates/scopes.js';

/** A task outside any role, on one host. */
export interface Task {
  /** Undefined if the task has only the values of the inventory. */
  readonly play: Step | undefined;
  readonly host: ResolvedHost;
  readonly evaluator: Evaluator;
  readonly scope: TemplateScope;
}

/** Gives at least one task. A host to which no play applies has the values of the inventory. */
export type ListTasks = (host: ResolvedHost) => readonly Task[];

/** The task of one step. Only the files that set what its templates read are parsed. */
export type OpenStep = (step: Step, host: ResolvedHost) => Task;

/**
 * `shown` has the hosts in question, with their variables files. `attempt` is called again whenever
 * something that it needs has been decrypted.
 */
export async function withTasks<T>(
  inventory: OpenInventory,
  shown: ResolvedInventory,
  options: PlaybookOptions &
    Pick<EvaluatorOptions, 'reveals'> & {
      /** True if `attempt` needs only steps, and the values of the inventory. */
      readonly skipsPlays?: boolean;
      /** True to leave out the notes on what plays may do to the values of the inventory. */
      readonly skipsNotes?: boolean;
      /** True if `attempt` reads few variables, and only through scopes. The `host` of a task then lacks those of its play. */
      readonly readsFew?: boolean;
    },
  attempt: (listTasks: ListTasks, openStep: OpenStep) => T,
): Promise<T> {
  const { playbooks, openKeyring, reveals } = options;
  const isNamed = playbooks.length > 0 && options.skipsPlays !== true;
  const named = once(() => openNamedPlays(inventory, shown, options));
  const none = (): [] => [];
  const notes = {
    ...createPlayNotes(named, shown),
    ...(options.skipsNotes && { inAnyPlay: none, inHostvars: none }),
  };
  const withoutFiles = shown.hosts.map((host) => host.files?.listed ?? host);
  const listInPlays = options.readsFew === true ? listByName : listWhole;
  const inPlays = groupedBy(
    isNamed
      ? await named().withDecrypted(openKeyring, () => listInPlays(named(), withoutFiles, notes))
      : [],
    ({ host }) => host.host.name,
  );
  const others = createOtherHosts(inventory, options);
  const run = (): Promise<T> =>
    withVault(openKeyring, (decrypt) => {
      const interpreter = createInterpreter();
      const evaluators = new Map<string | undefined, Evaluator>();
      const hostvars = new Map<Step, OtherVariables>();
      const open = (play: Step | undefined, host: ResolvedHost, variables: HostVariables): Task => {
        const evaluator = memo(evaluators, play?.play.folder.path, (folder) => {
          const whole = toTemplateInventory(others.describe(folder), notes.inHostvars);
          return createEvaluator(whole, { decrypt, interpreter, reveals });
        });
        const own = play
          ? {
              ...withMagic(variables, play, host),
              facts: listGivenFacts(play),
              openOthers: () => memo(hostvars, play, () => withWrites(evaluator.inventory, play)),
            }
          : variables;
        return { play, host, evaluator, scope: evaluator.openScope(host.host.name, own) };
      };
      return attempt(
        (own) =>
          inPlays
            .get(own.host.name)
            ?.map(({ play, host, variables }) => open(play, host, variables)) ?? [
            open(undefined, own, variablesOfHost(shown, own, notes.inAnyPlay)),
          ],
        (step, host) => open(step, host, variablesAt(step, host)),
      );
    });
  const result = await run();
  return (await others.complete()) ? await run() : result;
}

/** `hostvars` with `-e`, and what tasks have certainly set. Any other value stays that of the inventory, with its note. */
function withWrites(inventory: TemplateInventory, step: Step): OtherVariables {
  const { state, interpreter } = step.run;
  const { all } = interpreter.project.files;
  if (state.counts.all === 0 && listExtraVars(all).length === 0) return inventory;
  const isSet = (name: string): boolean =>
    listWritesOf(step, name).length > 0 || findExtraValue(all, name) !== undefined;
  return {
    variablesOf(host) {
      const listed = inventory.variablesOf(host);
      const find = (name: string): Node | undefined =>
        isSet(name) ? nodeOf(readOfHost({ step }, host, name)) : undefined;
      return {
        ...listed,
        facts: listGivenFacts(step),
        get: (name) => find(name) ?? listed.get(name),
        listNotes: (name) =>
          listed.listNotes?.(name).filter(({ kind }) => kind !== 'setter' || !find(name)) ?? [],
      };
    },
  };
}

interface HostInPlay {
  readonly play: Step;
  readonly host: ResolvedHost;
  readonly variables: HostVariables;
}

function forTemplates(plays: Plays): Plays {
  return { ...asAgreeing(plays), countsKeyOrder: true };
}

function listWhole(
  whole: Plays,
  hosts: readonly ResolvedHost[],
  notes: PlayNotes,
): readonly HostInPlay[] {
  const plays = forTemplates(whole);
  return viewEachPlay(plays, hosts).flatMap(({ scope: play, value: view }) =>
    view.hosts.map((host) => {
      const listNotes = notes.inPlay((name) => findUncertainty(plays, play, host, name));
      return { play, host, variables: variablesOfHost(view, host, listNotes) };
    }),
  );
}

/** Only the tasks that set a variable which is read are evaluated. */
function listByName(
  plays: Plays,
  hosts: readonly ResolvedHost[],
  notes: PlayNotes,
): readonly HostInPlay[] {
  return hosts.flatMap((host) => {
    const asked = new Map<string, VariableInPlays>();
    const ask = (name: string): VariableInPlays =>
      memo(asked, name, () => askPlays(plays, host, [name], forTemplates));
    return plays.listStarts(host.host.name).map((play): HostInPlay => {
      const own = (name: string): HostVariables => ask(name).variablesAt(play);
      const listNotes = notes.inPlay((name) => ask(name).findUncertainty(play));
      const variables: HostVariables = {
        get: (name) => own(name).get(name),
        listLayers: (name = '') => own(name).listLayers?.() ?? [],
        replacesMagic: (name) => own(name).replacesMagic?.(name) === true,
        hasUnreadFiles: own('').hasUnreadFiles === true,
        listNotes: (name) => [
          ...(own(name).listNotes?.(name) ?? []),
          ...listNotes(name, undefined),
        ],
      };
      return { play, host, variables };
    });
  });
}

/** Adds the variables that Ansible sets for the play and its role. Once tasks have changed the groups of a host, `group_names` has them. */
function withMagic(variables: HostVariables, step: Step, { host }: ResolvedHost): HostVariables {
  const getMagic = (name: string): Node | undefined => {
    if (/(?:^|_)(?:role|play)_/.test(name))
      return nodeOf(readMagic({ step, host: host.name }, name) ?? notSet);
    return name === 'group_names' && findMembership(step, host.name).joined.groups.length > 0
      ? (nodeOf(viewHost(step, host.name).readGroupNames()) ?? undecidedAt(step.node))
      : undefined;
  };
  return { ...variables, getMagic };
}

function variablesAt(step: Step, { host }: ResolvedHost): HostVariables {
  const values = new Map<string, Node | undefined>();
  const isOpen = (name: string): boolean =>
    name === 'groups' || name === 'group_names'
      ? listCreated(step.run.interpreter.project).length > 0
      : readValue(step, host.name, name).kind !== 'known';
  return {
    get: (name) => memo(values, name, () => findValue(step, host.name, name)),
    hasUnreadFiles: hasUnreadFiles(step, host.name),
    listNotes: (name) =>
      isOpen(name) ? [{ kind: 'setter', subject: name, text: `a play may set \`${name}\`` }] : [],
  };
}

interface OtherHosts {
  /** `folder` is that of a named playbook. */
  readonly describe: (folder: string | undefined) => WholeInventory;
  /** Gets the values in the variables files that were met but not read. False if there are none to try. */
  readonly complete: () => Promise<boolean>;
}

function createOtherHosts(start: OpenInventory, options: PlaybookOptions): OtherHosts {
  const { openKeyring } = options;
  const { format, path } = start;
  const others = listUnconvertedFiles(start).map((source) => source.path);
  const files = format === 'typed' ? [path, ...others] : others;
  let inventory = start;
  const selectAll = oncePerObject((own: OpenInventory) => own.select(everything).value);
  const listAll = (): ResolvedInventory => selectAll(inventory);
  const controller = readController(start.files.system, start.readSettings(undefined));
  const views = new Map<string | undefined, ResolvedInventory>();
  return {
    describe: (folder) => ({
      files,
      playbookDir: folder,
      controller,
      listAll,
      viewAll: () =>
        memo(
          views,
          folder ?? options.playbookDir,
          (playbookDir) => viewAsPlay(inventory, listAll(), { playbookDir }).value,
        ),
    }),
    async complete() {
      const unread = [...views.values()]
        .flatMap(({ hosts }) => listAllFiles(hosts))
        .filter((file) => file.unread !== undefined);
      if (unread.some(({ isEncrypted }) => !isEncrypted))
        inventory = (await start.loadWhole?.()) ?? start;
      const decrypts = unread.some(({ isEncrypted }) => isEncrypted) && openKeyring().isConfigured;
      if (!decrypts && inventory === start) return false;
      for (const playbookDir of views.keys()) {
        const view = await viewAsPlayDecrypted(inventory, listAll(), { playbookDir, openKeyring });
        views.set(playbookDir, view.value);
      }
      return true;
    },
  };
}
