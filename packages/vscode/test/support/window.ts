/** The window that the tests of a suite share. It starts in Restricted Mode. */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { launch, projectRoot, type Cleanups } from './launch.js';
import { Workbench } from './workbench.js';

export let home: string;
export let folder: string;
export let workbench: Workbench;

/** Gives the current suite a window on a new folder, which `fill` creates. */
export function useWindow(name: string, fill: (folder: string) => unknown): void {
  const cleanups: Cleanups = [];

  before(async () => {
    home = realpathSync(mkdtempSync(join(tmpdir(), 'workbench-')));
    cleanups.push(() => {
      rmSync(home, { recursive: true, force: true, maxRetries: 10 });
    });
    folder = join(home, name);
    await fill(folder);
    const { page, probe } = await launch(home, folder, cleanups);
    workbench = new Workbench(page, probe);
    await workbench.command('workbench.action.closeSidebar');
  });

  afterEach(async function () {
    if (this.currentTest?.state === 'failed')
      await workbench.page.screenshot({
        path: join(projectRoot, 'build/failures', `${this.currentTest.title}.png`),
      });
    await workbench.reset();
  });

  after(async () => {
    for (const cleanup of cleanups.reverse()) await cleanup();
  });
}
