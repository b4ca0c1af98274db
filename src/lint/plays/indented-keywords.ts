/**
 * Finds the keywords of a task that are indented as arguments of a collection's module:
 *
 *     - community.general.ufw:
 *         rule: allow
 *         when: opens_port
 *
 * The arguments of such modules are not known, so only keywords that hardly any module has count. `unknown-words.ts`
 * checks the builtin modules.
 */
import { itemsOf, textOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { findModule } from '../../analysis/playbooks/written-call.js';
import { mayBeAdded } from '../../analysis/vocabulary/added-names.js';
import { isRedirected } from '../../analysis/vocabulary/core-words.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import type { Entry } from '../../formats/yaml/node.js';
import type { RuleFinding } from '../finding.js';
import type { LintedCode } from '../inputs.js';
import { listCheckedTasks } from './checked-tasks.js';
import { listAllHandlers } from './ask-project.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

/**
 * The keywords that count. `name`, `tags`, `timeout`, `retries`, `until` and `environment` are left out, since they are
 * common arguments too.
 */
const onlyOfTasks =
  /^(?:(?:changed_|failed_)?when|register|loop|loop_control|with_(?:items|dict|fileglob|nested|subelements)|become|become_user|delegate_to|run_once|ignore_errors)$/;

export function findIndentedKeywords({ project }: LintedCode): readonly RuleFinding[] {
  const modules = listCheckedTasks(project).flatMap(({ tasks }) =>
    tasks.flatMap(({ node }) => findModule(node) ?? []),
  );
  return [...new Set(modules)].flatMap(({ key: module, value }) => {
    const keywords = entriesOf(value).filter((entry) => isKeyword(project, entry));
    return keywords.length > 0 && isOfCollection(project, module)
      ? keywords.map((keyword) => report(module, keyword))
      : [];
  });
}

/** Some modules have an argument `notify`, so it counts only if it names a handler. */
function isKeyword(project: Project, { key, value }: Entry): boolean {
  if (key !== 'notify') return onlyOfTasks.test(key);
  return itemsOf(value).some((item) => listAllHandlers(project).has(textOf(item) ?? ''));
}

/**
 * Whether a module belongs to a collection. Ansible hands short names such as `ufw` on to one, unless the project has a
 * module of that name.
 */
function isOfCollection(project: Project, module: string): boolean {
  const name = shortPluginName(module);
  if (name.includes('.')) return true;
  return isRedirected('module', name) && !mayBeAdded(project, 'module', name);
}

function report(module: string, keyword: Entry): RuleFinding {
  const message = `\`${keyword.key}\` is a keyword of a task, but is indented as an argument of \`${module}\``;
  return {
    diagnostic: diagnostic('lint/unknown-argument', keyword, message, {
      help: `indent it like \`${module}\``,
      forGate: { cause: 'A keyword of a task is indented as an argument of its module.' },
    }),
  };
}
