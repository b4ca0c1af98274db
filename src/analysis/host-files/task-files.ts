/**
 * Lists the files that one `template` or `copy` task writes on a host, each with its destination, attributes and
 * content. There are several if `src` is a folder, or if only a run knows a part of `src` and several files fit:
 *
 *     template: {src: "{{ ansible_os_family }}.j2", dest: /etc/motd}    # from `Debian.j2`, or from `RedHat.j2`
 *
 * An evaluated argument is a list of *segments*: known texts, and *holes* for the parts that only a run knows. The
 * *inputs* of a segment are the values and files that it depends on.
 */
import { basename, isAbsolute, posix, relative } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Raw } from '../../formats/jinja/expressions.js';
import {
  anyPlainFile,
  anything,
  inputsOf,
  isTemplateOption,
} from '../../formats/jinja/template-files.js';
import { stringAt } from '../playbooks/fields.js';
import { mayBeIgnored } from '../playbooks/ignore-files.js';
import { listBases, locate, leavesCheckout } from '../playbooks/locate-files.js';
import { hasFixedText, mayNamePath, toPattern } from '../jinja/name-pattern.js';
import { findNearPath } from '../playbooks/near-paths.js';
import { readsOnlyFacts } from '../playbooks/resolve-name.js';
import { placeOf, subfolderOf } from '../plays/find-files.js';
import { listPossibleSources } from '../plays/possible-sources.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import { segmentsOf, isOn, textOfArgument } from './arguments.js';
import {
  copyFile,
  traceWords,
  nameOf,
  renderTemplateAt,
  renderContentArgument,
} from './contents.js';
import type { Renderer } from './renderer.js';
import {
  knownText,
  notRendered,
  type Argument,
  type Content,
  type FileWrite,
  type OpenCondition,
  type Segment,
  definedEntries,
  type Input,
} from './model.js';
import { notReadable } from '../plays/sources.js';

/** Says from a destination and a source whether a file is needed. */
export type FileFilter = (path: string, source: string | undefined) => boolean;

export function writesFiles(step: Step): step is TaskStep {
  return step.task?.action === 'template' || step.task?.action === 'copy';
}

/** The task for one item of its loop, with its arguments and keywords already evaluated. */
export interface WriteJob
  extends Renderer, Pick<FileWrite, 'conditions' | 'notifies' | 'isPrivate'> {
  readonly step: TaskStep;
  readonly host: string;
  readonly scope: TemplateScope;
  /** The variables that beat all others in `scope`. */
  readonly locals: Map<string, Raw>;
  readonly args: ReadonlyMap<string, Argument>;
  readonly keywords: ReadonlyMap<string, Argument>;
  /** Why the loop of the task fails. */
  readonly loopFailure?: string | undefined;
  /** Without it, all files are rendered. */
  readonly isWanted?: FileFilter | undefined;
}

/** The files that the task writes. Empty if it has no `dest`, or takes its source from the host (`remote_src`). */
export function listWrites(job: WriteJob): readonly FileWrite[] {
  const {
    step: { node, task },
    args,
    keywords,
    loopFailure,
  } = job;
  // An argument that is not set has no segments, so its `knownText` is empty. `isOn` gives `yes`, `no` or `may`.
  const delegate = segmentsOf(keywords.get('delegate_to')) ?? [];
  const dest = segmentsOf(args.get('dest'));
  const src = segmentsOf(args.get('src')) ?? [];
  if (dest === undefined || isOn(args.get('remote_src')) === 'yes') return [];
  // With `force: false`, the file is written only if it does not exist yet.
  const mayKeepExisting = args.has('force') && isOn(args.get('force')) !== 'yes';
  const conditions = [
    ...job.conditions,
    ...(mayKeepExisting
      ? [{ kind: 'kept', written: 'it does not exist yet', inputs: [] } as const]
      : []),
  ];
  const attributes = definedEntries(
    (['mode', 'owner', 'group'] as const).map((key) => {
      const segments = segmentsOf(args.get(key)) ?? [];
      if (knownText(segments) === '') return [key, undefined];
      return [key, key === 'mode' ? asMode(segments) : segments];
    }),
  );
  /** Reads the content of a candidate. If the loop fails, so does each content. */
  const readCandidate = ({ source, read }: Candidate): Content => {
    if (loopFailure !== undefined)
      return {
        kind: 'fails',
        message: loopFailure,
        inputs: conditions.map(({ inputs }) => inputs),
      };
    if (task.action === 'template') setTemplateNames(job.locals, source, src, dest);
    return read();
  };
  const wanted = listCandidates(job, nameOf(dest), src).filter(
    ({ path, source }) => job.isWanted?.(path, source) !== false,
  );
  return wanted.map((candidate) => ({
    path: candidate.path,
    dest,
    target: knownText(delegate) === '' ? undefined : nameOf(delegate),
    span: node,
    name: stringAt(node, 'name'),
    source: candidate.source,
    content: readCandidate(candidate),
    attributes,
    conditions: candidate.condition ? [...conditions, candidate.condition] : conditions,
    notifies: job.notifies,
    isPrivate: job.isPrivate,
    isUnlogged: isOn(keywords.get('no_log')) !== 'no',
    used: job.sources.used,
    // What the holes in `dest` and `delegate_to` depend on.
    inputs: inputsOf([...dest, ...delegate].filter((part) => !('text' in part))),
  }));
}

