/** Numbers for lists of hosts. */

/** Assigns numbers to lists of names: equal lists have the same number. */
export function hostSets(): (hosts: readonly string[]) => number {
  const setByHosts = new Map<readonly string[], number>();
  const byText = new Map<string, number>();
  return (hosts) => {
    let set = setByHosts.get(hosts);
    if (set === undefined) {
      const text = hosts.join(' ');
      set = byText.get(text) ?? byText.size;
      byText.set(text, set);
      setByHosts.set(hosts, set);
    }
    return set;
  };
}
