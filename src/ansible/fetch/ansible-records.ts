/**
 * The records of any inventory that Ansible can read: one for each host. Plugins often only warn
 * when they have lost hosts, so a warning is a failure unless the source allows it.
 */
import { fail, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readFetchChain } from '../environments/fetch-chain.js';
import { createRecord } from '../../inventory/host-sources/answer.js';
import { readMessages } from '../ask/messages.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import { boolOf, namesOf, textAt } from '../../inventory/model/read.js';
import { overlay, type ProgramRun, type System } from '../../base/platform/system.js';
import { pathFrom } from '../../base/source/path-from.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import { readPythonJson } from '../../formats/yaml/read/json.js';
import { shorten } from '../../base/text/shorten.js';
import { failedFetch, type Fetched } from './fetcher.js';
import { lastLines, listLimits, reportExceeded, reportFailedFetch } from './read-input.js';
import { chooseFetchFolder } from '../../inventory/host-sources/fetch-environment.js';
import { type DriverAnswer, withAnsible } from '../ask/session.js';

/** Warnings that concern only names, which a source does not pass on to Ansible. */
const harmless =
  /^(?:Invalid characters were found in group names|Found variable using reserved name|Found both group and host with same name|Deprecation warnings can be disabled|Ansible is being run in a world writable directory)/;

export async function fetchAnsible(system: System, hostSource: HostSource): Promise<Fetched> {
  const { value: written = '', span = hostSource } = textAt(hostSource.options, 'inventory') ?? {};
  const path = pathFrom(span.source, written);
  if (system.kindOf(path) === undefined)
    return failedFetch(
      diagnostic('load/not-found', span, `cannot read \`${written}\`: no such file`),
    );
  if (readFetchChain(system).some((outer) => isWithin(system.realPath(path), outer)))
    return failedFetch(
      reportFailedFetch(
        hostSource,
        `\`${written}\` leads back to an inventory that is being fetched`,
        "name the plugin's own file, not this inventory or its folder",
      ),
    );
  const reading = await readRecords(system, hostSource, path);
  if (!reading.ok) return failedFetch(reading.error);
  const { result: hosts, log } = reading.value;
  const complaints = log.flatMap(({ stdout = '', stderr }) =>
    [stdout, stderr].flatMap(listComplaints),
  );
  if (hosts === undefined || log.some(({ plugin }) => plugin === null))
    return failedFetch(
      reportFailedFetch(
        hostSource,
        `Ansible cannot read \`${written}\`: ${summarize(complaints)}`,
        `\`ansible-inventory -i ${written} --graph\` shows all its messages`,
      ),
    );
  const diagnostics = complaints.map((text) => reportComplaint(hostSource, text));
  if (diagnostics.some(({ severity }) => severity === 'error'))
    return { value: undefined, diagnostics };
  const read = readPythonJson({ ...nowhere.source, text: hosts }, nowhere);
  if (!read.ok || read.value.kind !== 'map')
    return failedFetch(reportFailedFetch(hostSource, 'the variables of its hosts cannot be read'));
  const records = read.value.entries.map(({ key, value }) => createRecord(key, value, hostSource));
  return { value: { records }, diagnostics };
}

async function readRecords(
  system: System,
  hostSource: HostSource,
  inventory: string,
): Promise<Result<DriverAnswer<string>, Diagnostic>> {
  const settings = { cwd: chooseFetchFolder(system, hostSource), limits: listLimits(hostSource) };
  let lastRun: Promise<ProgramRun> | undefined;
  const limited = overlay(system, {
    run: (program, args, options) =>
      (lastRun = system.run(program, args, { ...options, ...settings })),
  });
  const answer = await withAnsible(limited, (session) =>
    session.readRecords(['-i', inventory]),
  ).catch(async (error: unknown) => {
    // At a limit, the pipes are closed while they are being read.
    const run = await lastRun;
    if (run === undefined || 'failure' in run || run.exceeded === undefined) throw error;
  });
  if (answer?.ok === true && answer.value.log.some(({ signal }) => signal === undefined))
    return answer;
  const run = await lastRun;
  return fail(
    run
      ? reportNoAnswer(hostSource, run)
      : reportFailedFetch(hostSource, 'cannot write a temporary file'),
  );
}

function reportNoAnswer(hostSource: HostSource, run: ProgramRun): Diagnostic {
  if ('failure' in run)
    return reportFailedFetch(
      hostSource,
      `cannot run \`ansible-inventory\`: ${run.detail}`,
      'install Ansible, or add it to the PATH',
    );
  return run.exceeded === undefined
    ? reportFailedFetch(
        hostSource,
        `Ansible ended without an answer: ${run.signal ?? (lastLines(run.stderr) || `exit code ${run.exitCode}`)}`,
        'check that `ansible-inventory --version` works',
      )
    : reportExceeded(hostSource, run.exceeded);
}

/** Ansible's messages, and any text that was printed before the first of them. */
function listComplaints(printed: string): string[] {
  const first = printed.search(/^(?:\[(?:WARNING|DEPRECATION WARNING|ERROR)\]: |ERROR! )/m);
  const [loose, marked] =
    first < 0 ? [printed, ''] : [printed.slice(0, first), printed.slice(first)];
  const messages = readMessages(marked).filter(
    ({ kind, text }) => kind !== 'deprecation' && !harmless.test(text),
  );
  return [lastLines(loose), ...messages.map(({ text }) => text)].filter(Boolean);
}

/** Ansible tries every plugin; the complaints of those that were not meant only distract. */
function summarize(complaints: readonly string[]): string {
  const relevant = complaints.filter(
    (text) => !/with '?(?:yaml|ini|toml)'? plugin|^Unable to parse/.test(text),
  );
  return shorten(
    (relevant.length > 0 ? relevant : complaints).join('; ') || 'no plugin accepts it',
    1200,
  );
}

function reportComplaint(hostSource: HostSource, text: string): Diagnostic {
  const { options, name } = hostSource;
  const isAllowed =
    boolOf(findEntry(options, 'allow_warnings')?.value) === true ||
    namesOf(options, 'allow_warnings').some((allowed) => text.includes(allowed.name));
  return isAllowed
    ? diagnostic(
        'source/plugin-warning',
        hostSource,
        `Ansible warned while it read \`${name}\`: ${text}`,
      )
    : reportFailedFetch(
        hostSource,
        `Ansible warned, so hosts may be missing: ${text}`,
        'if this warning is harmless, add a part of its text to the list `allow_warnings`',
      );
}
