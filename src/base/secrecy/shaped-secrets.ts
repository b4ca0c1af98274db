/**
 * Finds the secrets in a text that their shape gives away, whatever they are called: private keys,
 * tokens, webhooks and hashes of passwords. No pattern may start again inside the text that a failed
 * attempt has read, so that the work stays linear.
 */
import type { OffsetRange } from '../source/ranges.js';

const keyKind =
  '(?:(?:[A-Z\\d]{1,12} ){0,3}(?:PRIVATE|SECRET) KEY(?: BLOCK)?|OpenVPN [\\w -]{1,20} key(?: V1)?)';

const privateKeys = [
  // A key that lacks its last line extends to the end of the text.
  String.raw`-{4,5} ?BEGIN ${keyKind} ?-{4,5}(?=(?:\s|\\[nr]){0,99}\w)[^]*?(?:-{4,5} ?END ${keyKind} ?-{4,5}|$)`,
  String.raw`Private-Lines: \d[^]*?(?:Private-MAC: \w+|$)`,
  String.raw`AGE-SECRET-KEY-1\w+`,
];

/** What the tokens of well-known services start with. */
const tokenPrefixes = String.raw`
  gh[oprsu]_ github_pat_ gl(?:pat|ptt|rt|dt|cbt|oas|agent)- GR1348941 xox[a-z]- xapp-\d- AIza GOCSPX-
  ya29\. [rs]k_(?:live|test)_ whsec_ sk-(?:ant|proj|svcacct|admin)- pypi-AgE hv[bsr]\. do[opr]_v1_
  tskey- dckr_pat_ glsa_ glc_ shp(?:at|ca|pa|ss)_ lin_api_ ops_ey ATATT sntry[su]_ K10[\da-f]{64}::
  SWMTKN-1- \d{6,12}:AA`
  .trim()
  .split(/\s+/);

const tokens = [
  String.raw`(?:${tokenPrefixes.join('|')})[\w-]{16}[\w.:+=-]*`,
  // Ordinary names start with these too, but have more than one word.
  String.raw`(?:npm_|hf_|gsk_|sk-|dapi)[A-Za-z\d]{32}\w*`,
  // The key of a Laravel application.
  String.raw`base64:[A-Za-z\d+/]{22}[A-Za-z\d+/]*={0,2}`,
  String.raw`A[KS]IA[A-Z\d]{16}\b`,
  String.raw`SG\.[\w-]{16,32}\.[\w-]+`,
  String.raw`eyJ[\w-]{8}[\w-]*\.[\w-]*\.[\w-]{8}[\w.-]*`,
];

const hashes = [
  String.raw`\$(?:[1567y]|gy|2[abxy]?|apr1|argon2i?d?|scrypt|pbkdf2[\w-]{0,9})\$[\w./+=,$-]{20}[\w./+=,$-]*`,
  String.raw`(?:\{(?:S?SHA\d{0,3}|S?MD5|CRYPT)\}|SCRAM-SHA-256\$|pbkdf2_sha\d{1,3}\$)[\w./+=:$]{12}[\w./+=:$]*`,
  String.raw`\*[\dA-F]{40}\b`,
];

const shaped = new RegExp(
  String.raw`${[...privateKeys, ...hashes].join('|')}|(?:(?<![\w-])|(?<=/bot))(?:${tokens.join('|')})`,
  'g',
);

/** The first group is the path that follows the word for a hook. */
const webhook =
  /(?:\/\/hooks\.[\w.-]{1,99}|\/\/hc-ping\.com|\/(?:hooks?|webhooks?|webhookb2))\/([^\s"'<>\\]+)/dg;

export function findShapedSecrets(text: string): readonly OffsetRange[] {
  if (text.search(shaped) < 0 && text.search(webhook) < 0) return [];
  const hooks = [...text.matchAll(webhook)].flatMap(({ 0: whole, 1: path = '', indices }) => {
    const [start = 0, end = 0] = indices?.[1] ?? [];
    const isOfChat =
      /^\/\/hooks\.slack\.com\/|^\/webhooks\/\d+\//.test(whole) && !path.includes('{');
    return isOfChat || path.split(/[^\w-]/).some(looksRandom) ? { start, end } : [];
  });
  return [...[...text.matchAll(shaped)].map(rangeOf), ...hooks];
}

/** Words joined by hyphens do not. */
function looksRandom(word: string): boolean {
  return word.length >= 16 && /[A-Z\d]|[a-z]{20}/.test(word);
}

const base64Line = /(?<![\w+/])[A-Za-z\d+/]{24}[A-Za-z\d+/]*={0,2}/g;
const nextBase64Line = /(?:\s|\\n){1,99}[A-Za-z\d+/]+={0,2}(?![^\s"'\\])/y;
/** Encoders wrap their output at this column or later. */
const minWrapColumn = 60;

/** Keys in DER start with a version, certificates and public keys do not. */
// oxlint-disable-next-line no-control-regex
const binaryKey = /^(?:0(?:\x82[^]{2}|\x81[^]|[^])\x02\x01[\0\x01\x03][\x02\x040]|openssh-key-v1)/;

/** The runs of Base64 that encode a private key, or a text for which `holdsSecret` is true. */
export function findEncodedSecrets(
  text: string,
  holdsSecret: (decoded: string) => boolean,
): readonly OffsetRange[] {
  if (text.search(base64Line) < 0) return [];
  const ranges: OffsetRange[] = [];
  const pattern = new RegExp(base64Line);
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const { start } = rangeOf(match);
    let { end } = rangeOf(match);
    nextBase64Line.lastIndex = end;
    if (end - start >= minWrapColumn)
      while (text[end - 1] !== '=' && nextBase64Line.test(text)) end = nextBase64Line.lastIndex;
    pattern.lastIndex = end;
    const encoded = text.slice(start, end).replaceAll('\\n', '');
    const decoded = Buffer.from(encoded, 'base64').toString('latin1');
    const isText = /^[\s -~]+$/.test(decoded.slice(0, 16));
    if (binaryKey.test(decoded) || (isText && holdsSecret(decoded))) ranges.push({ start, end });
  }
  return ranges;
}

function rangeOf({ 0: text, index }: RegExpExecArray): OffsetRange {
  return { start: index, end: index + text.length };
}
