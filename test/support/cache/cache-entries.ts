/** An inventory of 30 hosts in the cache, for tests of entries and of their folder. */
import { expect } from 'chai';
import { run, createSandbox, type Sandbox } from './cached.js';

export const names = Array.from({ length: 30 }, (_, index) => `host${index}`);

export const inventory = `hosts: [${names.map((name, index) => `{name: ${name}, vars: {at: ${index}, text: "${'x'.repeat(index)}"}}`).join(', ')}]\n`;

export async function warm(): Promise<Sandbox> {
  const sandbox = createSandbox({ 'inventory.yaml': inventory });
  await run(sandbox);
  expect((await run(sandbox)).from).to.equal('cache');
  return sandbox;
}
