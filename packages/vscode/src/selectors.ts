/** Which documents the language server gets. It decides itself whether they belong to Ansible. */

/** The languages in which typed inventories are edited. */
export const yamlSelector = ['yaml', 'ansible'].map((language) => ({ scheme: 'file', language }));

/** The editor's globs cannot repeat a class of characters, so each length is an alternative. */
const withoutExtension = Array.from({ length: 40 }, (_, index) => '[^.]'.repeat(index + 1));

const projectPatterns = [
  '**/*.{yml,yaml,j2,ini}',
  '**/{templates,group_vars,host_vars,inventory,inventories,environments}/**',
  '**/roles/**/{defaults,vars}/**',
  '**/{ansible.cfg,hosts.*,inventory.*,*.hosts,*.inventory}',
  `**/{${withoutExtension.join(',')}}`,
];

/** The other files of a project are selected by their path, because they can be in any language. */
export const projectSelector = [
  ...yamlSelector,
  ...projectPatterns.map((pattern) => ({ scheme: 'file', pattern })),
];
