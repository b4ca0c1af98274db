/** A result that was computed from a hidden value is hidden too. It may hide too much. */
import { listTemplates, type Path } from '../../ansible/templates/convert-value.js';
import type { Evaluator } from '../../ansible/templates/evaluator.js';
import { listReads } from '../../ansible/templates/reads.js';
import type { TemplateScope } from '../../ansible/templates/scopes.js';
import type { Evaluation } from '../../ansible/templates/template-inventory.js';
import { memo } from '../../base/data/memo.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';
import type { Node } from '../../formats/yaml/node.js';

/** Hosts that give a template the same values share its evaluation. */
const answers = new WeakMap<Evaluation, boolean>();

export function hidingResults(evaluator: Evaluator): Evaluator {
  const open: (readonly [TemplateScope, Node])[] = [];
  const readsHidden = (scope: TemplateScope, node: Node, path: Path): boolean => {
    if (open.some((own) => own[0] === scope && own[1] === node)) return false;
    const evaluation = evaluator.evaluate(scope, node, path);
    if (evaluation.kind === 'unknown' && evaluation.obstacle.kind === 'limit') return false;
    return memo(answers, evaluation, () => {
      open.push([scope, node]);
      const isHidden = listReads(evaluator, scope, { node, path }).some(
        (read) =>
          read.kind === 'variable' &&
          (hasUntracked(read.node, hidePlainSecrets(read.node, read.path), read.path.at(-1)) ||
            listTemplates(read.node, read.path).some((own) =>
              readsHidden(read.scope, own.node, own.path),
            )),
      );
      open.pop();
      return isHidden;
    });
  };
  return {
    ...evaluator,
    evaluate(...question) {
      const evaluation = evaluator.evaluate(...question);
      const isSecret = evaluation.isSecret || evaluation.hasPassword || readsHidden(...question);
      return isSecret ? { ...evaluation, isSecret } : evaluation;
    },
  };
}

/** The evaluator notices only a password whose own key names it, and not one in `passwords` or in a URL. */
function hasUntracked(node: Node, shown: Node | undefined, key: string | number = ''): boolean {
  if (node === shown) return false;
  if (node.kind === 'list' && shown?.kind === 'list')
    return node.items.some((item, index) => hasUntracked(item, shown.items[index]));
  if (node.kind === 'map' && shown?.kind === 'map')
    return node.entries.some((own, index) =>
      hasUntracked(own.value, shown.entries[index]?.value, own.key),
    );
  return !isPlainSecret(String(key), node);
}
