/** Corrects the slips in the name of a secret. The value of `db_pasword` is as secret as that of `db_password`. */
import { areTwins } from '../text/twins.js';

/**
 * The words whose twins, which are one edit away, count as slips. Shorter words, such as `pass`, have too many twins
 * that are words themselves.
 */
const nouns = ['password', 'passphrase', 'passwd', 'secret', 'token', 'apikey', 'credential'];

/**
 * The names that end in a short word, such as `key` or `pass`. Such a word is corrected only together with the word
 * before it.
 */
const pairs = ['api_key', 'private_key', 'access_key', 'become_pass', 'ssh_pass', 'db_pass'];

const nounForms = [...nouns, ...nouns.map((noun) => `${noun}s`)];

/** `password` with several letters left out, doubled or swapped, also at the end of a word, as in `PGPASWORD`. */
const garbledPassword = /p(?:a?s{1,3}|sas)w{1,2}[or]{1,4}d(?=s?\d*$)/;

/** The twins that are words in their own right. */
const otherWords =
  /^(?:passed|secrete[ds]?|secnet|(?:ta|te|wo)kens?|toke[ds]?|aptkey|ap[pt]_key|d[bn]_pa(?:rs|[dlnty]s)|db_[bm]ass)$/;

/**
 * The source of a regular expression that finds the names which may have a slip, with one line for each word. Each slip
 * that `respell` corrects matches it or `secretHint`.
 */
export const slipHint = [
  'pas|p?ssw|psw|psas|sword|sphrase|swd',
  'cret|secr|se.{0,2}ret|sec.{0,2}et|sceret|sercet|secert',
  'oken|t.{0,2}ken|to.{0,2}en|tok|tkoen|toekn',
  'cred|ential|creedn',
  '(?:api|ivate|ccess).{0,3}(?:k|ey)|apkiey',
  '(?:become|ssh|db).{0,2}(?:pa|ps|ap|ass|p.ss|p.ass)',
].join('|');

/** Corrects the slips in a name in snake case: `db_pasword` becomes `db_password`. */
export function respell(name: string): string {
  const words = name
    .split('_')
    .map((word) => correct(word.replace(garbledPassword, 'password'), nounForms));
  const last = words.splice(-2).join('_');
  return [...words, correct(last, pairs)].join('_');
}

function correct(written: string, meantNames: readonly string[]): string {
  const [, letters = '', number = ''] = /^(\D{4,12})(\d*)$/.exec(written) ?? [];
  if (letters === '' || meantNames.includes(letters) || otherWords.test(letters)) return written;
  const meant = meantNames.find((name) => areTwins(letters, name));
  return meant === undefined ? written : meant + number;
}
