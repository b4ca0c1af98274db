/** The topic of each code prefix, in the order of the page. */
const sections = {
  load: 'finding and reading files',
  syntax: 'the YAML syntax of a file',
  schema: 'the fields of a file',
  types: 'types and declared variables',
  upstream: 'values of other inventories',
  source: 'host sources, their records and their snapshots',
  state: 'the values that `apply` publishes, and where they are stored',
  check: 'the definitions of a typed inventory, whether or not a host uses them',
  resolve: 'the values, groups, services and connections that hosts end up with',
  lint: 'mistakes and unused configuration in inventories, playbooks, roles and templates',
  ansible:
    'host patterns, inventories that are used together, and values that a play may see differently',
  report: 'the output of commands such as `get`, `hosts` and `report`',
  import: 'reading ordinary inventories, and converting them to typed ones',
  eject: 'converting typed inventories to ordinary ones (`inventory-script eject`)',
};

/**
 * Generates `docs/codes.md`: for each code prefix, links to its codes and then their catalogue entries.
 * @param {Readonly<Record<string, { readonly severity: string }>>} codes
 * @param {{ describeSeverity(code: string): string; markdownOfCode(code: string): string; anchorOfCode(code: string): string }} catalogue
 * @returns {string}
 */
export function codesPage(codes, catalogue) {
  const undescribed = Object.keys(codes).find((code) => !(code.split('/')[0] in sections));
  if (undescribed !== undefined)
    throw new Error(`describe the prefix of \`${undescribed}\` in scripts/build/codes-page.mjs`);
  const parts = Object.keys(sections).map((folder) => {
    const sectionCodes = Object.keys(codes).filter((code) => code.startsWith(`${folder}/`));
    const links = sectionCodes.map(
      (code) => `[${code.slice(folder.length + 1)}](#${catalogue.anchorOfCode(code)})`,
    );
    const entries = sectionCodes.map(
      (code) =>
        `### ${code}\n\n*${catalogue.describeSeverity(code)}* · ${catalogue.markdownOfCode(code)}`,
    );
    return `## ${folder}: ${sections[folder]}\n\n${links.join(',\n')}\n\n${entries.join('\n')}`;
  });
  return `${introduction}\n${parts.join('\n')}`;
}

const introduction = `# Codes

Every message ends with its code. For each code, this page explains the problem, shows an example, and describes the fix.
\`inventory-script explain CODE\` prints the same text. \`validate --strict\` turns every warning into an error.

Examples without a file name are \`inventory.yaml\`. Unless an example shows another command, \`inventory-script validate\` reports the
code, or \`lint\` for codes that start with \`lint/\`. The example after **Fix** is the corrected one.

The entries use these terms:

| Term | Meaning |
|---|---|
| typed inventory, ordinary inventory | an inventory in [this program's format](format.md); one in Ansible's own formats |
| [tag](format.md#tags) | a group with variables; of two tags that set a variable, the one with the higher \`order\` wins |
| [transport](format.md#transports) | the settings with which Ansible connects to a host |
| [service](format.md#services), component | something to install and run on a host; one of its packages, files, processes or roles |
| [amendment](format.md#amendments) | an entry with \`amends\`, which changes a host or tag that is defined elsewhere |
| [host source](host-sources.md), record, snapshot | a table or system that hosts come from; its data on one machine; the copy of the records that \`refresh\` saves |
| [export](format.md#values-of-other-inventories), upstream | a value that an inventory offers to others; an inventory whose exports another one uses |
| [state](state.md), applied | the file in which \`apply\` publishes the exports of an inventory; published in that file |
`;
