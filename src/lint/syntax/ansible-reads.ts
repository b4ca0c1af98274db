/**
 * The places where the Jinja of a project reads facts and retired variables, directly or through `hostvars`:
 *
 *     ansible_hostname
 *     hostvars[host].ansible_facts.get('hostname')
 *     groups.web | map('extract', hostvars, ['ansible_facts', 'hostname'])
 *
 * A key of another value, such as a registered result, is no such place. Neither is a name that the template sets.
 */
import { stringOf } from '../../formats/jinja/expressions.js';
import { listBoundNames } from '../../analysis/jinja/read-statements.js';
import { looksLikeFact } from '../../analysis/templates/run-time-names.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import {
  walkExpressions,
  type JinjaNode,
  type JinjaStatement,
} from '../../formats/jinja/template-files.js';
import type { LintedFiles, LintedHosts } from '../inputs.js';
import { retired } from '../retired/retired-table.js';
import { listParsedJinja, spanOfPart } from './parsed-jinja.js';

interface Access {
  readonly variable: string;
  /** For `ansible_facts`, the key that is read. */
  readonly key?: string;
  readonly isInHostvars: boolean;
}

export interface AnsibleRead extends Access {
  readonly span: Span;
  /** Whether a play gets to it. This is costly. */
  readonly isReached: () => boolean;
}

interface WrittenAccess extends Access {
  readonly node: JinjaNode;
}

const mayReadAnsible = new RegExp(
  ['ansible_|getent_|facter_|ohai_|discovered_interpreter', ...retired.variables.keys()].join('|'),
);

const readsByFiles = new WeakMap<LintedFiles, readonly AnsibleRead[]>();

/** A place counts once, however many plays, aliases and links lead to it. */
export function listAnsibleReads(
  files: LintedFiles,
  hosts: LintedHosts | undefined,
): readonly AnsibleRead[] {
  return memo(readsByFiles, files, () => {
    const realPath = oncePerObject(({ path }: Source) =>
      files.use.project.files.system.realPath(path),
    );
    const reads: AnsibleRead[] = [];
    const testsByText = new Map<string, (() => boolean)[]>();
    for (const parsed of listParsedJinja(files, hosts)) {
      const { value, span, usage } = parsed.text;
      if (!mayReadAnsible.test(value)) continue;
      memo(testsByText, `${realPath(span.source)}:${span.start}:${value.length}`, () => {
        const tests: (() => boolean)[] = [];
        const isReached = (): boolean => tests.some((test) => test());
        for (const { node, ...access } of listAccesses(parsed.statements))
          reads.push({ ...access, span: spanOfPart(parsed, node), isReached });
        return tests;
      }).push(usage.isReached);
    }
    return reads;
  });
}

const listAccesses = oncePerObject(
  (statements: readonly JinjaStatement[]): readonly WrittenAccess[] => {
    const accesses: WrittenAccess[] = [];
    walkExpressions(statements, (node) => {
      const access = readVariable(node) ?? readFactKey(node) ?? readExtraction(node);
      if (access && (looksLikeFact(access.variable) || retired.variables.has(access.variable)))
        accesses.push({ ...access, node });
    });
    const locals = listBoundNames(statements);
    return accesses.filter(({ variable, isInHostvars }) => isInHostvars || !locals.has(variable));
  },
);

function readVariable(node: JinjaNode): Access | undefined {
  if (node.type === 'name') return { variable: node.name, isInHostvars: false };
  const step = readStep(node);
  return step?.key !== undefined && isHostvars(readStep(step.object)?.object)
    ? { variable: step.key, isInHostvars: true }
    : undefined;
}

function readFactKey(node: JinjaNode): Access | undefined {
  const step = readStep(node);
  if (step?.key === undefined) return undefined;
  const owner = readVariable(step.object);
  return owner?.variable === 'ansible_facts' ? { ...owner, key: step.key } : undefined;
}

/** For `extract(hostvars, KEYS)` and `map('extract', hostvars, KEYS)`. */
function readExtraction(node: JinjaNode): Access | undefined {
  if (node.type !== 'filter') return undefined;
  const { positional } = node.args;
  const isMapped = node.name === 'map';
  const filter = isMapped ? stringOf(positional[0]) : node.name;
  const [container, keys] = positional.slice(isMapped ? 1 : 0);
  if (filter?.replace('ansible.builtin.', '') !== 'extract' || !isHostvars(container))
    return undefined;
  const [variable, key] = (keys?.type === 'list' ? keys.items : [keys]).map(stringOf);
  if (variable === undefined) return undefined;
  return { variable, isInHostvars: true, ...(variable === 'ansible_facts' && key && { key }) };
}

/** One step into a map: `.key`, `['key']` or `.get('key')`. Its `key` is undefined if it is computed. */
function readStep(node: JinjaNode): { object: JinjaNode; key: string | undefined } | undefined {
  if (node.type === 'attribute') return { object: node.object, key: node.name };
  if (node.type === 'item') return { object: node.object, key: stringOf(node.key) };
  return node.type === 'call' && node.callee.type === 'attribute' && node.callee.name === 'get'
    ? { object: node.callee.object, key: stringOf(node.args.positional[0]) }
    : undefined;
}

function isHostvars(node: JinjaNode | undefined): boolean {
  return node?.type === 'name' && node.name === 'hostvars';
}
