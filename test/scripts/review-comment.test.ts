/** The review comment survives a passing fault of the server, and is never written twice. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect } from 'chai';
import { projectRoot } from '../support/ansible.js';
import { startReviewServer, type ReviewServer } from '../support/review-server.js';

interface Script {
  readonly reviewOf: (env: object) => object;
  readonly updateComment: (review: object, comment: object, pauses: number[]) => Promise<void>;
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
    CI_API_V4_URL: `${url}/gitlab`,
    INVENTORY_SCRIPT_TOKEN: 'secret',
  }),
};

for (const [name, job] of Object.entries(jobs))
  describe(`the comment on ${name}`, () => {
    let server: ReviewServer;
    beforeEach(async () => {
      server = await startReviewServer();
    });
    afterEach(() => {
      server.close();
    });

    /** Returns the message of the failure, if there is one. */
    async function write(text: string): Promise<string | undefined> {
      const path = join(projectRoot, 'scripts/action/review-comment.mjs');
      const { reviewOf, updateComment } = (await import(pathToFileURL(path).href)) as Script;
      const comment = { subject: '.', secrets: '', text, hasChanges: true };
      return await updateComment(reviewOf(job(server.url)), comment, [0, 0]).then(
        () => undefined,
        String,
      );
    }
    const listTexts = (): unknown => server.comments.map(({ body }) => body.split('\n')[1]);

    for (const isDone of [false, true])
      it(`is created once after a 502 that has ${isDone ? 'already' : 'not'} created it`, async () => {
        server.faults.push({ request: /^POST/, isDone });
        expect([await write('new'), listTexts(), server.faults]).to.deep.equal([
          undefined,
          ['new'],
          [],
        ]);
      });

    for (const request of [/^(?:PATCH|PUT)/, /\/user$/, /per_page/])
      it(`is updated after a 502 for ${request.source}`, async () => {
        await write('old');
        server.faults.push({ request, isDone: false });
        expect([await write('new'), listTexts(), server.faults]).to.deep.equal([
          undefined,
          ['new'],
          [],
        ]);
      });

    it('is given up after three attempts', async () => {
      server.faults.push(...Array.from({ length: 4 }, () => ({ request: /^POST/, isDone: false })));
      expect(await write('new')).to.include('failed with status 502');
      expect(server.faults).to.have.length(1);
    });
  });
