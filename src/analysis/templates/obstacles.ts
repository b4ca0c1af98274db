/**
 * An *obstacle* is the reason why the result of a template is not known, such as "`port` is not defined". This file
 * words the obstacles for the errors of the Jinja engine and for cycles, and removes from them what may be a secret.
 */
import { nameChain } from '../../base/text/name-chain.js';
import { pathText } from '../../base/text/path-text.js';
import type { Node } from '../../formats/yaml/node.js';
import type { EvalResult, Unknown } from '../../formats/jinja/expressions.js';
import { toPublicCause } from './causes.js';
import { listTemplates, type Path } from './convert-value.js';
import type { Frame } from './frames.js';
import type { TemplateScope } from './scopes.js';
import type { Obstacle } from './template-inventory.js';

export const encrypted: Obstacle = {
  kind: 'encrypted',
  message: 'it needs a value that is encrypted with ansible-vault',
};

export const encryptedWithSops: Obstacle = {
  kind: 'encrypted',
  message: 'it needs a value that is encrypted with SOPS',
};

export const tooDeep: Obstacle = { kind: 'limit', message: 'the templates are nested too deeply' };

export const tooMuchWork: Obstacle = {
  kind: 'limit',
  message: 'it exceeds the limits on the work and size of templates',
};

/** For each kind whose message may quote a value, the message that takes its place. */
const withoutValues: Partial<Record<Obstacle['kind'], string>> = {
  error: 'the template fails',
  undefined: 'a variable or key is not defined',
  unsupported: 'it is only evaluated by Ansible',
  'run-time': 'it needs a value that is only set while a play runs',
};

/**
 * The obstacle to show for a template that has read a password. Even the name of a variable or a filter may be computed
 * from the password, so a message stays only if it quotes one name that is written in a template.
 */
export function hideValues(obstacle: Obstacle, isWritten: (text: string) => boolean): Obstacle {
  const { kind, subject } = obstacle;
  if (subject !== undefined && isWritten(subject)) return obstacle;
  const replacement = withoutValues[toPublicCause(kind)];
  return replacement === undefined ? obstacle : { kind, message: replacement };
}

/**
 * Softens the message for an undefined variable if a file of the host was not read, since that may set
 * `vault_password`, for example.
 */
export function allowForUnread(obstacle: Obstacle, hasUnreadFiles: boolean): Obstacle {
  return obstacle.kind === 'undefined' && hasUnreadFiles
    ? {
        ...obstacle,
        mayBeUnread: true,
        message: `${obstacle.message}, unless a file that was not read sets it`,
      }
    : obstacle;
}

export function describeFailure(result: EvalResult): Obstacle {
  if (result.kind === 'unknown') return obstacleOf(result.unknown);
  // The engine has given a value, but the caller could make no node of it, as for an infinite number.
  if (!('error' in result))
    return { kind: 'unsupported', message: 'the result is not a finite number' };
  const { kind, message, subject, isTooDeep } = result.error;
  if (kind === 'undefined' && subject !== undefined)
    return { kind, message: `\`${subject}\` is not defined`, subject };
  if (kind === 'limit') return isTooDeep === true ? tooDeep : tooMuchWork;
  return kind === 'unsupported' || kind === 'undefined'
    ? { kind, message }
    : { kind: 'error', message: `the template fails: ${message}` };
}

/**
 * The obstacle that we have given an unknown value, or else one in the engine's words. The engine only hands `from`
 * back, and `convert-value.ts` puts an obstacle there, so the cast is safe.
 */
export function obstacleOf({ from, reason, subject, isUndecided }: Unknown): Obstacle {
  return (
    (from as Obstacle | undefined) ?? {
      kind: isUndecided ? 'run-time' : 'unsupported',
      message: withoutAdvice(reason),
      subject,
    }
  );
}

/** Removes the engine's advice, which is meant for `compose` in a typed inventory and would mislead here. */
function withoutAdvice(reason: string): string {
  return reason.replace(/ is not (?:available|supported)\b.*/s, ' is only evaluated by Ansible');
}

type ChainLink = Pick<Frame, 'path' | 'host'>;

/** `chain` begins with the template that the last one reads again. */
export function describeCycle(chain: readonly ChainLink[]): Obstacle {
  const names = [...chain, ...chain.slice(0, 1)].map(({ path, host }) =>
    pathText(host === undefined ? path : ['hostvars', host, ...path]),
  );
  return { kind: 'cycle', message: `the templates form a cycle: ${nameChain(names)}` };
}

const maxChain = 100;

/**
 * Finds the cycle behind a value that contains itself, such as `a: {b: "{{ a }}"}`. Each of its
 * templates has a result, so the cycle only shows when the whole is too deep.
 */
export function findEndlessValue(
  scope: TemplateScope,
  start: Node,
  startPath: Path,
): Obstacle | undefined {
  // A depth-first search from each template to the variables that it has read. `chain` is the way to the current one.
  const chain: (ChainLink & { readonly node: Node })[] = [];
  const seen = new Set<Node>();
  const visit = (value: Node | undefined, from: Path): Obstacle | undefined => {
    for (const { node, path } of value === undefined ? [] : listTemplates(value, from)) {
      const index = chain.findIndex((link) => link.node === node);
      if (index >= 0) return describeCycle(chain.slice(index));
      if (seen.has(node) || chain.length > maxChain) continue;
      seen.add(node);
      // A frame is the record of the template's evaluation, and its `lookups` are the variables that it has read.
      const frame = scope.frames.get(node);
      if (frame === undefined || frame.isSecret) continue;
      chain.push({ node, path, host: undefined });
      for (const { name } of frame.lookups) {
        const cycle = visit(scope.variables.get(name), [name]);
        if (cycle !== undefined) return cycle;
      }
      chain.pop();
    }
    return undefined;
  };
  return visit(start, startPath);
}
