/**
 * Finds the keys that `ansible_facts` never has, such as `ansible_facts['ansible_lsb']` and `ansible_facts.user`.
 * A key that the project may add itself is spared. The places of one key in a file are one finding.
 */
import { findDefinitions } from '../../analysis/search/definitions.js';
import { listAssigned } from '../../analysis/playbooks/tasks.js';
import {
  explainWrongKey,
  keyOfFact,
  writeFactPath,
  type WrongKey,
} from '../../analysis/templates/fact-keys.js';
import { memo, once } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { textAt } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { LintedFiles, ProjectInputs } from '../inputs.js';
import { listWrittenTasks } from '../plays/written-tasks.js';
import { listAnsibleReads } from './ansible-reads.js';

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
    return {
      diagnostic: diagnostic('lint/wrong-fact-key', span, message, { help }),
      fold: { key: `${span.source.path} ${key}`, name: key, describe: () => message },
    };
  });
}

const reasons: Readonly<Record<WrongKey['cause'], string>> = {
  prefix: 'its keys lack the prefix `ansible_`',
  local: 'local facts keep their prefix',
  dotted: 'a dot in a key does not lead into a map',
  connection: 'a connection variable is no fact',
  magic: 'a variable that Ansible sets itself is no fact',
};

/** Returns a test for whether a cacheable `set_fact`, a module of the project, or its own `ansible_facts` may have a key. */
function createAddedKeyTest({ use, sources }: LintedFiles): (key: string) => boolean {
  const cached = once(
    () =>
      new Set(
        listWrittenTasks(use.project, mayCacheFacts)
          .flat()
          .filter(({ action, args }) => {
            const cacheable = action === 'set_fact' ? nodeAt(args, 'cacheable') : undefined;
            return cacheable !== undefined && (cacheable.kind !== 'bool' || cacheable.value);
          })
          .flatMap(listAssigned)
          .map(({ key }) => keyOfFact(key)),
      ),
  );
  const replacements = once(
    () => findDefinitions(use.project, 'ansible_facts', sources).definitions,
  );
  const moduleWords = once(() => {
    const modules = use.text.findLines(/ansible_facts/, modulePath).map(({ source }) => source);
    return new Set([...new Set(modules)].flatMap(({ text }) => text.match(/\w+/g) ?? []));
  });
  const answers = new Map<string, boolean>();
  return (key) =>
    memo(
      answers,
      key,
      () =>
        cached().has(key) ||
        replacements().some(
          ({ kind, span }) => kind === 'register' || textAt(span).includes(key),
        ) ||
        // Ansible removes the prefix from the facts of modules too.
        (keyOfFact(key) === key && moduleWords().has(key)),
    );
}

const modulePath = /\/(?:library|plugins\/(?:modules|action)|action_plugins)\//;

function mayCacheFacts(text: string): boolean {
  return text.includes('cacheable');
}
