/**
 * Words a change in the order in which different hosts run their tasks, as in `it now runs before "Migrate"
 * (site.yml:9) on db1`, or in the order of the batches of `serial`.
 */
import { otherHost } from '../../../analysis/traces/steps.js';
import { lineOf } from '../../../analysis/playbooks/model.js';
import { counted } from '../../../base/text/counted.js';
import { shorten } from '../../../base/text/shorten.js';
import type { Call } from '../../../analysis/catalog/model.js';
import { mapBoth } from '../../model/both.js';
import { line, type ChangeLine } from '../../model/change-line.js';
import { nameHosts } from '../../model/host-words.js';
import type { Move } from '../../tasks/differences.js';
import { nameOfCall } from './call-facts.js';
import { nameSome } from '../../../base/text/some-names.js';

/** `call` is the task or play that has moved. */
export function describeMove(move: Move, call: Call): ChangeLine {
  if (move.kind === 'batches') {
    const { old, new: current } = mapBoth(move.hosts, (hosts) =>
      hosts.map((host) => nameHosts([host])),
    );
    return line(' ', ['order of hosts', `${nameSome(old)} → ${nameSome(current)}`]);
  }
  // The call has moved `before` or `after` the call `passed`, which the `passedHosts` run. `tasks` are all that move
  // with it.
  const { kind, passed, passedHosts, tasks } = move;
  const name = nameOfCall(passed);
  const title =
    name === undefined ? `the ${passed.step.task ? 'task' : 'play'}` : `"${shorten(name, 60)}"`;
  // `otherHost` stands for a host that the inventory lacks, which is named as the implicit `localhost`.
  const hosts = nameHosts(passedHosts.map((host) => (host === otherHost ? 'localhost' : host)));
  const others = call.step.task ? tasks.length - 1 : 0;
  const subject = others === 0 ? 'it now runs' : `it and ${counted(others, 'more task')} now run`;
  return line(' ', [`${subject} ${kind} ${title} (${lineOf(passed.span)}) on ${hosts}`]);
}
