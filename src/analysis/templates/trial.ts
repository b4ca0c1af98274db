/**
 * Finds out whether a template fails, in the cases where Ansible evaluates it although the result does not need it.
 * Before 2.19, for example, `{{ db.host }}` fails if the template of `db.url` does. A second evaluator tries these
 * templates, so that their secrets, reads and work stay out of the result.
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
  // Notes are left out, because a command may only search the plays for so many of them.
  const evaluator = once(() =>
    createEvaluator({
      ...inventory,
      variablesOf: (host) => ({ get: inventory.variablesOf(host).get }),
    }),
  );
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
  const failsAsWhole = (scope: TemplateScope, name: string): boolean => {
    // The variable, and those that it reads. Iterating over a set includes the names that are added meanwhile.
    const names = new Set([name]);
    let followed = 0;
    for (const next of names) {
      const value = scope.variables.get(next);
      for (const { node, path } of value === undefined ? [] : listTemplates(value, [next])) {
        if (next !== name && ++followed > maxFollowed) return false;
        // The template of another variable is tried too, since that records its lookups.
        if (fails(scope, node, path) && next === name) return true;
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
  const answers = oncePerObject((scope: TemplateScope) =>
    oncePerKey((name) => failsAsWhole(scope, name)),
  );
  return {
    fails,
    failsAsWhole(scope, name) {
      const value = scope.variables.get(name);
      if (value === undefined || !isListOrMap(value)) return false;
      return containsTemplate(value) && answers(scope)(name);
    },
  };
}
