/** The review comment reaches its server where teams run their jobs, and is never written twice. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'chai';
import { projectRoot } from '../support/ansible.js';
import { createCertificate, startProxy } from '../support/loopback-tls.js';
import { startReviewServer, type ReviewServer } from '../support/ci/review-server.js';

interface Script {
  readonly reviewOf: (env: object) => object;
  readonly updateComment: (review: object, comment: object, pauses: number[]) => Promise<void>;
  readonly explainFailure: (review: object, error: unknown) => string;
}

const jobs = {
  GitHub: (url: string) => ({
    GITHUB_ACTIONS: 'true',
    PULL_REQUEST: '7',
    GITHUB_REPOSITORY: 'acme/fleet',
    GITHUB_API_URL: `${url}/github`,
    INPUT_TOKEN: 'secret',
  }),
  GitLab: (url: string) => ({
    CI_MERGE_REQUEST_IID: '7',
    CI_MERGE_REQUEST_PROJECT_ID: '3',
    CI_MERGE_REQUEST_SOURCE_PROJECT_ID: '3',
    CI_API_V4_URL: `${url}/gitlab`,
    INVENTORY_SCRIPT_TOKEN: 'secret',
  }),
};

/** Returns the message of the failure, if there is one. It never has the token. */
async function writeComment(env: object, text: string): Promise<string | undefined> {
  const path = join(projectRoot, 'scripts/action/review-comment.mjs');
  const script = (await import(pathToFileURL(path).href)) as Script;
  const review = script.reviewOf(env);
  const comment = { subject: '.', secrets: '', text, hasChanges: true };
  const message = await script.updateComment(review, comment, [0, 0]).then(
    () => undefined,
    (error: unknown) => script.explainFailure(review, error),
  );
  expect(message ?? '').to.not.include('secret');
  return message;
}

const listOwnTexts = ({ comments }: ReviewServer): unknown =>
  comments.filter(({ isOwn }) => isOwn).map(({ body }) => body.split('\n')[1]);