/** Adds the variables that the module `template` gives its file. */
function setTemplateNames(
  locals: Map<string, Raw>,
  source: string | undefined,
  src: readonly Segment[],
  dest: readonly Segment[],
): void {
  const unknown = unknownFor('run-time', 'only a run knows it');
  locals.set('template_path', knownText(src) ?? unknown);
  locals.set('template_fullpath', source ?? unknown);
  locals.set('template_destpath', knownText(dest) ?? unknown);
  for (const name of ['template_host', 'template_uid', 'template_run_date', 'template_mtime'])
    locals.set(name, unknown);
}

/** Writes a numeric mode as four octal digits. YAML has read an unquoted `0644` as the number 420. */
export function asMode(segments: readonly Segment[]): readonly Segment[] {
  const [only, second] = segments;
  const isNumber = only?.kind === 'value' && typeof only.value === 'bigint' && second === undefined;
  const text = isNumber ? only.value.toString(8) : knownText(segments);
  return text !== undefined && /^[0-7]+$/.test(text)
    ? [{ kind: 'text', text: text.replace(/^0+/, '').padStart(4, '0') }]
    : segments;
}

/** One file that the task may write. Its content is read only if it is wanted. */
interface Candidate {
  readonly path: string;
  readonly source?: string | undefined;
  readonly condition?: OpenCondition | undefined;
  readonly read: () => Content;
}

/** Destinations that are folders on any host, even without a `/` at their end. */
const usualFolder = /(?:\/|\.d|\/s?bin|\/system|^\/(?:etc|tmp|root|opt))$/;

/**
 * The files that the task may write: one for `content`, one unknown or missing file if no source is found, and
 * otherwise one for each source that fits `src`, or for each file in it if it is a folder.
 */
function listCandidates(
  job: WriteJob,
  dest: string,
  src: readonly Segment[],
): readonly Candidate[] {
  const { step, sources, access } = job;
  const destPath = posix.normalize(dest);
  if (knownText(src) === '') return [{ path: destPath, read: () => readContent(job) }];
  const isTemplate = step.task.action === 'template';
  // The text of `src`, with a template in place of each hole and secret, as in `{{ ansible_os_family }}.j2`. The search
  // for files takes such a template as a wildcard. `knownText` is undefined if `src` has a hole.
  const srcName = nameOf(src, (written) => `{{ ${written.replaceAll(/\W/g, '_')} }}`);
  const isSrcKnown = srcName === knownText(src);
  const destinationOf = (source: string): string =>
    usualFolder.test(destPath) ? posix.join(destPath, basename(source)) : destPath;
  const existingPaths = isSrcKnown ? locateSource(step, srcName) : guessSources(job, src, srcName);
  const readablePaths = existingPaths.filter(sources.mayRead);
  if (readablePaths.length === 0) {
    // A path that starts with `~` or `$`, or that leaves the repository, may exist where Ansible runs.
    const isAbsent =
      isSrcKnown &&
      existingPaths.length === 0 &&
      !/^[~$]/.test(srcName) &&
      !leavesCheckout(placeOf(step), subfolderOf(step), srcName);
    const reason = isSrcKnown ? notReadable : 'only a run knows its source';
    // An unread template may depend on any variable or file. An unread source of `copy` may only be any file.
    const unseenInput = isTemplate ? anything : anyPlainFile;
    const read = (): Content =>
      isAbsent
        ? describeAbsent(step, srcName, unseenInput)
        : notRendered(reason, inputsOf(src), unseenInput);
    return [{ path: destinationOf(nameOf(src)), read }];
  }
  return readablePaths.flatMap((source): Candidate | readonly Candidate[] => {
    const written = `its source is ${relativePath(access.root, source)}`;
    // A source that only fits `src` is written on the condition that a run chooses it.
    const condition = isSrcKnown
      ? undefined
      : ({ kind: 'choice', written, inputs: inputsOf(src) } as const);
    const read = (): Content => (isTemplate ? renderSource(job, source) : copyFile(job, source));
    if (access.files.isFile(source))
      return { path: destinationOf(source), source, condition, read };
    // With a `/` at its end, only the content of a folder is copied.
    const folder = srcName.endsWith('/') ? destPath : posix.join(destPath, basename(source));
    return sources.listBelow(source).map((file) => ({
      path: posix.join(folder, relative(source, file)),
      source: file,
      condition,
      read: () => copyFile(job, file),
    }));
  });
}

