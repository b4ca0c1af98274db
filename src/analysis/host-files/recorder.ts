/**
 * The part of the engine (`engine.ts`) that records the *inputs* of an expression, which are the values, files and
 * unset names that it reads. They are kept in the *frame* of the expression, the innermost on the evaluator's stack.
 *
 * For `{{ port }}{{ tls }}`, where nothing visible sets `tls`:
 * - `noteRead` records the value of `port`;
 * - `noteUnset` records that `tls` is missing, and remembers how to list the unread files that may set it;
 * - before `tls` becomes an error, `excuseByUnread` lists those files. If there is one, `tls` is only unknown.
 */
import { isRedacted } from '../../base/secrecy/secrecy.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Unknown } from '../../formats/jinja/expressions.js';
import { listInputs, type FileHost } from '../../formats/jinja/template-files.js';
import { describeRead } from '../playbooks/describe-read.js';
import { createPasswordTest, unknownFor, type Path } from '../templates/convert-value.js';
import type { Evaluator } from '../templates/evaluator.js';
import { finderOf } from '../templates/finder.js';
import { type Frame, innermost } from '../templates/frames.js';
import { holdsUnlogged } from '../templates/origin.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Input, Inputs } from './model.js';
import type { Effort } from './effort.js';

/** The variable, argument or loop that has a template as its value, or as a part of that. */
interface TemplateOwner {
  readonly name: string;
  /** True if any value with this text is a secret, or lies under the name of one. */
  readonly isSecret: boolean;
}

export interface Recorder extends Pick<FileHost, 'inputs' | 'findLastTemplate'> {
  readonly note: (input: Input | Inputs) => void;
  /** Notes a value or template of a variable. Only a template comes with a scope. */
  readonly noteRead: (node: Node, path: Path, scope?: TemplateScope) => void;
  /** Notes a name that is not set. `listUnread` gives the files that may set it, if there are any. */
  readonly noteUnset: (input: Input, listUnread: () => Inputs) => void;
  /** The unknown value for a name that was just missed. Undefined unless a file that was not read may set it. */
  readonly excuseByUnread: (name: string) => Unknown | undefined;
  /** The variable whose value is this template, if one was read. */
  readonly findOwner: (template: string) => TemplateOwner | undefined;
}

/**
 * `parts` gives the stack, parser and name lookup of the evaluator. It is a function because the evaluator is built
 * from this recorder, and does not exist yet. `effort` counts the reads.
 */
export function createRecorder(parts: () => Evaluator['parts'], effort: Effort): Recorder {
  const currentFrame = (): Frame => innermost(parts().stack);
  const inputs: Recorder['inputs'] = () => (currentFrame().inputs ??= []);
  // For the input of each unset name, the function that lists the unread files which may set it.
  const unreadOfUnset = new WeakMap<Input, () => Inputs>();
  // The text and scope of the template that each expression has read last. Undefined if it must stay hidden.
  const lastTemplates = new WeakMap<Frame, readonly [string, TemplateScope] | undefined>();
  // For the text of each template that was read, the variable that has it.
  const owners = new Map<string, TemplateOwner>();
  const isPasswordName = createPasswordTest();
  return {
    inputs,
    note: (input) => inputs().push(input),
    findOwner: (text) => owners.get(text),
    noteRead(node, path, scope) {
      effort.reads++;
      inputs().push(describeRead(node, path, scope !== undefined));
      if (scope === undefined || node.kind !== 'string') return;
      // The value is a template, and is remembered for `findLastTemplate` and `findOwner`.
      // It must stay hidden if it is a secret, has the name of a password, or was set by a task with `no_log`.
      const isHidden = isRedacted(node) || isPasswordName(path) || holdsUnlogged(node);
      lastTemplates.set(currentFrame(), isHidden ? undefined : [node.value, scope]);
      // Owners are filed under the parsed text, whose line ends may differ. A text with an `obstacle` cannot be
      // parsed, and a secret owner is never replaced.
      const parsed = parts().parse(node.value);
      if (parsed.obstacle || owners.get(parsed.template.text)?.isSecret === true) return;
      owners.set(parsed.template.text, {
        // A path starts with the variable, or with `hostvars`, the host and the variable.
        name: String(path[0] === 'hostvars' ? path[2] : path[0]),
        isSecret: isHidden || path.some((key) => isPasswordName([key])),
      });
    },
    // After `{{ url }}`, this gives the template in the value of `url`. The caller renders it piece by piece, so that
    // the known parts of `"http://{{ ansible_fqdn }}:{{ port }}"` stay known.
    findLastTemplate() {
      const [text = '', scope] = lastTemplates.get(currentFrame()) ?? [];
      const { parse, lookUp, stack } = parts();
      const parsed = parse(text);
      if (scope === undefined || parsed.obstacle) return undefined;
      return {
        ...parsed.template,
        lookUp: (name) => lookUp(scope, name),
        finder: finderOf(stack, scope),
      };
    },
    noteUnset(input, listUnread) {
      unreadOfUnset.set(input, listUnread);
      inputs().push(input);
    },
    excuseByUnread(name) {
      const isMissed = (input: Input | Inputs): input is Input =>
        'kind' in input && input.kind === 'unset' && input.name === name;
      // The direct inputs of the expression usually have the name, and are searched first. `listInputs` also gives the
      // nested inputs of the variables that it has read, which are far more.
      const missed = inputs().findLast(isMissed) ?? listInputs(inputs()).findLast(isMissed);
      const unread = missed && unreadOfUnset.get(missed)?.();
      if (!unread?.length) return undefined;
      // If one of those files is encrypted, the value counts as a secret.
      const isSecret = listInputs(unread).some(({ text }) => isVaultText(text));
      inputs().push(unread, isSecret ? [{ kind: 'secret', name, text: '' }] : []);
      return unknownFor(
        isSecret ? 'encrypted' : 'undefined',
        'a file that was not read may set it',
      );
    },
  };
}
