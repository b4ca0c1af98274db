/** The files that one `template` or `copy` task writes for a host. */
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
import { textOf } from '../playbooks/fields.js';
import { mayBeIgnored } from '../playbooks/ignore-files.js';
import { listBases, locate, leavesCheckout } from '../playbooks/locate-files.js';
import { hasFixedText, mayNamePath, toPattern } from '../jinja/name-pattern.js';
import { findNearPath } from '../playbooks/near-paths.js';
import { readsOnlyFacts } from '../playbooks/resolve-name.js';
import { placeOf } from '../plays/find-files.js';
import { listPossibleSources } from '../plays/possible-sources.js';
import type { Step, TaskStep } from '../plays/trace.js';
import { unknownFor } from '../templates/convert-value.js';
import type { TemplateScope } from '../templates/scopes.js';
import { segmentsOf, isOn, textOfArgument } from './arguments.js';
import { copyFile, traceWords, nameOf, renderArgument, renderTemplateAt } from './contents.js';
import type { Renderer } from './renderer.js';
import {
  knownText,
  notRendered,
  type Argument,
  type Content,
  type FileWrite,
  type OpenCondition,
  type Segment,
} from './model.js';
import { notReadable } from '../plays/sources.js';

/** Says from a destination and a source whether a file is needed. */
export type FileFilter = (path: string, source: string | undefined) => boolean;

export function writesFiles(step: Step): step is TaskStep {
  return step.task?.action === 'template' || step.task?.action === 'copy';
}

/** One pass through the task, whose arguments and keywords are evaluated. */
export interface WriteJob
  extends Renderer, Pick<FileWrite, 'conditions' | 'notifies' | 'isPrivate' | 'isUnlogged'> {
  readonly step: TaskStep;
  readonly host: string;
  readonly scope: TemplateScope;
  /** The variables that beat all others in `scope`. */
  readonly locals: Map<string, Raw>;
  readonly args: ReadonlyMap<string, Argument>;
  readonly target: readonly Segment[] | undefined;
  /** Why the loop of the task fails. */
  readonly loopFailure: string | undefined;
  readonly isWanted: FileFilter;
}

export function listWrites(job: WriteJob): readonly FileWrite[] {
  const {
    step: { node, task },
    args,
    target,
    loopFailure: message,
  } = job;
  const dest = segmentsOf(args.get('dest'));
  const src = segmentsOf(args.get('src'));
  if (dest === undefined || isOn(args.get('remote_src')) === 'yes') return [];
  const isKept = args.has('force') && isOn(args.get('force')) !== 'yes';
  const conditions = [
    ...job.conditions,
    ...(isKept ? [{ kind: 'kept', written: 'it does not exist yet', inputs: [] } as const] : []),
  ];
  const attributes = new Map(
    (['mode', 'owner', 'group'] as const).flatMap((key) => {
      const segments = segmentsOf(args.get(key));
      if (segments === undefined || knownText(segments) === '') return [];
      return [[key, key === 'mode' ? asMode(segments) : segments] as const];
    }),
  );
  const readWith = ({ source, read }: Origin): Content => {
    if (message !== undefined)
      return { kind: 'fails', message, inputs: conditions.map(({ inputs }) => inputs) };
    if (task.action === 'template') setTemplateNames(job.locals, source, src ?? [], dest);
    return read();
  };
  const wanted = listOrigins(job, nameOf(dest), src).filter(({ path, source }) =>
    job.isWanted(path, source),
  );
  return wanted.map((origin) => ({
    path: origin.path,
    dest,
    target: target === undefined || knownText(target) === '' ? undefined : nameOf(target),
    span: node,
    name: textOf(nodeAt(node, 'name')),
    source: origin.source,
    content: readWith(origin),
    attributes,
    conditions: origin.condition ? [...conditions, origin.condition] : conditions,
    notifies: job.notifies,
    isPrivate: job.isPrivate,
    isUnlogged: job.isUnlogged === true,
    used: job.sources.used,
    inputs: inputsOf([...dest, ...(target ?? [])].filter((part) => !('text' in part))),
  }));
}

function setTemplateNames(
  locals: Map<string, Raw>,
  source: string | undefined,
  src: readonly Segment[],
  dest: readonly Segment[],
): void {
  const names = {
    template_path: knownText(src),
    template_fullpath: source,
    template_destpath: knownText(dest),
  };
  for (const key of [
    ...Object.keys(names),
    'template_host',
    'template_uid',
    'template_run_date',
    'template_mtime',
  ])
    locals.set(
      key,
      names[key as keyof typeof names] ?? unknownFor('run-time', 'only a run knows it'),
    );
}

/** YAML has read `0644` as a number. */
export function asMode(segments: readonly Segment[]): readonly Segment[] {
  const [only, second] = segments;
  const isNumber = only?.kind === 'value' && typeof only.value === 'bigint' && second === undefined;
  const text = isNumber ? only.value.toString(8) : knownText(segments);
  return text !== undefined && /^[0-7]+$/.test(text)
    ? [{ kind: 'text', text: text.replace(/^0+/, '').padStart(4, '0') }]
    : segments;
}

/** One file that an iteration may write. */
interface Origin {
  readonly path: string;
  readonly source?: string | undefined;
  readonly condition?: OpenCondition | undefined;
  readonly read: () => Content;
}