/** The content of an absent source: missing, or unknown if Git ignores the source. It then depends on `unseenInput`. */
function describeAbsent(step: TaskStep, path: string, unseenInput: Input): Content {
  const place = placeOf(step);
  const { project } = place;
  const name = isAbsolute(path) ? relativePath(project.root, path) : path;
  const bases = listBases(place, subfolderOf(step), path);
  if (mayBeIgnored(project, bases, path))
    return { ...notRendered(`Git ignores \`${name}\``, [], unseenInput), ignoredName: name };
  // Only a name that is written out can have a typo. Computed names, such as those of hosts, are similar on purpose.
  const isWrittenOut = stringAt(step.task.args, 'src') === name;
  const meant = isWrittenOut ? findNearPath(project.files, bases, name)?.name : undefined;
  return { kind: 'missing', message: `\`${name}\` does not exist`, meant, inputs: [] };
}

function locateSource(step: TaskStep, name: string): readonly string[] {
  return locate(placeOf(step), subfolderOf(step), name).paths;
}

/** The files that a `src` with holes may name. `name` is its text, with a template for each hole. */
function guessSources(
  { step, host }: WriteJob,
  src: readonly Segment[],
  name: string,
): readonly string[] {
  // `possible` has the files for all items of the loop, if no other file can be meant. Those that fit this item stay.
  // The last argument of `mayNamePath` could resolve links, which is not done here.
  const possible = listPossibleSources(step, host);
  if (possible !== undefined)
    return possible.filter((path) => mayNamePath(name, path, (folder) => folder));
  return isWorthSearching(src, name) ? locateSource(step, name) : [];
}

/** The files that fit a name are its candidates only if it has fixed text, or if a fact is all that it lacks. */
function isWorthSearching(src: readonly Segment[], name: string): boolean {
  const lacksOnlyFacts = src.every(
    (part) => 'text' in part || (part.kind === 'hole' && readsOnlyFacts(part.written)),
  );
  return lacksOnlyFacts || hasFixedText(toPattern(basename(name).replace(/\.j2$/, '')));
}

/** The content of a task that has the argument `content` in place of `src`. */
function readContent(job: WriteJob): Content {
  const written = nodeAt(job.step.task.args, 'content');
  if (written !== undefined && written.kind !== 'null')
    return renderContentArgument(job, job.scope, written);
  // The task does not write `content` itself, but may get it from elsewhere, such as `module_defaults`.
  const segments = segmentsOf(job.args.get('content'));
  return segments ? { kind: 'text', segments } : notRendered('it has no source', []);
}

/** Renders the template at the path `source`, with the options that the task gives, such as `trim_blocks`. */
function renderSource(job: WriteJob, source: string): Content {
  const { args, scope } = job;
  const unsupportedOption = ['newline_sequence', 'output_encoding'].find((key) => args.has(key));
  const content = job.sources.read(source);
  if (unsupportedOption !== undefined && content.unknown === undefined)
    return notRendered(
      `\`${unsupportedOption}\` is not supported`,
      traceWords(job, scope, content.text),
    );
  const options = new Map<string, string | boolean | undefined>();
  for (const [key, value] of args) {
    const text = textOfArgument(value);
    if (isTemplateOption(key))
      // `trim_blocks` and `lstrip_blocks` are booleans.
      options.set(key, text && key.endsWith('_blocks') ? isOn(value) === 'yes' : text);
  }
  return renderTemplateAt(job, scope, source, options);
}
