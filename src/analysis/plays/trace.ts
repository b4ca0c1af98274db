/**
 * The types of the interpreter, which goes through the plays of a playbook for all hosts at once without running them.
 *
 *     - hosts: web
 *       tasks:
 *         - set_fact: {port: 80}
 *         - debug: {var: port}
 *
 * This play gives a `PlayRun` with four `Step`s: its start, the two tasks and its end. The `set_fact` also leaves a
 * `Write` in the `State` of the playbook, which is evaluated only when `debug` reads `port`.
 *
 * Much depends on the host. `ByHost<T>` is a function from the name of a host to a result, and a `Verdict` is `yes`,
 * `no`, or `may` if only a run decides.
 */
import type { Node } from '../../formats/yaml/node.js';
import type { RoleSearch } from '../playbooks/locations.js';
import type { Play, Project, RoleUse, TaskScope } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import type { RoleSources, VarsSource } from '../playbooks/role-order.js';
import type { Created } from '../playbooks/run-time.js';
import type { Task } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { TemplateRunner } from '../playbooks/variables.js';
import type { Controller } from '../templates/controller.js';
import type { PatternTerms } from './match-hosts.js';
import type { ByHost, Sharing } from './by-host.js';
import type { Candidates } from './candidates.js';
import type { Hosts } from './hosts.js';
import type { Join, Membership } from './joins.js';
import type { PlayLayer, Stack, WrittenLayers } from './written-layers.js';

/** What all runs of one project and inventory share. */
export interface Interpreter {
  readonly project: Project;
  readonly hosts: Hosts;
  /** Loads the maps and files of variables. A *layer* is such a map with its kind, such as `vars_files`. */
  readonly layers: WrittenLayers;
  readonly templates: TemplateRunner;
  /** Lets hosts that are alike share the results that depend on a host. */
  readonly sharing: Sharing;
  /**
   * True to take the readable files of the project for the whole truth: neither a file that cannot be read nor an
   * unknown `-e` then sets anything. Lists of tasks and of files on hosts need this, and answers about variables do
   * not.
   */
  readonly takesVisible: boolean;
  /** The installed Ansible, which counts only with `takesVisible`. Without it, any version may run the plays. */
  readonly controller: Controller | undefined;
  /** Set if the plays are followed for one command line. */
  readonly flags: RunFlags | undefined;
  /** A cache that lives as long as the interpreter. The result must not depend on a host, unless the key names it. */
  readonly keep: <T>(owner: object, key: unknown, compute: () => T) => T;
}

/** What `ansible-playbook` is told to run. */
export interface RunFlags {
  /** Never empty; `all` is the default. */
  readonly tags: readonly string[];
  readonly skipTags: readonly string[];
  /** The text of `--limit`, and its hosts. These include `localhost` only if it names that. */
  readonly limit: { readonly text: string; readonly hosts: ReadonlySet<string> } | undefined;
}

