/** Which changed files reach a task that computes the name of one. */
import { expect } from 'chai';
import { listComputedWords, wordOfComputed } from '../../../src/analysis/catalog/computed-files.js';
import { wordsOfHosts } from '../../../src/analysis/catalog/words.js';

describe('a computed name of a file', () => {
  for (const [name, path, fits] of [
    ['{{ inventory_dir }}/keys/{{ item }}.pub', '/fleet/keys/old/ann.pub', true],
    ['{{ inventory_dir }}/keys/{{ item }}.pub', '/fleet/keys/ann.txt', false],
    ['path={{ inventory_dir }}/keys/{{ item }}', '/fleet/files/motd', false],
    ['{{ class }}.yml', '/fleet/files/motd', false],
    ['{{ name }}.d', '/fleet/files/conf.d/motd', true],
    ['keys/../{{ item }}', '/fleet/files/motd', true],
    ['sites/{{ item }}.j2', '/fleet/templates/head.inc', true],
    ['{{ item }}', '/fleet/files/motd', true],
  ] as const)
    it(`${name} ${fits ? 'may need' : 'never needs'} ${path}`, () => {
      expect(listComputedWords('near', path).includes(wordOfComputed('near', name))).to.equal(fits);
    });
});

describe('the word `groups`', () => {
  it('means the groups of the inventory, unless it is the key of another value', () => {
    expect(wordsOfHosts('user.groups | join')).to.deep.equal([]);
    expect(wordsOfHosts('vars.groups.web')).to.deep.equal(['group web']);
    expect(wordsOfHosts('hostvars.db1.groups.web')).to.include('group web');
  });
});
