/** A play is asked only about its candidates, and they include every host to which it may apply. */
import { expect } from 'chai';
import { openAnalysis } from '../../../src/analysis/analysis.js';
import {
  createPlays,
  listApplying,
  openProjectOf,
  type Plays,
} from '../../../src/analysis/traces/open-plays.js';
import { everything } from '../../../src/inventory/resolve/select.js';
import { systemWith } from '../../support/lint-findings.js';

const inventory = `tags: {web: {}, db: {}}
hosts:
  - {name: web1, tags: [web]}
  - {name: db1, tags: [db]}
  - {name: web2, tags: [web]}
  - {name: spare}
`;

async function openPlaybook(...plays: readonly string[]): Promise<Plays> {
  const system = systemWith({ 'inventory.yaml': inventory, 'site.yml': plays.join('\n') });
  const { value: open } = await openAnalysis(system).openTyped(`${system.cwd}/inventory.yaml`);
  return createPlays(openProjectOf(open), open, open.select(everything).value);
}

const playFor = (pattern: string): string => `- {hosts: "${pattern}", tasks: [ping: {}]}`;
const sortsDatabases = '- {hosts: db, tasks: [group_by: {key: backed_up}]}';

/** The earlier plays, a pattern, its candidates, and the hosts of the play. */
const rows: readonly (readonly [readonly string[], string, string, string])[] = [
  [[], 'db:web', 'web1 db1 web2', 'web1 db1 web2'],
  [[], 'web:!web1', 'web1 web2', 'web2'],
  [[], 'web[0]', 'web1 web2', 'web1'],
  [[], '~d.1', 'db1', 'db1'],
  [[], '!web', 'web1 db1 web2 spare', 'db1 spare'],
  [[], 'web{{ number }}', 'web1 web2', 'web1 web2'],
  [[], 'backed_up', '', ''],
  [[sortsDatabases], 'web', 'web1 web2', 'web1 web2'],
  [[sortsDatabases], 'spare:backed_up', 'db1 spare', 'db1 spare'],
];

describe('the candidates of a play', () => {
  for (const [earlier, pattern, candidates, hosts] of rows)
    it(`for ${pattern}${earlier.length > 0 ? ' after a group_by' : ''}`, async () => {
      const plays = await openPlaybook(...earlier, playFor(pattern));
      const run = plays.listPlanned().at(-1)?.open().run;
      expect(run?.candidates.list().join(' ')).to.equal(candidates);
      expect([...(run?.listHosts() ?? [])].join(' ')).to.equal(hosts);
    });

  it('give each host its plays in their order', async () => {
    const plays = await openPlaybook(
      ...['web', 'db1:db', 'all:!web1', 'backed_up'].map(playFor),
      sortsDatabases,
      playFor('backed_up'),
    );
    const planned = plays.listPlanned();
    const positionsOf = (host: string): readonly number[] =>
      listApplying(planned, host).map((play) => planned.indexOf(play));
    expect(['web1', 'web2', 'db1', 'spare'].map(positionsOf)).to.deep.equal([
      [0],
      [0, 2],
      [1, 2, 4, 5],
      [2],
    ]);
  });
});
