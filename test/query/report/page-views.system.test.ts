/** Filters, addresses and shortened lists of the report page, in a real Chromium. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'chai';
import { chromium, type Browser, type Page } from 'playwright-core';
import { findChromium } from '../../../scripts/tools/chromium.mjs';
import { temporaryFolder } from '../../support/ansible.js';
import { memorySystem } from '../../support/memory-system.js';
import { pageOf } from '../../support/query/report-fleet.js';

const folder = temporaryFolder('report-views');
const filler = 'lorem ipsum '.repeat(60);
const vault = '$ANSIBLE_VAULT;1.1;AES256\n6338383038656231\n';
const times = (count: number, line: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => line(index)).join(', ');

/** 1,212 hosts, and more of everything than the page shows at first. */
const large = {
  '/inventory.yaml': `
vars: {zone: eu, banner: "${filler}first end", ${times(16, (n) => `mirror${n}: common`)}, ${times(90, (n) => `v${n}: 0`)}}
tags:
  role1: {order: 1, services: {s1: {}}, vars: {size: 1, banner: "${filler}needle", ${times(90, (n) => `v${n}: 1`)}}}
  role10: {order: 1, services: {s10: {}}, vars: {size: 10}}
  unused: {order: 1, vars: {banner: "${filler}unused end"}}
  ${times(60, (n) => `t${n}: {services: {p${n}: {}}}`).replaceAll('}, t', '}\n  t')}
services: {
  s1: {order: 1, binaries: {b: {type: deb, package: one}}, configs: {c: {path: /etc/one, template: {inline: x}}}},
  s10: {order: 2, binaries: {b: {type: deb, package: ten}}}, ${times(60, (n) => `p${n}: {order: ${n + 3}}`)}}
hosts: [{name: "web[1:900]", tags: [role1]}, {name: "db[1:252]", tags: [role10]}, ${times(60, (n) => `{name: x${n}, tags: [t${n}]}`)}]
`,
};

const troubled = {
  '/inventory.yaml': `
vars:
  db_password: losing-hunter2
  api: {token: dropped-hunter2, tls: {verify: true}}
  sites: {master-key.example.org: pages.example.org, api-key.example.org: site-hunter2}
tags:
  blue: {order: 1, vars: {port: 80}, services: {legacy: {state: absent}}}
  green: {order: 1, vars: {port: 81}}
  app: {order: 2, vars: {db_password: "{{ from_play }}", api: !replace {url: /v2}}}
services: {legacy: {order: 1, binaries: {b: {type: deb, package: legacy}}}}
hosts:
  - {name: both, tags: [blue, green, app]}
  - {name: plain, tags: [app]}
  - {name: untagged}
  - {name: resting, tags: [app], disabled: broken disk}
`,
};

const locked = {
  '/inventory.yaml':
    'tags: {db: {}}\nhosts: [{name: db1, tags: [db]}, {name: db2, tags: [db]}, {name: web1, vars: {a: 1}}]\n',
  '/group_vars/db.yml': vault,
  '/host_vars/db2.yml': vault,
};

