/**
 * Finds the keys that `ansible_facts` never has, such as `ansible_facts['ansible_lsb']` and `ansible_facts.user`.
 * A key that the project may add itself is spared. The places of one key in a file are one finding.
 */
import { listAssigned } from '../../analysis/playbooks/tasks.js';
import {
  explainWrongKey,
  keyOfFact,
  writeFactPath,
  type WrongKey,
} from '../../analysis/templates/fact-keys.js';
import { once, oncePerKey } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { textAt } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { listWrittenTasks } from '../plays/written-tasks.js';
import { listAnsibleReads } from './ansible-reads.js';
import { foldRepeats } from '../plays/shape-findings.js';
import { listDefinitions } from '../../analysis/names/setters.js';

export function findWrongFactKeys(
  files: LintedFiles,
  { hosts }: Partial<ProjectInputs>,
): readonly Foldable[] {
  const mayBeAdded = createAddedKeyTest(files);
  return listAnsibleReads(files, hosts).flatMap(({ key, span, isInHostvars, isReached }) => {
    if (key === undefined) return [];
    const wrong = explainWrongKey(key);
    if (wrong === undefined || mayBeAdded(key) || !isReached()) return [];
    const message = `\`ansible_facts\` never has the key \`${key}\`: ${reasons[wrong.cause]}`;
    const right = 'path' in wrong ? writeFactPath(wrong.path) : wrong.variable;
    const help = `write \`${isInHostvars ? 'hostvars[…].' : ''}${right}\``;
    const finding = diagnostic('lint/wrong-fact-key', span, message, { help });
    return foldRepeats(finding, { key: `${span.source.path} ${key}`, name: key });
  });
}

const reasons: Readonly<Record<WrongKey['cause'], string>> = {
  prefix: 'its keys lack the prefix `ansible_`',
  local: 'local facts keep their prefix',
  dotted: 'a dot in a key does not lead into a map',
  connection: 'a connection variable is no fact',
  magic: 'a variable that Ansible sets itself is no fact',
};

/**
 * Returns a test for whether the project may add a key to `ansible_facts`: with a cacheable `set_fact`, by setting the
 * variable `ansible_facts` itself, or in one of its own modules.
 */
function createAddedKeyTest(files: LintedFiles): (key: string) => boolean {
  const { use } = files;
  const cached = once(
    () =>
      new Set(
        listWrittenTasks(use.project, (text) => text.includes('cacheable'))
          .flat()
          .filter(({ action, args }) => {
            const cacheable = action === 'set_fact' ? nodeAt(args, 'cacheable') : undefined;
            return cacheable !== undefined && (cacheable.kind !== 'bool' || cacheable.value);
          })
          .flatMap(listAssigned)
          .map(({ key }) => keyOfFact(key)),
      ),
  );
  const replacements = once(() => listDefinitions(files, 'ansible_facts'));
  const moduleWords = once(() => {
    const modules = use.text.findLines(/ansible_facts/, modulePath).map(({ source }) => source);
    return new Set([...new Set(modules)].flatMap(({ text }) => text.match(/\w+/g) ?? []));
  });
  return oncePerKey(
    (key) =>
      cached().has(key) ||
      replacements().some(({ kind, span }) => kind === 'register' || textAt(span).includes(key)) ||
      // Ansible removes the prefix from the facts of modules too.
      (keyOfFact(key) === key && moduleWords().has(key)),
  );
}

const modulePath = /\/(?:library|plugins\/(?:modules|action)|action_plugins)\//;
