/** A source that was not run may read the edited files that it names. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { reviewWith, setting } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { project } = reviewWith(server);

const plugin = 'plugin: amazon.aws.aws_ec2\n';

for (const text of [
  `# The other hosts are in inventory/fixed.\n${plugin}`,
  `${plugin}regions: [eu-west-1] # See inventory/fixed too.\n`,
])
  it(`a static source counts as read, although a comment names it: ${JSON.stringify(text)}`, async () => {
    const files = {
      ...setting('inventory'),
      'inventory/aws_ec2.yml': text,
      'inventory/fixed': '[web]\nweb1 site=a size=1\n',
    };
    const { stdout } = await project(files, {
      'inventory/fixed': '[web]\nweb1 site=a size=2\n',
    }).diff();
    expect(stdout).to.include('register 1 → register 2').and.not.include('cannot be read');
  });

it('a source that was not run may read any other file that its comments name', async () => {
  const files = {
    ...setting('aws_ec2.yml'),
    'aws_ec2.yml': `# The profile is in conf/accounts\n${plugin}`,
    'conf/accounts': 'one\n',
  };
  const { diff } = project(files, { 'conf/accounts': 'two\n' });
  const { exitCode, stdout } = await diff('--without-hosts');
  expect(exitCode).to.equal(1);
  expect(stdout).to.include('? conf/accounts');
});
