/**
 * Finds out whether a template fails, in the cases where Ansible evaluates it although the result does not need it:
 *
 *     db:
 *       host: db1
 *       url: "{{ undefined_name }}"    # before ansible-core 2.19, `{{ db.host }}` fails because of this
 *
 * A second evaluator tries these templates, so that their secrets, reads and work stay out of the result.
 */
import { once, oncePerObject, oncePerKey } from '../../base/data/memo.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { containsTemplate, listTemplates, type Path, isListOrMap } from './convert-value.js';
import type { TemplateScope, Scopes, Trial } from './scopes.js';
import type { Evaluation, Lookup, Obstacle, TemplateInventory } from './template-inventory.js';

interface SecondEvaluator extends Pick<Scopes, 'openScope' | 'scopeInHostvars'> {
  readonly evaluate: (scope: TemplateScope, node: Node, path: Path) => Evaluation;
  readonly listLookups: (scope: TemplateScope, node: StringNode) => readonly Lookup[];
}

const failures: ReadonlySet<Obstacle['kind']> = new Set(['undefined', 'error', 'cycle']);

/** To find out whether a variable reads itself, at most this many templates of other variables are followed. */
const maxFollowed = 100;

export function createTrial(
  inventory: TemplateInventory,
  createEvaluator: (inventory: TemplateInventory) => SecondEvaluator,
): Trial {
  // The second evaluator gets only the values of variables (`get`). It leaves out the notes on whether a play may
  // override them, because a command may search the plays for only so many of those.
  const evaluator = once(() =>
    createEvaluator({
      ...inventory,
      variablesOf: (host) => ({ get: inventory.variablesOf(host).get }),
    }),
  );
  // Gives the second evaluator the same variables as a scope of the first: those of a task, or of a host in `hostvars`.
  const secondScopeOf = oncePerObject(
    ({ host, isTask, variables: { get, getMagic, replacesMagic, members } }: TemplateScope) =>
      isTask
        ? evaluator().openScope(host, { get, getMagic, replacesMagic, members })
        : evaluator().scopeInHostvars(host),
  );
  const fails: Trial['fails'] = (scope, node, path) => {
    const result = evaluator().evaluate(secondScopeOf(scope), node, path);
    return result.kind === 'unknown' && !result.isSecret && failures.has(result.obstacle.kind);
  };
  /** Whether a template of the variable fails, or reads the variable again through any others. */
  const failsOrReadsItself = (scope: TemplateScope, name: string): boolean => {
    // The variable, and those that it reads. Iterating over a set includes the names that are added meanwhile.
    const names = new Set([name]);
    let followed = 0;
    for (const current of names) {
      const value = scope.variables.get(current);
      for (const { node, path } of value === undefined ? [] : listTemplates(value, [current])) {
        if (current !== name && ++followed > maxFollowed) return false;
        // Only a failure of the variable's own templates counts. Those of other variables are evaluated too, since
        // `listLookups` knows what a template reads only after that.
        if (fails(scope, node, path) && current === name) return true;
        for (const read of evaluator().listLookups(secondScopeOf(scope), node)) {
          // Reads through `hostvars` and `groups` are not followed.
          if ((read.host ?? read.group) !== undefined) continue;
          if (read.name === name) return true;
          names.add(read.name);
        }
      }
    }
    return false;
  };
  const cachedAnswers = oncePerObject((scope: TemplateScope) =>
    oncePerKey((name) => failsOrReadsItself(scope, name)),
  );
  return {
    fails,
    failsAsWhole(scope, name) {
      const value = scope.variables.get(name);
      if (value === undefined || !isListOrMap(value)) return false;
      return containsTemplate(value) && cachedAnswers(scope)(name);
    },
  };
}
