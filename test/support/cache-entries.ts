/** An inventory of 30 hosts in the cache, for tests of entries and of their folder. */
import { expect } from 'chai';
import { run, world, type World } from './cached.js';

export const names = Array.from({ length: 30 }, (_, index) => `host${index}`);

export const inventory = `hosts: [${names.map((name, index) => `{name: ${name}, vars: {at: ${index}, text: "${'x'.repeat(index)}"}}`).join(', ')}]\n`;

export function warm(): World {
  const made = world({ 'inventory.yaml': inventory });
  run(made);
  expect(run(made).from).to.equal('cache');
  return made;
}
