/** What a newer Ansible drops, or has never read, and what to write instead. */

/** A release of ansible-core by its minor version: 19 is 2.19. */
type Minor = number;

/** A key of `ansible.cfg` that Ansible ignores. */
export interface DeadKey {
  readonly sections: readonly string[];
  readonly key: string;
  /** The key of `[defaults]` that Ansible reads. */
  readonly successor: string;
  /** The first release that ignores it. Undefined if none has read it. */
  readonly since?: Minor;
}

interface Deprecation {
  /** The first release without it, with the name of its package. */
  readonly droppedBy: string;
  readonly help: string;
}

/** A key of `[defaults]`. */
interface DeprecatedSetting extends Deprecation {
  readonly key: string;
  /** Undefined if every value is deprecated. */
  readonly values?: readonly string[];
  readonly subject: string;
}

interface RetiredTable {
  readonly deadKeys: readonly DeadKey[];
  /** The names that are written for the section `[defaults]`. Only `[DEFAULT]` is another that Ansible reads. */
  readonly deadSections: readonly string[];
  readonly settings: readonly DeprecatedSetting[];
  readonly variables: ReadonlyMap<string, Deprecation>;
  readonly injectedFacts: Pick<Deprecation, 'droppedBy'>;
  readonly templatedConditions: Deprecation;
}

export const retired: RetiredTable = {
  deadKeys: [
    {
      sections: ['defaults', 'callback_default'],
      key: 'result_format',
      successor: 'callback_result_format',
    },
    {
      sections: ['defaults'],
      key: 'callback_whitelist',
      successor: 'callbacks_enabled',
      since: 15,
    },
    { sections: ['defaults'], key: 'collections_paths', successor: 'collections_path', since: 19 },
  ],
  deadSections: ['default', 'Default', 'Defaults', 'DEFAULTS'],
  settings: [
    {
      key: 'stdout_callback',
      values: ['yaml', 'community.general.yaml'],
      subject: 'the callback `yaml`',
      droppedBy: 'community.general 12',
      help: 'replace the line with `callback_result_format = yaml`, or Ansible will not start a playbook',
    },
    {
      key: 'ansible_managed',
      subject: 'the setting `ansible_managed`',
      droppedBy: 'ansible-core 2.23',
      help: 'set the variable `ansible_managed` for the group `all`, which needs ansible-core 2.19 and fills in no fields such as `{file}`',
    },
  ],
  variables: new Map([
    ['play_hosts', { droppedBy: 'ansible-core 2.23', help: 'write `ansible_play_batch`' }],
  ]),
  injectedFacts: { droppedBy: 'ansible-core 2.24' },
  templatedConditions: {
    droppedBy: 'ansible-core 2.23',
    help: 'remove the `{{ }}`; inside a string, join the parts with `~`',
  },
};
