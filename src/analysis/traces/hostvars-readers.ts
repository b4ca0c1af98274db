/**
 * Finds the tasks that read a variable of one host through `hostvars`, in any play and whichever host runs them. For
 * the `port` of `db1`, that may be `{{ hostvars[groups.db[0]].port }}` in a play for `web`. A file is parsed, and a
 * play is run, only if its text has such a read.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { listDocuments } from '../../ansible/layers/open-inventory.js';
import { textOf } from '../playbooks/fields.js';
import { readsIn } from '../playbooks/file-reads.js';
import { keyOfSpan, type Play } from '../playbooks/model.js';
import { templateAt } from '../playbooks/nodes.js';
import { readsByName, listFilesOf } from '../playbooks/reads.js';
import { nodeOf, verdictOf, type Verdict } from '../playbooks/value.js';
import { containsTemplate } from '../templates/convert-value.js';
import { findReaders, maySee, type Reader } from './find-readers.js';
import { describeHostvarsRead, hasHostvarsRead, toHostTest } from './hostvars-reads.js';
import type { Plays } from './open-plays.js';
import { listRounds, type PlayRun, type Step } from './steps.js';
import { readValue } from './values.js';
import { holdsForAny } from '../plays/verdicts.js';
import { listLoadedVarsFiles } from '../playbooks/all-files.js';

interface HostvarsReader {
  /** The task, or the start of the play or role, that has the read. */
  readonly step: Step;
  /** The host that runs the step. */
  readonly runner: string;
  /** The place of the word `hostvars`. */
  readonly span: Span;
  /** False if only a run decides whose variable is read. */
  readonly isCertain: boolean;
}

interface ReaderSearch {
  readonly plays: Plays;
  readonly host: string;
  readonly name: string;
  /**
   * The variables of the inventory whose templates read the name through `hostvars`. A task that reads one of these
   * reads the name too.
   */
  readonly aliases: ReadonlySet<string>;
}

/** Lists each read once for each run of a play. */
export function findHostvarsReaders(
  plays: Plays,
  host: string,
  name: string,
): readonly HostvarsReader[] {
  const search: ReaderSearch = { plays, host, name, aliases: listAliases(plays, name) };
  return plays.listPlanned().flatMap((planned) => {
    const sources = listSources(search, planned.play);
    return sources.length === 0 ? [] : findInRun(search, planned.run(), sources);
  });
}

const maxAliases = 20;

/** The variables of the inventory, `group_vars` and `host_vars` whose values read the name through `hostvars`. */
function listAliases({ project, inventory }: Plays, name: string): ReadonlySet<string> {
  const roots = listLoadedVarsFiles(project).map(
    (path) => project.files.parseIf(path, (text) => hasHostvarsRead(text, name)).root,
  );
  const aliases = new Set<string>();
  for (const root of [...roots, ...listDocuments(inventory).map((document) => document.root)])
    if (root !== undefined && hasHostvarsRead(root.source.text, name))
      walkNodes(root, (node, entry) => {
        if (entry === undefined || aliases.size >= maxAliases || !containsTemplate(node)) return;
        const spans = readsByName(readsIn(node), 'hostvars');
        if (spans.some((span) => describeHostvarsRead(span, name))) aliases.add(entry.key);
      });
  return aliases;
}

/** The files of a play that may have such a read, or read an alias. */
function listSources(
  { plays: { project }, name, aliases }: ReaderSearch,
  play: Play,
): readonly Source[] {
  const test = (text: string): boolean =>
    hasHostvarsRead(text, name) || [...aliases].some((alias) => text.includes(alias));
  return listFilesOf(project, [play]).flatMap((path) => project.files.readIf(path, test) ?? []);
}

/**
 * Each read in one run of a play, with a host that runs it. It tries the host in question first, and then the other
 * hosts of the play until every read is certain.
 */
function findInRun(
  search: ReaderSearch,
  run: PlayRun,
  sources: readonly Source[],
): readonly HostvarsReader[] {
  const byPlace = new Map<string, HostvarsReader>();
  const judge = createJudge(search, run);
  const hosts = run.listHosts();
  for (const runner of new Set([...(hosts.has(search.host) ? [search.host] : []), ...hosts])) {
    for (const { step, spans } of listCandidates(search, run, runner, sources))
      for (const span of spans) {
        const key = keyOfSpan(span);
        const earlier = byPlace.get(key);
        if (earlier?.isCertain) continue;
        const verdict = judge(step, span, runner);
        // A certain read replaces a possible one. Of several possible ones, the first stays.
        if (verdict === 'yes' || (verdict === 'may' && !earlier))
          byPlace.set(key, { step, runner, span, isCertain: verdict === 'yes' });
      }
    if (byPlace.size > 0 && [...byPlace.values()].every(({ isCertain }) => isCertain)) break;
  }
  return [...byPlace.values()];
}

/** The steps that `runner` may get to and that read `hostvars`, in their own text or in the value of an alias. */
function listCandidates(
  { aliases }: ReaderSearch,
  run: PlayRun,
  runner: string,
  sources: readonly Source[],
): readonly Reader[] {
  const listReaders = (name: string): readonly Reader[] =>
    sources
      .filter(({ text }) => text.includes(name))
      .flatMap((source) => findReaders(run, runner, name, source))
      // A step with `isLoading`, such as the `hosts` of a play, is evaluated without a host.
      .filter((reader) => !reader.step.isLoading && maySee(reader, runner));
  const throughAliases = [...aliases].flatMap((alias) =>
    listReaders(alias).map(({ step }) => {
      const value = nodeOf(readValue(step, runner, alias));
      return { step, spans: value ? readsByName(readsIn(value), 'hostvars') : [] };
    }),
  );
  return [...listReaders('hostvars'), ...throughAliases];
}

/**
 * Returns a function that says whether the `hostvars` at `span` reads the variable of the host in question when
 * `runner` runs the step: `yes`, `no`, or `may` if only a run decides. `sharing.share` computes one answer for all
 * runners that are alike.
 */
function createJudge(
  { host, name }: ReaderSearch,
  { interpreter: { sharing } }: PlayRun,
): (step: Step, span: Span, runner: string) => Verdict {
  const readAt = oncePerObject((span: Span) => describeHostvarsRead(span, name));
  const judgeAt = oncePerObject((step: Step) =>
    oncePerObject((span: Span) =>
      sharing.share((runner): Verdict => {
        const read = readAt(span);
        // The place reads another variable.
        if (!read) return 'no';
        // `hostCode` is the expression for the host, such as `groups.db[0]`. Without one, any host may be meant.
        if (read.hostCode === undefined) return 'may';
        // This template prints `yes` if `hostCode` gives the host in question. It is evaluated for each iteration of
        // the task's loop.
        const test = templateAt(span, toHostTest(read.hostCode, read.loops, host));
        const verdicts = listRounds(step, runner).map(({ evaluate }) =>
          verdictOf(textOf(nodeOf(evaluate(test)))?.includes('yes')),
        );
        return holdsForAny(verdicts);
      }),
    ),
  );
  return (step, span, runner) => judgeAt(step)(span)(runner);
}
