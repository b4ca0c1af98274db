/** Finds the passwords that nothing names, but that a program or a protocol expects in a certain place. */
import type { OffsetRange } from '../source/ranges.js';
import type { CommandReader } from './command-values.js';
import type { SecretRange } from './redact-text.js';

const argument = String.raw`((?:"[^"\r\n]{1,200}"){1,9}|(?:'[^'\r\n]{1,200}'){1,9}|["']?[^\s"']+)`;
const flags = String.raw`\b[^\r\n|;&]{0,200}? `;
const word = String.raw`[^\s-]\S{0,199} +`;

/** Places in a command line. Each pattern ends with the group for the password. */
const inCommands = [
  String.raw`\b(?:mysql|mariadb)(?:dump|-?admin)?${flags}-p${argument}`,
  String.raw`\b(?:sshpass |(?:docker|podman) login${flags})-p[ =]?${argument}`,
  String.raw`\bredis-cli${flags}-a ${argument}`,
  String.raw`\bldap(?:search|add|modify|delete)${flags}-w ${argument}`,
  String.raw`\bcurl${flags}(?:-u ?|--user[ =])["']?[^\s:]{1,99}:${argument}`,
  String.raw`\bsnmp(?:bulk)?(?:walk|get|getnext|set|trap|table)${flags}-c ?${argument}`,
  String.raw`\bsmbclient${flags}-U ?["']?[^\s%]{1,99}%${argument}`,
];

/** The same for passwords that may follow one of those above in the same command. */
const inSubcommands = [
  String.raw`\b(?:mysql|mariadb-)admin${flags}password +${argument}`,
  String.raw`\brabbitmqctl${flags}(?:add_user|change_password|authenticate_user) +${word}${argument}`,
  String.raw`\bhtpasswd +(?:-\w{1,9} +){0,4}?-(?=[a-zA-Z]{0,8}n)[a-zA-Z]{0,8}b\w{0,8} +${word}${argument}`,
  String.raw`\bhtpasswd +(?:-\w{1,9} +){0,4}?-[a-zA-Z]{0,8}b\w{0,8} +(?:-\w{1,9} +){0,4}${word}${word}${argument}`,
];

/** Places in other text. */
const inTexts = [
  String.raw`\b(?:IDENTIFIED|identified) (?:\w{1,9} \w{1,40} )?(?:BY|by) ${argument}`,
  String.raw`\bBearer (?=[a-z]{0,99}[A-Z\d])([\w.~+/=-]{8}[\w.~+/=-]*)`,
  String.raw`(?<=^|["']|[:-] )(?:Bearer|Basic(?= \w[a-z]{0,99}[A-Z\d])) ([\w.~+/=-]+)(?![^\r\n"'])`,
  // HAProxy, and the communities of SNMP.
  String.raw`\bstats[ \t]{1,99}auth[ \t]{1,99}[^:\r\n]{1,99}:${argument}`,
  String.raw`\binsecure-password[ \t]{1,99}${argument}`,
  String.raw`(?:\b(?:r[ow]|trap)community6?|\bsnmp-server community|\bset (?:service )?snmp community)[ \t]{1,99}${argument}`,
  String.raw`\b(?:com2sec6?[ \t]{1,99}\S{1,99}|trap2?sink|informsink)[ \t]{1,99}\S{1,99}[ \t]{1,99}${argument}`,
  String.raw`\bsnmp-server host [^\r\n]{1,99}? version (?:1|2c) ${argument}`,
  String.raw`\bjdbc:oracle:\w{1,9}:\w{1,99}/([^\s@]{1,200})(?=@)`,
  String.raw`\b(?:Pwd|PWD|Password)=\{([^{}\r\n]{1,200})(?=\})`,
  String.raw`\w:([^\s@:]{1,200})(?=@(?:tcp|unix)\()`,
];

const searches = [inCommands, inSubcommands, inTexts].map((patterns) => ({
  pattern: new RegExp(patterns.join('|'), 'g'),
  isCommand: patterns !== inTexts,
}));

const anyPlace = new RegExp(searches.map(({ pattern }) => pattern.source).join('|'));

/** The ranges may hold templates and variables of the shell. */
export function findProgramSecrets(text: string, commands: CommandReader): readonly SecretRange[] {
  const secrets: SecretRange[] = [...findPiped(text, commands)];
  if (!anyPlace.test(text)) return secrets;
  for (const { pattern, isCommand } of searches) {
    pattern.lastIndex = 0;
    for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
      const written = match.slice(1).join('');
      const end = pattern.lastIndex;
      const start = end - written.length;
      const quotes = Number(/^(["']).*\1$/.test(written));
      const plain = { start: start + quotes, end: end - quotes };
      const secret = isCommand
        ? commands.delimit({ name: match.index, start, form: 'argument', plain })
        : plain;
      secrets.push(secret);
      pattern.lastIndex = Math.max(start + 1, secret.end);
    }
  }
  return secrets;
}

/** The programs that read a password from their input. */
const receiver = String.raw`\bchpasswd\b|\bpasswd [^\r\n|;&]{0,99}?--stdin\b|--password-stdin\b|\bsudo -S\b`;
const hasReceiver = new RegExp(receiver);

/** The group is what the program gets. That of `echo` may have a quote with several lines, but no further `echo`. */
const piped = new RegExp(
  [
    String.raw`\b(?:echo|printf)(?: -[neE]{1,3})? ((?:(?![;&|\n]\s{0,99}(?:echo|printf) )(?:.|\n(?=\s{0,99}[\w.-]{1,99}:))){1,500}?)` +
      String.raw`\|(?:[ \t]{0,9}\\\n)?[^|;&\r\n]{0,99}?(?:${receiver})`,
    String.raw`(?:${receiver})[^\r\n|;&<]{0,99}<<< ?(.+)`,
  ].join('|'),
  'dg',
);

/** The passwords that `echo`, a here-string or a here-document gives to such a program. */
function findPiped(text: string, commands: CommandReader): readonly OffsetRange[] {
  if (!hasReceiver.test(text)) return [];
  const ofLines = [...text.matchAll(piped)].flatMap(({ 0: whole, indices }) => {
    const [start = 0, end = 0] = indices?.[1] ?? indices?.[2] ?? [];
    const printed = text.slice(start, end).trimEnd();
    const quotes = Number(/^(["'])[^]*\1$/.test(printed));
    return listPasswords(
      text,
      { start: start + quotes, end: start + printed.length - quotes },
      whole,
    );
  });
  const ofDocuments = commands.scan().documents.flatMap((document) => {
    const head = text.slice(document.head.start, document.head.end);
    return hasReceiver.test(head) ? listPasswords(text, document, head) : [];
  });
  return [...ofLines, ...ofDocuments];
}

/** Each line of the input of a command is a password. For `chpasswd`, it starts with a user, who is no secret. */
function listPasswords(text: string, input: OffsetRange, command: string): readonly OffsetRange[] {
  const line = command.includes('chpasswd') ? /(?=\S)(?:[^:\r\n]{0,99}:)?(.+)/dg : /(\S.*)/dg;
  return Array.from(text.slice(input.start, input.end).matchAll(line), ({ indices }) => {
    const [start = 0, end = 0] = indices?.[1] ?? [];
    return { start: input.start + start, end: input.start + end };
  });
}
