/** Environment variables and exit codes, for help and the manual. */

interface Variable {
  readonly name: string;
  readonly description: string;
  /** True if only tests or our CI jobs set it. The reference describes it, but the help does not. */
  readonly isInternal?: true;
}

/** Environment variables. */
export const environment: readonly Variable[] = [
  { name: 'INVENTORY_SCRIPT_FILE', description: 'the inventory to use if none is given' },
  {
    name: 'INVENTORY_SCRIPT_INCLUDE_DISABLED',
    description: '1: treat disabled hosts like the others, also when Ansible reads the inventory',
  },
  {
    name: 'INVENTORY_SCRIPT_COMPARE_ALL',
    description:
      '1: diff also evaluates the tasks that a change cannot reach, with the same result',
    isInternal: true,
  },
  {
    name: 'INVENTORY_SCRIPT_CACHE',
    description:
      "1: cache the output of --list, also below 5,000 hosts; 0: cache neither that, even if the inventory asks for it, nor Ansible's replies",
  },
  {
    name: 'INVENTORY_SCRIPT_CACHE_DIR',
    description:
      'the cache folder; defaults to inventory-script in XDG_CACHE_HOME, or else in ~/.cache',
  },
  {
    name: 'INVENTORY_SCRIPT_GALAXY_DIR',
    description:
      "a folder with roles/ and collections/, which are read if Ansible's search paths lack them; the CI jobs set it",
    isInternal: true,
  },
  {
    name: 'INVENTORY_SCRIPT_DEBUG',
    description: '1: print the whole message of an internal error, which may contain secrets',
  },
  {
    name: 'INVENTORY_SCRIPT_PROGRESS_FD',
    description: 'the file descriptor for the progress of diff without a terminal; defaults to 2',
    isInternal: true,
  },
  { name: 'NO_COLOR', description: 'if not empty, messages are not coloured' },
  {
    name: 'FORCE_COLOR',
    description:
      'if not empty, messages are coloured even without a terminal; 0 or false turns colour off',
  },
];

export const exitCodes = [
  { code: 0, description: 'success' },
  { code: 1, description: 'the inventory has errors, or the command failed' },
  { code: 2, description: 'incorrect usage' },
  { code: 70, description: 'a bug in inventory-script' },
] as const;
