/** The page of `report --index` in a real Chromium. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'chai';
import { chromium, type Browser } from 'playwright-core';
import { findChromium } from '../../../scripts/tools/chromium.mjs';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { systemIn } from '../../support/golden.js';
import { writeFiles } from '../../support/repository.js';

describe('the index of reports', function () {
  let browser: Browser;
  before(async () => {
    const { command, env } = await findChromium();
    browser = await chromium.launch({
      executablePath: command,
      env: { ...process.env, ...env },
      args: ['--no-sandbox'],
    });
  });
  after(() => browser.close());

  it('searches all inventories, and leads to their pages and back', async () => {
    const folder = temporaryFolder('index');
    const inventory = (host: string): string =>
      `hosts: [{name: ${host}, vars: {rack: "</script>r7"}}]\n`;
    writeFiles(folder, {
      'east/inventory.yaml': inventory('db1'),
      'west #2/inventory.yaml': inventory('db2'),
    });
    await runCommandLine(systemIn(folder), ['report', '--index', 'site']);
    const page = await browser.newPage();
    page.setDefaultTimeout(100_000);
    await page.goto(pathToFileURL(join(folder, 'site/index.html')).href);
    await page.setViewportSize({ width: 320, height: 600 });
    const lines =
      "[...document.querySelectorAll('thead th')].map((cell) => { const range = new Range(); range.selectNodeContents(cell); return range.getClientRects().length; })";
    expect(await page.evaluate(lines)).to.deep.equal([1, 1, 1, 1, 1]);
    await page.fill('#search', 'r7');
    await page.waitForSelector('.hit');
    expect(await page.locator('.hit').allTextContents()).to.deep.equal([
      'rack = "</script>r7" · east',
      'rack = "</script>r7" · west #2',
    ]);
    await page.fill('#search', 'db west');
    await page.locator('.hit', { hasText: 'db2' }).click();
    await page.waitForSelector('h1:has-text("db2")');
    await page.getByRole('link', { name: 'All inventories' }).click();
    await page.waitForSelector('table.inventories');
    expect(await page.locator('tbody th').allTextContents()).to.deep.equal([
      'east/inventory.yaml',
      'west #2/inventory.yaml',
    ]);
  });
});