/** One run of a play. A play that is imported twice has two. */
export interface PlayRun {
  readonly interpreter: Interpreter;
  readonly project: Project;
  readonly play: Play;
  /** The path of the playbook that is run, and its place among the plays there. */
  readonly playbook: string;
  readonly index: number;
  /**
   * If several playbooks start with the same plays, the run of this play in the first of them (`repeated-runs.ts`). It
   * is set when this run ends.
   */
  original?: PlayRun;
  /** The variables and groups that the tasks of its playbook have set so far. */
  readonly state: State;
  /** Whether its pattern has the host. */
  readonly appliesTo: ByHost<Verdict>;
  /** The hosts that its pattern can select. It applies to no other host of the inventory. */
  readonly candidates: Candidates;
  /** The names in its pattern. */
  readonly listTerms: () => PatternTerms;
  /**
   * If the inventory cannot be read, a made-up host may visit a play whose groups it lacks (`stand-in-plays.ts`). This
   * gives the groups that it then counts as a member of. Empty for other hosts.
   */
  readonly listBorrowed: (host: string) => readonly string[];
  /** The hosts that it may apply to. */
  readonly listHosts: () => ReadonlySet<string>;
  /** Its first hosts, as far as their order is known. */
  readonly listInOrder: () => readonly string[];
  /** Like `listInOrder`, but empty if `serial` or the strategy may let another host run a task first. */
  readonly listFirstHosts: () => readonly string[];
  /** The groups that `group_by` and `add_host` have put a host into when the play starts. */
  readonly joinedBefore: ByHost<Membership>;
  /** The includes so far that make the defaults and `vars/` of more roles visible to all its tasks. */
  readonly exposures: Write<Exposure>[];
  /** Its `group_by` and `add_host` tasks so far. */
  readonly joins: JoinWrite[];
  /** The roles and files that it needs, and that could not be read. */
  readonly gaps: GapWrite[];
  /**
   * For each include so far, a function that evaluates its name again, and adds to `gaps` if the name now leads to
   * other files.
   */
  readonly rechecks: (() => void)[];
  /** The variables that its steps have looked up. */
  readonly namesRead: Set<string>;
  /** Its steps so far, in the order of the run. */
  readonly steps: Step[];
  /** Each `meta: flush_handlers` so far that may run a handler, and that a host may skip. */
  readonly conditionalFlushes: Step[];
  /** Whether a `meta` task so far has ended the play for a host. */
  hasEnded: ByHost<Verdict> | undefined;
  /** True between `meta: end_role` and the end of that role. */
  mayHaveLeftRole: boolean;
}

/**
 * A task, or the start of a play, a role or a file, or the end of a play. From `TaskScope` it has its `play`, and
 * `use`: the entry or include that names the role which it is in, or undefined outside roles.
 */
export interface Step extends TaskScope, Pick<PlayRun, 'hasEnded' | 'mayHaveLeftRole'> {
  readonly kind: 'play' | 'role' | 'file' | 'task' | 'end';
  /** The task, or the entry or task that names the role or file, or the play. */
  readonly node: Node;
  readonly task: Task | undefined;
  /** For the start of a file of tasks, its path. */
  readonly path: string | undefined;
  /** The step that leads here, such as an include or the start of a role. */
  readonly parent: Step | undefined;
  readonly run: PlayRun;
  readonly scope: Scope;
  /** Its position among the steps of the playbook. It sees the writes of steps with a smaller time. */
  readonly time: number;
  /**
   * The time at which a play or role ends; otherwise equal to `time`. Its start stands for all its tasks, so it may see
   * the writes up to here.
   */
  until: number;
  /** Set for a file that writes nothing, and is therefore parsed only when a question needs it. */
  readonly postponed: Postponed | undefined;
  readonly isHandler: boolean;
  /** True for what Ansible evaluates without a host, such as `hosts` and `serial`. */
  readonly isLoading?: true;
}

export type TaskStep = Step & { readonly task: Task };

/** A file of tasks whose steps are listed only on demand. */
interface Postponed {
  /** The file, and all that it includes. */
  readonly paths: readonly string[];
  readonly listSteps: () => readonly Step[];
}

/**
 * What a step inherits from the play, and from the roles, includes and blocks around it. Lists start at the outermost.
 */
export interface Scope {
  readonly conditions: readonly Condition[];
  /** Set if only these hosts of the play can get here, because the others name other files or roles. */
  readonly hosts: ReadonlySet<string> | undefined;
  /**
   * The defaults, `vars/` and parameters that the tasks of its role see. A `Stack` gives the maps that set a variable.
   */
  readonly role: () => Readonly<Record<keyof RoleSources | 'params', Stack>>;
  /** The `vars` that lose to `include_vars` and `set_fact`. */
  readonly vars: readonly VarsSource[];
  /** The parameters of includes, which beat `include_vars` and `set_fact`, and the items of the loops around it. */
  readonly params: readonly (VarsSource | ItemsByHost)[];
  /** The nodes whose keywords, such as `run_once`, it inherits. */
  readonly keywords: readonly Node[];
  /** Where the roles that it names are looked for. */
  readonly search: RoleSearch;
  /** Set below an include whose name is not known: the files and roles that were entered as guesses so far. */
  readonly guessed: Set<string> | undefined;
}

