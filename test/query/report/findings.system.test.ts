/** The report of an ordinary inventory, in a real Chromium. */
import { expect } from 'chai';
import { chromium } from 'playwright-core';
import { findChromium } from '../../../scripts/tools/chromium.mjs';
import { temporaryFolder } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { pageOf } from '../../support/query/report-fleet.js';
import { writeFiles } from '../../support/repository.js';

const [oldest] = await importServers(1);

it('the page of an ordinary project shows its findings, and only the views that apply', async () => {
  const folder = temporaryFolder('findings');
  writeFiles(folder, { 'hosts.ini': '[web]\nweb1\nweb2\nweb1\n', 'group_vars/wbe.yml': 'a: 1\n' });
  const html = await pageOf(oldest.systemIn(folder), 'hosts.ini');
  const { command, env } = await findChromium();
  const browser = await chromium.launch({
    executablePath: command,
    env: { ...process.env, ...env },
    args: ['--no-sandbox'],
  });
  try {
    const page = await browser.newPage();
    await page.setContent(html);
    await page.waitForSelector('h1');
    expect((await page.locator('nav a').allTextContents()).join()).to.equal(
      'Overview,Hosts2,Groups1,Variables0,Problems2',
    );
    expect(await page.textContent('main')).to.not.match(/valid|service/i);
    await page.getByRole('link', { name: '1 warning, 1 hint' }).click();
    await page.waitForSelector('.problem');
    const badges = await page.locator('.problem .badge').allTextContents();
    expect(badges).to.deep.equal(['warning', 'hint']);
  } finally {
    await browser.close();
  }
});
