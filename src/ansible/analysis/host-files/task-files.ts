/** The files that one `template` or `copy` task writes for a host. */
import { basename, isAbsolute, posix, relative } from 'node:path';
import { relativePath } from '../../../base/source/relative-path.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import { findEntry, type Node } from '../../../formats/yaml/node.js';
import type { Raw } from '../../../inventory/expr/expressions.js';
import { inputsOf, isTemplateOption } from '../../../inventory/expr/template-files.js';
import { flagOf, itemsOf, stringsIn, textOf } from '../../playbooks/fields.js';
import { locate } from '../../playbooks/locate-files.js';
import { hasFixedText, toPattern } from '../../playbooks/name-pattern.js';
import { textAt } from '../../playbooks/nodes.js';
import { unknownValue } from '../../playbooks/value.js';
import { findDoubts, findKeyword, hasFlag } from '../../plays/conditions.js';
import { placeOf } from '../../plays/find-files.js';
import { listLoopNames } from '../../plays/loops.js';
import { describeDoubts } from '../../plays/open-conditions.js';
import type { Doubts, Step, TaskStep } from '../../plays/trace.js';
import { unknownFor } from '../../templates/convert-value.js';
import type { TemplateScope } from '../../templates/scopes.js';
import {
  copyFile,
  traceWords,
  nameOf,
  describeFailure,
  renderArgument,
  renderName,
  renderTemplateAt,
  type Renderer,
} from './contents.js';
import type { Engine } from './engine.js';
import {
  knownText,
  notRendered,
  type Content,
  type FileWrite,
  type OpenCondition,
  type Segment,
} from './model.js';
import { readItems } from './read-items.js';
import { createScopes } from './scopes.js';
import { notReadable, openSources, searchAt, finderAt, type Access } from '../../plays/sources.js';

/** Says from a destination and a source whether a file is needed. */
export type FileFilter = (path: string, source: string | undefined) => boolean;

export function writesFiles(step: Step): step is TaskStep {
  const { action, args } = step.task ?? {};
  const isRemote = flagOf(nodeAt(args, 'remote_src')) === true;
  return (
    (action === 'template' || action === 'copy') && !isRemote && nodeAt(args, 'dest') !== undefined
  );
}

export function openRenderer(access: Access, engine: Engine, step: Step): Renderer {
  const sources = openSources(access, searchAt(step), engine.note);
  const scopes = createScopes(engine, (other) =>
    other === step ? () => sources : finderAt(other, access),
  );
  return { access, engine, scopes, sources };
}

/** Whether the task can run for the host, whatever the items of its loop are. */
export function findTaskDoubts(step: TaskStep, host: string): Doubts {
  const names = listLoopNames(step.task);
  return findDoubts(step, host, (name) =>
    names.includes(name) ? unknownValue('input', step.node) : undefined,
  );
}

interface Job extends Renderer {
  readonly step: TaskStep;
  readonly host: string;
  readonly doubts: NonNullable<Doubts>;
  readonly isWanted: FileFilter;
}

export function listTaskWrites(
  renderer: Renderer,
  step: TaskStep,
  host: string,
  isWanted: FileFilter,
): readonly FileWrite[] {
  const { engine } = renderer;
  const doubts = findTaskDoubts(step, host);
  const [first] = step.run.listFirstHosts();
  const isOnce = hasFlag(step, 'run_once');
  if (doubts === undefined) return [];
  const isFirstKnown = first !== undefined && step.scope.conditions.length === 1;
  if (isOnce && isFirstKnown && !step.run.interpreter.sharing.ask((one) => one === first, host))
    return [];
  const job = { ...renderer, step, host, doubts, isWanted };
  const more = [
    ...(isOnce && !isFirstKnown ? ['it is the first host'] : []),
    ...(flagOf(nodeAt(step.task.args, 'force')) === false ? ['it does not exist yet'] : []),
  ].map((written) => ({ written, inputs: [] }));
  const {
    passes = [],
    inputs = [],
    failure,
  } = engine.evaluate(() => readItems(renderer, step, host)) ?? {};
  return passes.flatMap(({ locals, doubt }) => {
    const [path] = locals.values();
    const written =
      typeof path === 'string' ? `it finds ${basename(path)} first` : 'its loop has items';
    const round = {
      locals,
      condition: doubt && { written, inputs },
      failure: failure && describeFailure(renderer, failure),
    };
    return engine.evaluate(() => writeRound(job, round, more)) ?? [];
  });
}

interface Round {
  readonly locals: ReadonlyMap<string, Raw>;
  readonly condition: OpenCondition | undefined;
  readonly failure: string | undefined;
}

/** The doubts that remain for one item. Undefined if a condition does not hold for it. */
function listConditions(job: Job, scope: TemplateScope): readonly OpenCondition[] | undefined {
  const { scopes, step, host } = job;
  const open = new Map<string, OpenCondition>();
  for (const { written, when, include } of describeDoubts(job, job.doubts)) {
    const ofTask = include ? scopes.traceTask({ step: include, host }) : [];
    const inputs = when
      ? scopes.decide(
          when.step === step ? scope : scopes.open({ step: when.step, host }),
          when.node,
        )
      : ofTask;
    if (inputs === false) return undefined;
    if (inputs !== true) open.set(written, { written, inputs });
  }
  return [...open.values()];
}