/** The variables of the loop of an include, if its hosts have different items. */
interface ItemsByHost {
  readonly names: readonly string[];
  readonly sourceOf: ByHost<VarsSource | undefined>;
}

/**
 * One of the things that must hold for a step to run. Its fields depend on its origin. A task in `more.yml` has three:
 *
 *     - hosts: web                           # depth 0, with `enters` and `stretch`
 *       tasks:
 *         - when: is_ready                   # depth 1, with `when`
 *           block:
 *             - include_tasks: more.yml      # depth 2, with `enters`, `stretch`, `isOnlyWay` and `isForAll`
 */
export interface Condition {
  /** Its index among the conditions of a scope. */
  readonly depth: number;
  /** An inherited `when`, which is checked again at each task. */
  readonly when?: readonly Node[];
  /**
   * For a play or an include, which are judged once: whether a host gets inside. A condition with neither this nor
   * `when` only may hold.
   */
  readonly enters?: ByHost<Doubts>;
  /** Set for every include: whether a host enters this file or role exactly once if the `when` of the include holds. */
  readonly isOnlyWay?: ByHost<boolean>;
  /**
   * True if the name of an include is not known, and this leads to one of the files or roles that it may mean. It only
   * may hold, for every host.
   */
  readonly isGuess?: boolean;
  /** True if it leads to a file only because the name of an include may be any at all. */
  readonly isWild?: boolean;
  /** Set for handlers: the time at which they run. */
  readonly flush?: Flush;
  /** Set for the handlers of a role. */
  readonly load?: HandlerLoad | undefined;
  /** What it stands for, if it is neither a `when`, a play nor an include. */
  readonly reason?: 'tags' | 'repeated role';
  /** True for an include that no host can skip, and that leads all hosts to the same file or role. */
  readonly isForAll?: boolean;
  /**
   * The part of the run that it leads into. The branches of one include share it, and a host takes at most one of them.
   */
  readonly stretch?: Stretch;
}

/** One time at which the notified handlers run. */
export interface Flush {
  readonly isLast: boolean;
  /** The task that asks for it. Without one, a section of the play has ended. */
  readonly meta?: Step | undefined;
}

/** One use of a role, which adds the role's handlers to the play. */
export interface HandlerLoad {
  /** The start of the role. */
  readonly role: Step;
  /** The time of the include that loads it, or -Infinity if it is loaded with the play. */
  readonly since: number;
  /** True if ansible-core 2.14 takes the last entry of the role for this one, and so runs these handlers. */
  readonly isForOldCore: boolean;
}

/**
 * Whether something runs for a host: empty if it does, undefined if it does not, and otherwise the conditions that only
 * a run decides.
 */
export type Doubts = readonly Condition[] | undefined;

/**
 * A range of steps, given by their times: a play, or one iteration of an include. With `serial`, or a loop of unknown
 * length, the range is not `linear`, and a step can see what later steps of the range have set.
 */
export interface Stretch {
  readonly start: number;
  end: number;
  /** `unordered`: other hosts may be further on in it. `repeats`: the host itself may have run through it before. */
  order: 'linear' | 'unordered' | 'repeats';
  /**
   * False if its hosts may be at different tasks. `order` is reset to `linear` if no write matters, but this is not.
   */
  isInStep: boolean;
  /** Set if `hostvars` was read before all writes of the stretch were known. */
  wasReadEarly?: true;
}

