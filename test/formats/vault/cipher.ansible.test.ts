/** The vault format, compared with Ansible's own implementation in both directions. */
import { expect } from 'chai';
import { parseVaultText } from '../../../src/formats/vault/vault-text.js';
import { ansibleVersions } from '../../support/ansible.js';
import { damagedTexts, plaintextOf, vaultText } from '../../support/vault.js';

const password = 'pässword with spaces';
const plaintexts = [
  '',
  'x',
  'sixteen bytes ok',
  'ends in padding\x01',
  'ключ 🔑',
  ' a\r\nb\n',
  'k'.repeat(5000),
];
const intact = vaultText('a secret of more than one block', password, 'prod');
const { malformed, altered } = damagedTexts(intact);
const damaged = Object.values({ ...malformed, ...altered });
const variants = [intact.trimEnd(), intact.replaceAll('\n', '\r\n'), `${intact}\n\n`];

/** The code behind `ansible-vault`, for many texts in one process. */
const script = `
import json, sys
from ansible.parsing.vault import VaultLib, VaultSecret
job = json.load(sys.stdin)
secret = VaultSecret(job['password'].encode())
vault = VaultLib([('prod', secret)])
def decrypt(text):
    try:
        return vault.decrypt(text.encode()).decode()
    except Exception:
        return None
print(json.dumps({
    'encrypted': [vault.encrypt(text, secret, 'prod').decode() for text in job['plaintexts']],
    'decrypted': [decrypt(text) for text in job['texts']],
}))`;

describe('vault text', () => {
  it('has the label in its header, except for the default one', () => {
    expect(intact).to.match(/^\$ANSIBLE_VAULT;1\.2;AES256;prod\n(?:[\da-f]{80}\n)+[\da-f]+\n$/);
    expect(vaultText('x', password)).to.match(/^\$ANSIBLE_VAULT;1\.1;AES256\n/);
    expect(parseVaultText(intact)).to.have.nested.property('value.label', 'prod');
  });

  it('is recognised as malformed without a password', () => {
    for (const [title, text] of Object.entries(malformed))
      expect(parseVaultText(text), title).to.have.property('ok', false);
  });

  it('is read, written and rejected as Ansible does', async () => {
    const cores = await ansibleVersions();
    expect(cores).to.not.have.length(0);
    const ours = plaintexts.map((text) => vaultText(text, password, 'prod'));
    const rejected = [vaultText('x', 'another password'), ...damaged];
    const texts = [...ours, ...variants, ...rejected];
    const expected = [
      ...plaintexts,
      ...variants.map(() => 'a secret of more than one block'),
      ...rejected.map(() => null),
    ];
    expect(texts.map((text) => plaintextOf(text, password) ?? null)).to.deep.equal(expected);
    for (const core of cores) {
      const input = JSON.stringify({ password, plaintexts, texts });
      const { stdout } = await core.run('python', ['-c', script], { input });
      const { encrypted, decrypted } = JSON.parse(stdout) as Record<
        'encrypted' | 'decrypted',
        string[]
      >;
      expect(decrypted, core.label).to.deep.equal(expected);
      expect(
        encrypted.map((text) => plaintextOf(text, password)),
        core.label,
      ).to.deep.equal(plaintexts);
    }
  });
});