/** Destinations that are folders on any host, even without a `/` at their end. */
const usualFolder = /(?:\/|\.d|\/s?bin|\/system|^\/(?:etc|tmp|root|opt))$/;

function listOrigins(
  job: WriteJob,
  dest: string,
  src: readonly Segment[] | undefined,
): readonly Origin[] {
  const { step, sources, access } = job;

  const path = posix.normalize(dest);
  if (src === undefined || knownText(src) === '')
    return [
      {
        path,
        read: () => readContent(job),
      },
    ];
  const isTemplate = step.task.action === 'template';
  const name = nameOf(src, (written) => `{{ ${written.replaceAll(/\W/g, '_')} }}`);
  const isKnown = name === knownText(src);
  const inFolder = (source: string): string =>
    usualFolder.test(path) ? posix.join(path, basename(source)) : path;
  const located = locateSource(job, src, name);
  const paths = located.filter(sources.mayRead);
  if (paths.length === 0) {
    const isMissing =
      isKnown &&
      located.length === 0 &&
      !/^[~$]/.test(name) &&
      !leavesCheckout(placeOf(step), subfolderOf(step), name);
    const reason = isKnown ? notReadable : 'only a run knows its source';
    const read = (): Content =>
      isMissing
        ? describeAbsent(step, name)
        : notRendered(reason, inputsOf(src), isTemplate ? anything : anyPlainFile);
    return [{ path: inFolder(nameOf(src)), read }];
  }
  return paths.flatMap((source): readonly Origin[] => {
    const written = `its source is ${relativePath(access.root, source)}`;
    const condition = isKnown
      ? undefined
      : ({ kind: 'choice', written, inputs: inputsOf(src) } as const);
    if (access.files.system.kindOf(source) === 'file')
      return [
        {
          path: inFolder(source),
          source,
          condition,
          read: () => (isTemplate ? renderSource(job, source) : copyFile(job, source)),
        },
      ];
    const folder = name.endsWith('/') ? path : posix.join(path, basename(source));
    return sources.listBelow(source).map((file) => ({
      path: posix.join(folder, relative(source, file)),
      source: file,
      condition,
      read: () => copyFile(job, file),
    }));
  });
}

/** A source that Git ignores is unknown, and not missing. */
function describeAbsent(step: TaskStep, path: string): Content {
  const place = placeOf(step);
  const name = isAbsolute(path) ? relativePath(place.project.root, path) : path;
  const meant = findMeantSource(step, name);
  if (!mayBeIgnored(place.project, listBases(place, subfolderOf(step), path), path))
    return { kind: 'missing', message: `\`${name}\` does not exist`, meant, inputs: [] };
  const unread = step.task.action === 'template' ? anything : anyPlainFile;
  return { ...notRendered(`Git ignores \`${name}\``, [], unread), ignoredName: name };
}

/** The file that `src` names, or its candidates. `name` is its text, with a template for each hole. */
function locateSource(
  { step, host }: WriteJob,
  src: readonly Segment[],
  name: string,
): readonly string[] {
  const isKnown = name === knownText(src);
  const possible = isKnown ? undefined : listPossibleSources(step, host);
  if (possible !== undefined)
    return possible.filter((path) => mayNamePath(name, path, (folder) => folder));
  return isKnown || isWorthSearching(src, name)
    ? locate(placeOf(step), subfolderOf(step), name).paths
    : [];
}

function subfolderOf({ task }: TaskStep): string {
  return task.action === 'template' ? 'templates' : 'files';
}

/** Only for a name that is written out. A computed one, such as that of a host, has neighbours on purpose. */
function findMeantSource(step: TaskStep, name: string): string | undefined {
  if (textOf(nodeAt(step.task.args, 'src')) !== name) return undefined;
  const place = placeOf(step);
  return findNearPath(place.project.files, listBases(place, subfolderOf(step), name), name)?.name;
}

/** The files that fit a name are its candidates only if it has fixed text, or if a fact is all that it lacks. */
function isWorthSearching(src: readonly Segment[], name: string): boolean {
  const lacksOnlyFacts = src.every(
    (part) => 'text' in part || (part.kind === 'hole' && readsOnlyFacts(part.written)),
  );
  return lacksOnlyFacts || hasFixedText(toPattern(basename(name).replace(/\.j2$/, '')));
}

function readContent(job: WriteJob): Content {
  const written = nodeAt(job.step.task.args, 'content');
  if (written !== undefined && written.kind !== 'null')
    return renderArgument(job, job.scope, 'content', written);
  const segments = segmentsOf(job.args.get('content'));
  return segments ? { kind: 'text', segments } : notRendered('it has no source', []);
}

function renderSource(job: WriteJob, source: string): Content {
  const { args, scope } = job;
  const odd = ['newline_sequence', 'output_encoding'].find((key) => args.has(key));
  const content = job.sources.read(source);
  if (odd !== undefined && content.unknown === undefined)
    return notRendered(`\`${odd}\` is not supported`, traceWords(job, scope, content.text));
  const options = new Map<string, string | boolean | undefined>();
  for (const [key, value] of args) {
    const text = textOfArgument(value);
    if (isTemplateOption(key))
      options.set(key, text && key.endsWith('_blocks') ? isOn(value) === 'yes' : text);
  }
  return renderTemplateAt(job, scope, source, options);
}
