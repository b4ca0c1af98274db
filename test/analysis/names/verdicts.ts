/** Asks `lint` and the gate which of the rows' names they report. */
import { runCommandLine } from '../../support/command-line.js';
import { listFindings } from '../../support/lint-findings.js';
import { testRepository, type TestRepository } from '../../support/repository.js';
import { idOf, inventoryOf, knownNameOf, nameOf, projectOf, type ReadRow } from './read-rows.js';

/** For each level of the gate, the titles of the rows that stop it. */
type Stops = Record<'warning' | 'failure', readonly string[]>;

const withoutName = (index: number): readonly string[] => [knownNameOf(index)];

/** For a commit that adds the reads. */
export async function judgeAddedReads(
  rows: readonly ReadRow[],
): Promise<Stops & { lint: readonly string[] }> {
  const empty = rows.map(({ title, verdict }) => ({
    title,
    verdict,
    files: { 'tasks/main.yml': '- debug: {msg: a}\n' },
  }));
  const repository = testRepository({ ...inventoryOf(rows, withoutName), ...projectOf(empty) });
  repository.commit(projectOf(rows));
  const findings = await listFindings(repository.system(), []);
  const lint = listReported(
    rows,
    findings.filter(({ severity }) => severity !== 'hint'),
  );
  return { lint, ...(await askGate(repository, rows)) };
}

/** For a commit that deletes the last definition of each name. */
export function judgeLostNames(rows: readonly ReadRow[]): Promise<Stops> {
  const old = inventoryOf(rows, (index) => [knownNameOf(index), nameOf(index)]);
  const repository = testRepository({ ...old, ...projectOf(rows) });
  repository.commit(inventoryOf(rows, withoutName));
  return askGate(repository, rows);
}

function listReported(rows: readonly ReadRow[], findings: readonly unknown[]): readonly string[] {
  const text = JSON.stringify(findings);
  return rows.filter((_, index) => text.includes(idOf(index))).map(({ title }) => title);
}

async function askGate({ system }: TestRepository, rows: readonly ReadRow[]): Promise<Stops> {
  const listStops = async (level: keyof Stops): Promise<readonly string[]> => {
    const args = ['diff', 'HEAD~1', 'HEAD', '--tasks', '--fail-on', level, '--json'];
    const { stdout } = await runCommandLine(system(), args);
    const { failures, warnings = [] } = JSON.parse(stdout) as {
      failures: unknown[];
      warnings?: unknown[];
    };
    return listReported(rows, [...failures, ...warnings]);
  };
  return { warning: await listStops('warning'), failure: await listStops('failure') };
}