function writeRound(job: Job, round: Round, more: readonly OpenCondition[]): readonly FileWrite[] {
  const { step, host, scopes, sources } = job;
  const { node, task } = step;
  const locals = new Map(round.locals);
  const scope = scopes.open({ step, host }, locals);
  const own = listConditions(job, scope);
  if (own === undefined) return [];
  const render = (key: string, value = findArgument(step, key)): readonly Segment[] | undefined =>
    value && renderName(job, scope, key, value);
  const dest = render('dest') ?? [];
  const conditions = [...own, ...(round.condition ? [round.condition] : []), ...more];
  const isLocal = nodeAt(node, 'local_action') !== undefined;
  const target = render(
    'delegate_to',
    isLocal ? textAt(node, 'localhost') : findKeyword(step, 'delegate_to'),
  );
  const src = render('src');
  const wanted = listOrigins(job, scope, nameOf(dest), src).filter(({ path, source }) =>
    job.isWanted(path, source),
  );
  const attributes = new Map(
    (wanted.length === 0 ? [] : (['mode', 'owner', 'group'] as const)).flatMap((key) => {
      const segments = render(key);
      if (segments === undefined || knownText(segments) === '') return [];
      return [[key, key === 'mode' ? asMode(segments) : segments] as const];
    }),
  );
  const readWith = (source: string | undefined, read: Origin['read']): Content => {
    if (task.action === 'template') setTemplateNames(locals, source, src ?? [], dest);
    return read();
  };
  return wanted.map(({ path, source, condition, read }) => ({
    path,
    dest,
    target: target === undefined || knownText(target) === '' ? undefined : nameOf(target),
    span: node,
    name: textOf(nodeAt(node, 'name')),
    source,
    content:
      round.failure === undefined
        ? readWith(source, read)
        : { kind: 'fails', message: round.failure, inputs: round.condition?.inputs ?? [] },
    attributes,
    conditions: condition ? [...conditions, condition] : conditions,
    notifies: stringsIn(itemsOf(findKeyword(step, 'notify'))),
    isPrivate: isPrivate(step),
    used: sources.used,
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

function isPrivate(step: Step): boolean {
  const [quiet, diff] = [findKeyword(step, 'no_log'), findKeyword(step, 'diff')];
  return (
    (quiet !== undefined && flagOf(quiet) !== false) ||
    (diff !== undefined && flagOf(diff) !== true)
  );
}

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r' };

/** Ansible decodes the escapes in `key=value`. */
function findArgument({ task }: TaskStep, key: string): Node | undefined {
  const entry = findEntry(task.args, key);
  const node = entry?.value;
  if (node?.kind !== 'string' || node.start !== entry?.start)
    return node?.kind === 'null' ? undefined : node;
  return {
    ...node,
    value: node.value.replaceAll(/\\([ntr"'\\])/g, (_all, mark: string) => escapes[mark] ?? mark),
  };
}

/** YAML has read `0644` as a number. */
function asMode(segments: readonly Segment[]): readonly Segment[] {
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
  job: Job,
  scope: TemplateScope,
  dest: string,
  src: readonly Segment[] | undefined,
): readonly Origin[] {
  const { step, sources, access } = job;
  const content = findArgument(step, 'content');
  const path = posix.normalize(dest);
  if (src === undefined || knownText(src) === '')
    return [
      {
        path,
        read: () =>
          content
            ? renderArgument(job, scope, 'content', content)
            : notRendered('it has no source', []),
      },
    ];
  const isTemplate = step.task.action === 'template';
  const name = nameOf(src, (written) => `{{ ${written.replaceAll(/\W/g, '_')} }}`);
  const isKnown = name === knownText(src);
  const inFolder = (source: string): string =>
    usualFolder.test(path) ? posix.join(path, basename(source)) : path;
  const isWorthSearching = isKnown || hasFixedText(toPattern(basename(name).replace(/\.j2$/, '')));
  const located = isWorthSearching
    ? locate(placeOf(step), isTemplate ? 'templates' : 'files', name).paths
    : [];
  const paths = located.filter(sources.mayRead);
  if (paths.length === 0) {
    const isMissing =
      isKnown && located.length === 0 && !isAbsolute(name) && !/^~|\.\.\//.test(name);
    const reason = isKnown ? notReadable : 'only a run knows its source';
    const read = (): Content =>
      isMissing
        ? { kind: 'missing', message: `\`${name}\` does not exist`, inputs: [] }
        : notRendered(reason, inputsOf(src));
    return [{ path: inFolder(nameOf(src)), read }];
  }
  return paths.flatMap((source): readonly Origin[] => {
    const written = `its source is ${relativePath(access.root, source)}`;
    const condition = isKnown ? undefined : { written, inputs: inputsOf(src) };
    if (access.files.system.kindOf(source) === 'file')
      return [
        {
          path: inFolder(source),
          source,
          condition,
          read: () => (isTemplate ? renderSource(job, scope, source) : copyFile(job, source)),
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

function renderSource(job: Job, scope: TemplateScope, source: string): Content {
  const { entries } = job.step.task.args;
  const odd = entries.find(({ key }) => /^(?:newline_sequence|output_encoding)$/.test(key));
  const content = job.sources.read(source);
  if (odd !== undefined && content.unknown === undefined)
    return notRendered(`\`${odd.key}\` is not supported`, traceWords(job, scope, content.text));
  const options = new Map<string, string | boolean | undefined>();
  for (const { key, value } of entries.filter((entry) => isTemplateOption(entry.key))) {
    const text = knownText(renderName(job, scope, key, value));
    // `omit` gives an empty text.
    if (text !== '')
      options.set(key, text && key.endsWith('_blocks') ? flagOf(textAt(value, text)) : text);
  }
  return renderTemplateAt(job, scope, source, options);
}