for (const [name, job] of Object.entries(jobs))
  describe(`the comment on ${name}`, () => {
    let server: ReviewServer;
    beforeEach(async () => {
      server = await startReviewServer();
    });
    afterEach(() => {
      server.close();
    });

    const write = (text: string) => writeComment(job(server.url), text);
    async function expectOneComment(): Promise<void> {
      const outcome = [await write('new'), listOwnTexts(server), server.faults];
      expect(outcome).to.deep.equal([undefined, ['new'], []]);
    }

    for (const [title, fault] of Object.entries({
      'a 502 that has not created it': {},
      'a 502 that has already created it': { isDone: true },
      'an empty answer': { status: 201, isDone: true },
      'a 429 with a short wait': { status: 429, headers: { 'retry-after': '0' } },
      'a 403 with a short wait': { status: 403, headers: { 'retry-after': '0' } },
      'a limit that has just ended': {
        status: 403,
        headers: { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': '1' },
      },
    }))
      it(`is created once after ${title}`, async () => {
        server.faults.push({ request: /^POST/, ...fault });
        await expectOneComment();
      });

    for (const request of [/^(?:PATCH|PUT)/, /\/user$/, /per_page/])
      for (const fault of [{ status: 502 }, { status: 403, headers: { 'retry-after': '0' } }])
        it(`is updated after a ${fault.status} for ${request.source}`, async () => {
          await write('old');
          server.faults.push({ request, ...fault });
          await expectOneComment();
        });

    it('is found on a long request, behind a page that lacks a hidden note', async () => {
      await write('old');
      const others = Array.from({ length: 250 }, (_, index) => index % 100 === 3);
      server.comments.unshift(...others.map((isHidden) => ({ body: '', isOwn: false, isHidden })));
      await expectOneComment();
    });

    const thrice = <T>(fault: T): T[] => [fault, fault, fault];
    const inAnHour = String(Math.round(Date.now() / 1000) + 3600);
    for (const [faults, message] of [
      [thrice({ request: /^POST/, text: 'secret' }), /status 502; .* run the job again$/],
      [thrice({ request: /per_page/, status: 200 }), /got an empty answer; .* run the job again$/],
      [thrice({ request: /per_page/, status: 200, text: '<p>secret' }), /not from the API; /],
      [
        [{ request: /^POST/, status: 403, headers: { 'retry-after': '600' } }],
        /status 403, because of a rate limit; run the job again in 10 minutes$/,
      ],
      [
        [
          {
            request: /\/user$/,
            status: 403,
            headers: { 'x-ratelimit-remaining': '0', 'x-ratelimit-reset': inAnHour },
          },
        ],
        /because of a rate limit; run the job again in \d\d? minutes$/,
      ],
      [[{ request: /^POST/, status: 422 }], /status 422$/],
      [[{ request: /^POST/, status: 403 }], /status 403; .*(?:pull-requests: write|scope `api`)/],
    ] as const)
      it(`is given up with ${message.source}`, async () => {
        server.faults.push(...faults, { request: /^/ });
        expect(await write('new')).to.match(message);
        expect([listOwnTexts(server), server.faults.length]).to.deep.equal([[], 1]);
      });

    it('blames a fork, and not a permission', async () => {
      const ofFork = {
        GITHUB_EVENT_NAME: 'pull_request',
        GITHUB_BASE_REF: 'main',
        INPUT_TOKEN: 'read-only',
        CI_MERGE_REQUEST_SOURCE_PROJECT_ID: '4',
        CI_PROJECT_ID: '4',
        INVENTORY_SCRIPT_TOKEN: '',
      };
      expect(await writeComment({ ...job(server.url), ...ofFork }, 'new')).to.match(/; .* a fork /);
    });
  });

describe('the comment over HTTPS', function () {
  it('trusts a private authority that the job names, and goes through its proxy', async () => {
    const { authority, identity } = createCertificate();
    const other = createCertificate().authority;
    const server = await startReviewServer(identity);
    const proxy = await startProxy(server.port);
    const https_proxy = proxy.address;
    for (const [index, settings] of [
      { CI_SERVER_TLS_CA_FILE: authority },
      { CI_SERVER_TLS_CA_FILE: authority, REQUESTS_CA_BUNDLE: other },
      { CI_SERVER_TLS_CA_FILE: other, SSL_CERT_FILE: authority },
      { SSL_CERT_FILE: authority, https_proxy, no_proxy: '127.0.0.1' },
    ].entries()) {
      const failure = await writeComment({ ...jobs.GitLab(server.url), ...settings }, `${index}`);
      expect([failure, listOwnTexts(server)]).to.deep.equal([undefined, [`${index}`]]);
    }
    expect(proxy.tunnels).to.deep.equal([]);

    const env = { ...jobs.GitHub(server.url), https_proxy };
    server.comments.length = 0;
    expect(await writeComment({ ...env, SSL_CERT_FILE: authority }, 'new')).to.equal(undefined);
    expect(listOwnTexts(server)).to.deep.equal(['new']);
    expect(proxy.tunnels).to.deep.equal(
      Array(3).fill(`127.0.0.1:${server.port} without the token`),
    );
    expect(await writeComment(env, 'newer')).to.match(
      /through the proxy .*self.signed certificate.*; for a private certificate authority, set SSL_CERT_FILE/,
    );
    for (const each of [server, proxy]) each.close();
  });

  it('refuses a trusted certificate of another name, also through a proxy', async () => {
    const { authority, identity } = createCertificate('DNS:other.invalid');
    const server = await startReviewServer(identity);
    const proxy = await startProxy(server.port);
    const env = { ...jobs.GitLab(server.url), CI_SERVER_TLS_CA_FILE: authority };
    for (const settings of [{}, { https_proxy: proxy.address }])
      expect(await writeComment({ ...env, ...settings }, 'new'))
        .to.include("does not match certificate's altnames")
        .and.not.include('again');
    expect([server.comments, proxy.tunnels.length]).to.deep.equal([[], 1]);
    for (const each of [server, proxy]) each.close();
  });
});
