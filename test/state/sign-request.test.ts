/** Our S3 request signatures match those of another implementation. */
import { AwsV4Signer } from 'aws4fetch';
import { expect } from 'chai';
import fc from 'fast-check';
import { signRequest } from '../../src/state/sign-request.js';
import { nodeSystem } from '../../src/platform/system.js';

const machine = nodeSystem.machine();
const word = fc.stringMatching(/^[A-Za-z0-9/+=._-]{1,40}$/);
/** Object keys with every character that URLs escape, and with multi-byte characters. */
const path = fc
  .array(
    fc.constantFrom(
      'a',
      'B',
      '9',
      '-',
      '.',
      '_',
      '~',
      ' ',
      '+',
      '(',
      "'",
      '!',
      '*',
      '&',
      '=',
      'ü',
      '🙂',
    ),
    {
      minLength: 1,
      maxLength: 12,
    },
  )
  .map((characters) => encodeURIComponent(characters.join('')))
  .map((text) =>
    text.replace(/[!'()*]/g, (each) => `%${each.charCodeAt(0).toString(16).toUpperCase()}`),
  );

describe('the signature of a request', () => {
  it('equals that of another implementation', async () => {
    await fc.assert(
      fc.asyncProperty(
        fc.record({
          method: fc.constantFrom('GET', 'PUT', 'DELETE'),
          host: fc.constantFrom('s3.eu-central-1.amazonaws.com', 'localhost:9000', 'b.example.org'),
          path: fc.array(path, { minLength: 1, maxLength: 3 }),
          headers: fc.dictionary(
            fc.constantFrom('if-match', 'if-none-match', 'content-type'),
            fc.constantFrom('*', '"abc  def"', ' text/plain '),
          ),
          body: fc.option(fc.string({ unit: 'grapheme' }), { nil: undefined }),
          accessKeyId: word,
          secretAccessKey: word,
          sessionToken: fc.option(word, { nil: undefined }),
          region: fc.constantFrom('eu-central-1', 'us-east-1'),
          time: fc.integer({ min: 0, max: 4e12 }),
        }),
        async ({ method, host, path: parts, headers, body, time, ...settings }) => {
          const request = {
            method,
            url: `https://${host}/${parts.join('/')}`,
            headers,
            ...(body === undefined ? {} : { body }),
          };
          const signed = signRequest({ ...settings, endpoint: undefined }, request, time);
          const { sessionToken, ...keys } = settings;
          const reference = await new AwsV4Signer({
            ...request,
            headers: { ...headers, 'x-amz-content-sha256': machine.sha256(body ?? '') },
            ...keys,
            ...(sessionToken === undefined ? {} : { sessionToken }),
            service: 's3',
            datetime: new Date(time).toISOString().replace(/[:-]|\.\d{3}/g, ''),
          }).sign();
          expect(signed.authorization).to.equal(reference.headers.get('authorization'));
          expect(Object.keys(signed).sort()).to.deep.equal([...reference.headers.keys()].sort());
        },
      ),
    );
  });
});
