/**
 * The records of any inventory that Ansible can read: one for each host. Plugins often only warn
 * when they have lost hosts, so a warning is a failure unless the source allows it.
 */
import { join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { readFetchChain } from '../discover/fetch-chain.js';
import { createRecord } from '../../inventory/host-sources/answer.js';
import { readMessages } from '../../ansible/ask/messages.js';
import { startDriver } from '../../ansible/ask/start-driver.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import { boolOf, namesOf, textAt } from '../../inventory/model/read.js';
import { overlay, type ProgramRun, type System } from '../../base/platform/system.js';
import { pathFrom } from '../../base/source/path-from.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import { findEntry } from '../../formats/yaml/node.js';
import { readPythonJson } from '../../formats/yaml/read/json.js';
import { shorten } from '../../base/text/shorten.js';
import { writeSourceDriver } from './ansible-driver.js';
import { failedFetch, type Fetched } from './fetcher.js';
import { lastLines, listLimits, reportExceeded, reportFailedFetch } from './read-input.js';
import { chooseFetchFolder } from '../../inventory/host-sources/fetch-environment.js';

/** What the driver answers. */
interface Reading {
  readonly isRead: boolean;
  /** The JSON of a map from names to variables; null if Ansible failed. */
  readonly hosts: string | null;
  /** Standard output and standard error. */
  readonly printed: string;
}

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
  const reading = await runDriver(system, hostSource, path);
  if (!reading.ok) return failedFetch(reading.error);
  const { isRead, hosts, printed } = reading.value;
  const complaints = listComplaints(printed);
  if (!isRead || hosts === null)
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

async function runDriver(
  system: System,
  hostSource: HostSource,
  inventory: string,
): Promise<Result<Reading, Diagnostic>> {
  const folder = system.makeTemporaryFolder();
  const unwritable = ({ detail }: { detail: string }): Result<never, Diagnostic> =>
    fail(reportFailedFetch(hostSource, `cannot write a temporary file: ${detail}`));
  if ('failure' in folder) return unwritable(folder);
  try {
    const script = join(folder.path, 'ansible.py');
    const failure = system.createFile(script, writeSourceDriver(inventory), 0o600);
    if (failure !== undefined) return unwritable(failure);
    return await askDriver(system, hostSource, script);
  } finally {
    system.removeFolder(folder.path);
  }
}

async function askDriver(
  system: System,
  hostSource: HostSource,
  script: string,
): Promise<Result<Reading, Diagnostic>> {
  const settings = { cwd: chooseFetchFolder(system, hostSource), limits: listLimits(hostSource) };
  let lastRun: Promise<ProgramRun> | undefined;
  const limited = overlay(system, {
    run: (program, args, options) =>
      (lastRun = system.run(program, args, { ...options, ...settings })),
  });
  try {
    const start = await startDriver(limited, script);
    if (!('connection' in start)) return fail(reportNoAnswer(hostSource, start));
    await start.connection.close();
    return ok((JSON.parse(start.greeting) as { result: Reading }).result);
  } catch (error) {
    // At a limit, the pipes are closed while they are being read.
    const run = await lastRun;
    if (run === undefined || 'failure' in run || run.exceeded === undefined) throw error;
    return fail(reportExceeded(hostSource, run.exceeded));
  }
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
        `Ansible ended without an answer: ${lastLines(run.stderr) || `exit code ${run.exitCode}`}`,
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
