/**
 * The edited `set_fact` tasks whose values only a run knows. Such a task makes no call, and those that read it show
 * only a hole such as `⟦workers⟧`. So it gets an entry with its edit, as that is written.
 */
import { writtenName } from '../../../analysis/questions/catalog/picked-handlers.js';
import { listPossibleValues } from '../../../analysis/questions/catalog/possible-values.js';
import { mayRunTask } from '../../../analysis/questions/catalog/stops.js';
import { otherHost, type Step } from '../../../analysis/questions/plays/steps.js';
import { listAssigned } from '../../../analysis/playbooks/tasks.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { showCode } from '../../../query/render/show-content.js';
import { mapBoth, type Both } from '../../model/both.js';
import type { SideKey } from '../../model/model.js';
import { inHostOrder, type PlaySide } from '../../plays/play-side.js';
import type { Publicity } from '../publicity.js';
import { toEntry, type CallChange } from '../../model/task-changes.js';
import { commonOf, noCauses, type Origins } from '../../tasks/reach/causes.js';
import type { CatalogDiff } from '../../tasks/differences.js';
import { findEdited } from '../../tasks/context/edited-tasks.js';
import { namePlaybook } from '../../tasks/context/name-playbook.js';
import { describeEdits } from './skipped-edits.js';

/** Empty for JSON, which has the calls alone. */
export function listEditedFacts(
  sides: Both<PlaySide>,
  compared: CatalogDiff,
  origins: Origins,
  publicity: Publicity,
): readonly CallChange[] {
  // One that fails or notifies makes a call, and has its entry.
  const steps = mapBoth(findEdited(compared), (byStep) =>
    [...byStep].flatMap(([step, byHost]) =>
      step.task?.action === 'set_fact' && [...byHost.values()].flat().length === 0 ? step : [],
    ),
  );
  if (!publicity.isForPeople || steps.old.length + steps.new.length === 0) return [];
  const edits = describeEdits(sides, compared, steps, publicity);
  return (['new', 'old'] as const).flatMap((key) =>
    [...groupedBy(steps[key], ({ node }) => node)].flatMap(([node, ofTask]): CallChange | [] => {
      const edit = edits.get(node) ?? [];
      const hosts = edit.length === 0 ? [] : listUnsureReaders(compared, origins, ofTask, key);
      if (hosts.length === 0) return [];
      const [step] = ofTask;
      const name = showCode(writtenName(step), false) || undefined;
      return {
        ...toEntry(
          { kind: 'task', module: 'set_fact', status: 'may change', why: { kind: 'edited', edit } },
          { name, span: node, hosts: inHostOrder(sides.new, hosts) },
        ),
        role: step.use?.role.name,
        playbooks: [...new Set(ofTask.flatMap(({ run }) => namePlaybook(sides, run) || []))],
        isEdited: true,
      };
    }),
  );
}

/** The hosts that run a task at one of its `steps`, and that have a differing call for which its value is not known. */
function listUnsureReaders(
  { differences, catalogs }: CatalogDiff,
  origins: Origins,
  steps: readonly [Step, ...Step[]],
  key: SideKey,
): readonly string[] {
  const hosts = new Set<string>();
  const [{ task }] = steps;
  for (const { key: name } of task ? listAssigned(task) : []) {
    const ofName = origins.select((origin) => origin.kind === 'variable' && origin.name === name);
    for (const { host, calls, causes } of differences) {
      const step = calls[key]?.step;
      if (!step || hosts.has(host) || commonOf(causes, ofName) === noCauses) continue;
      if (listPossibleValues({ step, host }, name)?.length !== 1) hosts.add(host);
    }
  }
  return [...hosts].filter(
    (host) => host !== otherHost && steps.some((step) => mayRunTask(catalogs[key], step, host)),
  );
}
