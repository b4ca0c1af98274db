/**
 * The names of the hosts that stand in for unknown ones. Such a name says what is known about the host: `⟦web⟧` is a
 * host of the group `web`, and `⟦web:&prod⟧` one that is also in `prod`. `⟦web⟧db1` is `db1`, if that is in `web`.
 */

interface StandInName {
  readonly groups: readonly string[];
  /** Empty if the name of the host is not known. */
  readonly host: string;
}

/** A host that is in no group which a play names. */
export const hostOfNoGroup = '⟦all⟧';

/** Takes the place of a list that has every host. */
export const anyHost = '⟦*⟧';

/** The name of the made-up file that has the stand-ins. */
export const standInSource = '⟦stand-ins⟧';

export function nameStandIn(groups: readonly string[], host = ''): string {
  return `⟦${groups.join(':&')}⟧${host}`;
}

export function isStandInName(name: string): boolean {
  return name.startsWith('⟦');
}

export function readStandInName(name: string): StandInName {
  const end = name.lastIndexOf('⟧');
  return { groups: name.slice(1, end).split(':&'), host: name.slice(end + 1) };
}

/** The path of a variable without the stand-in that has it: `hostvars.⟦db⟧.port` becomes `port`. */
export function withoutStandIn(path: string): string {
  return path.replace(/^hostvars(?:\.|\[["'])⟦[^⟧]*⟧(?:["']\])?\.?(?=.)/, '');
}

/** The name of the missing source of a project that names none. */
export const noInventory = '⟦no inventory⟧';