/** What one step may change. Nothing is evaluated until something reads it. */
export interface Write<Change> {
  readonly step: Step;
  /** What it changes for a host. */
  readonly effects: ByHost<readonly Effect<Change>[]>;
  /**
   * All that it may change, judged from its text. An earlier step of a stretch that is not linear gets these, since
   * evaluating the effects could need the result of that step.
   */
  readonly guesses: ByHost<readonly Change[]>;
  /** True if it reaches other hosts than those that run it. */
  readonly isShared: boolean;
}

/** A change, with the conditions for it that only a run decides. */
export interface Effect<Change> {
  readonly change: Change;
  readonly doubts: NonNullable<Doubts>;
}

/** The defaults and `vars/` of a role that an include makes visible to the whole play. */
export interface Exposure extends RoleSources {
  readonly use: RoleUse;
  /** True if a role imports it. */
  readonly isNested: boolean;
  /** True if that role was loaded before. The oldest versions then leave the import at its earlier place. */
  readonly isRepeated?: boolean;
}

/** The write of `group_by` or `add_host`. A `Join` is one group that the task puts a host into. */
export interface JoinWrite extends Write<Join> {
  /** The groups and hosts that it may create, as they are written. */
  readonly written: readonly Created[];
  /** Like `written`, but a group whose name is wholly computed has the names that any host gives it. */
  readonly listCreated: () => readonly Created[];
  /** Set if the task names parents: the joins of any host that give a group a parent. */
  readonly listLinks?: (() => readonly Join[]) | undefined;
}

/** A role or file that could not be read, at the place where the run needs it. */
export interface GapWrite {
  readonly gap: Gap;
  readonly isMetBy: ByHost<boolean>;
  /** The step that needs it. */
  readonly step: Step;
  /** Set for a role of a list: the time at which its tasks would start. */
  time?: number;
}

/** The writes of one kind, in the order of the run. */
export interface Log<Change = PlayLayer> {
  /** `names` are the variables that the write may set, which may be templates, or a test for them. */
  readonly append: (write: Write<Change>, names: readonly string[] | NameTest) => void;
  /** The writes that may set one of the names, or without names all writes. */
  readonly find: (names: readonly string[] | undefined) => readonly Write<Change>[];
  readonly namesOf: (write: Write<Change>) => readonly string[] | NameTest | undefined;
}

export type NameTest = (name: string) => boolean;

/** All that lasts from one play of a run into the next. It only grows. */
export interface State {
  /** `set_fact` and `register`. */
  readonly facts: Log;
  /** `include_vars`. A file is parsed when a name in it is read. */
  readonly loaded: Log<Stack>;
  /** The writes in `loaded` that rank as facts of the host, and so below the variables of a play. */
  readonly loadedAsFacts: Set<Write<Stack>>;
  /** The `include_vars` tasks whose file cannot be found or read, and which may therefore set anything. */
  readonly unread: Write<Stack>[];
  /** The variables of `add_host`. */
  readonly added: Log;
  readonly joins: JoinWrite[];
  /** The plays that have run. */
  readonly runs: PlayRun[];
  /** How many writes there are in all, and how many of them reach other hosts. */
  readonly counts: { all: number; shared: number };
}

/** A host at a step, for which variables are looked up. */
export interface Viewpoint {
  /** True where keywords such as `remote_user` have set no variables yet: in these keywords, and in a loop. */
  readonly ignoresKeywords?: true;
  readonly step: Step;
  readonly host: string;
  /** True while an inherited `when` is evaluated. It must not count as true then. */
  readonly isTesting?: boolean;
}

/** What an action such as `include_tasks` can ask of the walk through a play. New steps get `parent` and `scope`. */
export interface Walker {
  /** The time of the next step. */
  readonly now: () => number;
  readonly enterFile: (parent: Step, scope: Scope, path: string) => void;
  readonly enterRole: (parent: Step, scope: Scope, use: RoleUse) => void;
  readonly runTasks: (parent: Step, scope: Scope, tasks: readonly Task[]) => void;
  readonly flushHandlers: (meta?: Step) => void;
}

export type Action = (step: TaskStep, walker: Walker) => void;
