/** Decides where the man page and `docs/commands.md` describe each flag, so that no description appears twice. */

/**
 * @typedef {import('./manual.mjs').Manual} Manual
 * @typedef {Manual['commands'][number]} CommandUsage
 * @typedef {import('../../src/cli/arguments/help.js').HelpEntry} HelpEntry
 * @typedef {HelpEntry & { readonly name: string }} FlagEntry `name` is the long form, such as `--tag`
 */

/**
 * The flags that several commands describe in the same words, sorted by name. A flag with more than
 * one such description is listed with the most frequent one.
 * @param {Manual} manual
 * @returns {FlagEntry[]}
 */
export function listSharedFlags(manual) {
  const entries = manual.commands.flatMap((command) => listFlags(command, manual));
  const countUses = ({ term, text }) =>
    entries.filter((other) => other.term === term && other.text === text).length;
  const repeated = entries
    .filter((entry) => countUses(entry) > 1)
    .sort((first, second) => countUses(second) - countUses(first));
  const names = [...new Set(repeated.map(({ name }) => name))].sort();
  return names.map((name) => repeated.find((entry) => entry.name === name));
}

/**
 * Splits the flags of a command into those that its section describes, and the shared ones that it
 * only names. If an earlier command has the same description, the entry refers to that command.
 * @param {CommandUsage} command
 * @param {readonly FlagEntry[]} sharedFlags
 * @param {Manual} manual
 * @returns {{ described: HelpEntry[]; sharedNames: string[] }}
 */
export function splitFlags(command, sharedFlags, manual) {
  const entries = listFlags(command, manual);
  const isShared = (entry) => sharedFlags.some((shared) => isSameFlag(entry, shared));
  const described = entries
    .filter((entry) => !isShared(entry))
    .map((entry) => {
      const firstUser = manual.commands.find((candidate) =>
        listFlags(candidate, manual).some((other) => isSameFlag(entry, other)),
      );
      if (firstUser === command) return entry;
      return { term: entry.term, text: `as for \`${firstUser.name || '--list'}\`` };
    });
  const sharedNames = entries.filter(isShared).map(({ name }) => name);
  return { described, sharedNames: sharedNames.sort() };
}

/** The command's own flags, and the common flags that it describes differently from the program. */
function listFlags(command, { commands, help }) {
  const program = commands.find(({ name }) => name === '');
  const usualTexts = help.commonFlagEntries(program).map(({ text }) => text);
  return [
    ...help.commonFlagEntries(command).filter(({ text }) => !usualTexts.includes(text)),
    ...help.ownFlagEntries(command),
  ].map((entry) => ({ ...entry, name: /--[\w-]+/.exec(entry.term)[0] }));
}

function isSameFlag(first, second) {
  return first.name === second.name && first.text === second.text;
}