describe('the views of the report page', function () {
  let browser: Browser;
  let page: Page;
  const errors: string[] = [];

  before(async () => {
    const { command, env } = await findChromium();
    browser = await chromium.launch({
      executablePath: command,
      env: { ...process.env, ...env },
      args: ['--no-sandbox'],
    });
    page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    page.on('pageerror', (error) => errors.push(error.message));
    for (const [name, files] of Object.entries({ large, troubled, locked }))
      writeFileSync(join(folder, `${name}.html`), await pageOf(memorySystem(files)));
  });
  after(() => browser.close());
  afterEach(() => {
    expect(errors.splice(0)).to.deep.equal([]);
  });

  /** Loads the file only if another one is open, which saves time. */
  async function open(name: string, address = ''): Promise<void> {
    await page.goto(`${pathToFileURL(join(folder, `${name}.html`)).href}#/${address}`);
    await frames(2);
  }
  /** Loads the current address from scratch, as if it had been sent to someone. */
  async function reopen(): Promise<void> {
    const url = String(await page.evaluate('location.href'));
    await page.goto('about:blank');
    await page.goto(url);
  }
  const filter = (text: string): Promise<void> => page.getByRole('searchbox').fill(text);

  /** Waits until `read` gives the expected value, since the page renders after an event. */
  async function eventually(read: () => Promise<unknown>, expected: unknown): Promise<void> {
    for (let tries = 0; tries < 400; tries++) {
      if (JSON.stringify(await read()) === JSON.stringify(expected)) break;
      await page.waitForTimeout(25);
    }
    expect(await read()).to.deep.equal(expected);
  }
  const shows = (selector: string, ...texts: readonly string[]): Promise<void> =>
    eventually(async () => {
      const shown = await page.locator(selector).allInnerTexts();
      return shown.map((text) => text.replace(/\s+/g, ' ').trim());
    }, texts);
  const counts = (selector: string, count: number): Promise<void> =>
    eventually(() => page.locator(selector).count(), count);
  const frames = (count: number): Promise<unknown> =>
    page.evaluate(
      `(async () => { for (let i = 0; i < ${count}; i++) await new Promise(requestAnimationFrame); })()`,
    );
  /** The name in the first row below the header. */
  const topRow = (): Promise<unknown> =>
    page.evaluate(
      "document.elementFromPoint(400, 76).closest('[data-index]')?.querySelector('.head').textContent",
    );

  it('finds a text at the end of a long value, and leads to that value', async () => {
    await open('large');
    await page.fill('#search', 'needle');
    await shows('.hit mark', 'needle');
    expect(await page.innerText('.hit')).to.match(/^banner = .{0,90}needle"$/);
    await page.click('.hit');
    await shows('details[open] .full', `"${filler}needle"`);
    await filter('needle');
    await shows('summary .head', '900 hosts');
    await open('large', 'host/web1?q=needle');
    await shows('summary .head', 'banner');
  });

  it('takes a tag in a filter for its hosts, on every page', async () => {
    await open('large', 'variable/zone?q=role10');
    await shows('summary .head', '252 hosts and 960 others');
    await open('large', 'tag/role10?q=role1');
    await shows('.filter .count', '0 of 252 hosts');
    await open('large', 'matrix?q=role1');
    await shows('.filter .count', '1 of 62 rows');
    await open('large', 'tags?q=role1');
    await shows('a.tag .head', 'role1');
    await open('large', 'services?q=s1');
    await shows('.filter .count', '1 of 62 services');
  });

  it('says that a filter is misspelled, and lists no row for an absent service', async () => {
    await open('large', 'variables?q=bannre');
    await eventually(
      async () => (await page.innerText('.filter .count')).includes('similar spelling'),
      true,
    );
    await open('troubled', 'matrix?q=legacy');
    await shows('.filter .count', '0 of 2 rows');
  });

  it('shows a conflict on the page of either tag', async () => {
    for (const tag of ['blue', 'green']) {
      await open('troubled', `tag/${tag}`);
      await shows('.from .badge', 'conflict on 1 host');
    }
  });

  it('opens as many matches as the search has counted', async () => {
    await open('large');
    await page.fill('#search', '10');
    const all = page.getByRole('group', { name: 'Hosts' }).getByText(/^All \d+ matches$/);
    const [count = ''] = /\d+/.exec(await all.innerText()) ?? [];
    await all.click();
    await shows('.filter .count', `${count} of 1,212 hosts`);
  });

  it('opens a hit at its top, and gives the focus back to the link that has led away', async () => {
    await open('large', 'host/web1');
    await page.evaluate('scrollTo(0, 900)');
    await frames(3);
    await open('large', 'tags');
    await filter('unused');
    await page.locator('a.tag', { hasText: 'unused' }).click();
    await shows('h1', 'Tag unused');
    await page.goBack();
    await eventually(
      () => page.evaluate("document.activeElement.getAttribute('href')"),
      '#/tag/unused',
    );
    await page.fill('#search', 'web1');
    await page.locator('.hit').first().click();
    await shows('h1', 'Host web1');
    await frames(4);
    expect(await page.evaluate('scrollY')).to.equal(0);
  });

  it('brings the unfolded row of a copied address into sight', async () => {
    await page.setViewportSize({ width: 1280, height: 240 });
    await open('troubled', 'host/both?open=port');
    await reopen();
    const isInSight = "document.querySelector('details[open]').getBoundingClientRect().top < 200";
    await eventually(() => page.evaluate(isInSight), true);
    await page.setViewportSize({ width: 1280, height: 800 });
  });

  it('keeps a tick, the opened rows and the place in the address', async () => {
    await open('large', 'host/web1');
    await page.getByLabel('only values that override others').check();
    await page.locator('summary', { hasText: 'banner' }).click();
    await page.waitForSelector('.why');
    await reopen();
    await shows('.filter .count', '91 values');
    await shows('details[open] .head', 'banner');
    await page.evaluate('scrollTo(0, 2000)');
    await eventually(() => page.evaluate("location.hash.includes('at=')"), true);
    const row = await topRow();
    expect(row).to.match(/^v\d\d$/);
    await reopen();
    await eventually(topRow, row);
    await page.getByRole('link', { name: 'Overview' }).click();
    await shows('h1', 'inventory.yaml');
    await page.goBack();
    await eventually(topRow, row);
    await shows('.filter .count', '91 values');
  });

  it('keeps the state of the other views in the address too', async () => {
    await open('large', 'owners');
    await page.getByLabel('files').check();
    await reopen();
    await shows('.owned .path', '/etc/one');
    await open('large', 'variable/zone');
    await page.click('details[open] summary');
    await counts('.why', 0);
    await reopen();
    await shows('details:not([open]) .head', '1,212 hosts');
    await open('large', 'matrix');
    await page.waitForSelector('.line');
    await page.evaluate("document.querySelector('.matrix').scrollTo(300, 600)");
    await eventually(() => page.evaluate("location.hash.includes('at=')"), true);
    await reopen();
    await eventually(
      () =>
        page.evaluate(
          "['scrollLeft', 'scrollTop'].map((key) => document.querySelector('.matrix')[key])",
        ),
      [300, 600],
    );
  });

  it('takes the whole name of a tag, host or service for only that name', async () => {
    await open('large', 'hosts');
    await filter('role1');
    await shows('.filter .count', '900 of 1,212 hosts');
    await page.getByLabel('also 252 hosts with a partial match').check();
    await shows('.filter .count', '1,152 of 1,212 hosts');
    await open('large', 'tag/role1?q=web9');
    await shows('[aria-label=Hosts] .head', 'web9');
    await open('large', 'variable/size?q=role1');
    await shows('summary .what', '1');
    await open('large', 'owners?q=s1');
    await shows('.owned .path', '/etc/one', 'deb:one');
    await open('large', 'matrix?q=s1');
    await shows('.line .name', 'web1 +899 more hosts');
  });

  it('shows the host that a variable is filtered by, and all hosts on request', async () => {
    await open('large', 'variable/size');
    await filter('web777');
    await shows('summary .head', 'web777 and 899 others');
    await page.click('summary');
    await shows('.names li', 'web777');
    await page.getByRole('button', { name: 'Show all 900 hosts' }).click();
    await counts('.names li', 900);
    await reopen();
    await counts('.names li', 900);
    await open('large', 'variable/zone');
    await counts('.names li', 200);
    await page.getByRole('button', { name: 'Show all 1,212 hosts' }).click();
    await counts('.names li', 1212);
  });

  it('leaves the focus in a filter that is emptied after a link to a value', async () => {
    for (const [address, word, row] of [
      ['host/web1/v50', 'zone', 'zone'],
      ['variable/size/db3', 'role1', '900 hosts'],
    ] as const) {
      await open('large', address);
      await eventually(() => page.evaluate('document.activeElement.tagName'), 'SUMMARY');
      await filter('qqq');
      await counts('summary', 0);
      await filter('');
      await frames(5);
      await page.keyboard.type(word);
      expect(await page.getByRole('searchbox').inputValue()).to.equal(word);
      await shows('summary .head', row);
    }
  });

  it('names the host that the matrix is filtered by, and lists the hosts of a row', async () => {
    await open('large', 'matrix');
    await filter('db77');
    await shows('.line .name', 'db77');
    await filter('s10');
    await page.getByRole('link', { name: '+251' }).click();
    await shows('.filter .count', '252 hosts');
  });

  it('names the vaults that were not read, where they may set values', async () => {
    const one = '1 encrypted file was not read, and may set other values: group_vars/db.yml';
    const two =
      '2 encrypted files were not read, and may set other values: group_vars/db.yml, host_vars/db2.yml';
    for (const [address, ...lines] of [
      ['host/db1', one],
      ['host/db2', two],
      ['host/web1'],
      ['tag/db', one],
      ['variable/a', two],
    ]) {
      await open('locked', address);
      await shows('.unread', ...lines);
    }
  });

  it('shows all matches of a search, and all kinds of hosts, on request', async () => {
    await open('large');
    await page.getByRole('button', { name: 'Show all 62 combinations' }).click();
    await counts('th.chips', 62);
    await page.fill('#search', 'common');
    await page.getByRole('option', { name: 'All 16 matches' }).click();
    await counts('[aria-label=Values] .hit:has(mark)', 16);
  });

  it('shows the whole of a long value that loses, or that no host gets', async () => {
    await open('large', 'host/web1/banner');
    await shows('.replaced .what', `"${filler}first end"`);
    const hiddenHeight =
      "[document.querySelector('.replaced .what')].map((cell) => cell.scrollHeight - cell.clientHeight)[0]";
    expect(await page.evaluate(hiddenHeight)).to.equal(0);
    await open('large', 'tag/unused');
    await page.getByRole('button', { name: /^Show all \d+ characters/ }).click();
    await shows('.full', `"${filler}unused end"`);
  });

  it('counts no value for a variable that is only a key of others', async () => {
    await open('troubled', 'variable/api.tls');
    await shows('h2 .note', 'a map on 1 host, not set on 2 hosts', '1 variable');
    await open('troubled', 'variables?q=api.tls');
    await shows('.row', 'api.tls a map 1 host', 'api.tls.verify true 1 host');
    await open('large', 'variable/size');
    await shows('h2 .note', '2 values on 1,152 hosts, most common first');
  });

  it('shows conflicts, disabled hosts and absent services', async () => {
    await open('troubled', 'host/both/port');
    await shows('details[open] .parts .verdict', 'conflict', 'conflict');
    await shows('details[open] .parts .what', '80', '81');
    await shows('.services li', '1 legacy absent from tag blue');
    await open('troubled', 'service/legacy');
    await shows('[aria-label="Hosts where the service is absent"] a', 'both');
    await open('troubled', 'matrix?q=both');
    await shows('.cell .hidden', 'absent');
    await open('troubled', 'hosts');
    await shows('.row .head', 'both', 'plain', 'untagged');
    await shows('.plain li strong', 'resting');
    await page.fill('#search', 'resting');
    await page.click('[aria-label="Disabled hosts"] .hit');
    expect(await page.innerText('.health')).to.include('is disabled (broken disk)');
  });

  it('has no secret, also where it loses, but shows a domain name with `key` in it', async () => {
    expect(readFileSync(join(folder, 'troubled.html'), 'utf8')).to.not.include('hunter2');
    await open('troubled', 'host/plain/db_password');
    await shows('details[open] .parts .what', '"{{ from_play }}"', 'redacted');
    await filter('sites');
    await shows('summary .what', '"pages.example.org"', 'redacted');
  });
});
