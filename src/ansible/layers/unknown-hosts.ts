/**
 * What takes the place of an inventory whose hosts are not known, such as that of a cloud: a few stand-ins. They get
 * `group_vars` and `host_vars` like other hosts, but the unseen inventory may give them more. It is plain data.
 */

export interface UnknownHosts {
  readonly standIns: readonly StandInHost[];
  /**
   * Variables whose default decides a condition, such as `app_enabled: false`. The unseen inventory probably sets
   * them, so a stand-in has no known value unless its own group or host gives one.
   */
  readonly switches: readonly string[];
}

export interface StandInHost {
  /** One of `base/text/stand-in-names.ts`, or the real name of a host that a play or `host_vars` names. */
  readonly name: string;
  readonly groups: readonly string[];
  /** The names of the stand-ins that it replaces, because they would get the same plays and variables. */
  readonly absorbed?: readonly string[];
  /**
   * Set for a guest, which is there only for the variables of its group or host. It joins only the plays with these
   * patterns, as they are written. In each, it counts as a member of the group that the play is for.
   */
  readonly visits?: readonly string[];
}
