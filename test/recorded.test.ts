/** Records spare a run most questions to real Ansible, but never one whose answer may have changed. */
import { expect } from 'chai';
import { temporaryFolder } from './support/ansible.js';
import { openRecords, type RecordSettings } from './support/recorded.js';

describe('the records of what Ansible has answered', () => {
  const questions = Array.from({ length: 500 }, (_, index) => ({ index }));
  const folder = temporaryFolder('records');
  const open = (changes: Partial<RecordSettings> = {}, version = '2.14.18') =>
    openRecords('table', version, {
      folder,
      commit: 'a',
      asksAll: false,
      renews: false,
      ...changes,
    });
  const listAsked = (records: ReturnType<typeof open>): number[] =>
    questions.filter((question) => records.find(question) === undefined).map(({ index }) => index);

  before(() => {
    const records = open({ renews: true });
    for (const question of questions) records.confirm(question, `answer ${question.index}`);
    records.save(true);
  });

  it('leave a tenth to ask, and another tenth for the next commit', () => {
    const [first, again, next] = ['a', 'a', 'b'].map((commit) => listAsked(open({ commit })));
    expect(first).to.have.length.within(30, 70).and.deep.equal(again);
    expect(next).to.have.length.within(30, 70).and.not.deep.equal(first);
  });

  it('leave all to ask in a release, and for another version', () => {
    expect(listAsked(open({ asksAll: true }))).to.have.length(500);
    expect(listAsked(open({}, '2.14.19'))).to.have.length(500);
  });

  it('have no answer to a changed question', () => {
    expect(questions.map(({ index }) => open().find({ index, more: 1 }))).to.deep.equal(
      questions.map(() => undefined),
    );
  });

  it('report a record that Ansible contradicts, and stay as they are', () => {
    const records = open();
    expect(records.confirm({ index: 7 }, 'another')).to.equal('answer 7');
    records.save(true);
    expect(open().confirm({ index: 7 }, 'answer 7')).to.equal(undefined);
    expect(listAsked(open())).to.have.length.below(100);
  });
});
