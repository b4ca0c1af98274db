/** The topic of each code prefix, in the order of the page. */
const sections = {
  load: 'finding and reading files',
  syntax: 'the text of one file',
  schema: 'the shape of one file',
  types: 'types and declared variables',
  upstream: 'values of other inventories',
  source: 'host sources, their records and their snapshots',
  state: 'applied values and where they are stored',
  check: 'definitions and references, including unused ones',
  resolve: 'the resolved values of the selected hosts',
  lint: 'unused and suspicious configuration (`inventory-script lint` and the editor)',
  ansible: 'host patterns (`inventory-script hosts`)',
  report: 'lists, pages and files that commands write (`hosts`, `graph`, `report`)',
  import: 'converting ordinary inventories to typed ones (`inventory-script import`)',
  eject: 'converting typed inventories to ordinary ones (`inventory-script eject`)',
};

/**
 * Generates `docs/codes.md`: a table for each code prefix, followed by the catalogue entry of each code.
 * @param {Readonly<Record<string, { readonly severity: string }>>} codes
 * @param {{ summarizeCode(code: string): string; markdownOfCode(code: string): string; anchorOfCode(code: string): string }} catalogue
 * @returns {string}
 */
export function codesPage(codes, catalogue) {
  const undescribed = Object.keys(codes).find((code) => !(code.split('/')[0] in sections));
  if (undescribed !== undefined)
    throw new Error(`describe the prefix of \`${undescribed}\` in scripts/build/codes-page.mjs`);
  const parts = Object.keys(sections).map((folder) => {
    const sectionCodes = Object.keys(codes).filter((code) => code.startsWith(`${folder}/`));
    const rows = sectionCodes.map(
      (code) =>
        `| [\`${code}\`](#${catalogue.anchorOfCode(code)}) | ${codes[code].severity} | ${catalogue.summarizeCode(code).replaceAll('|', '\\|')} |`,
    );
    const entries = sectionCodes.map(
      (code) => `### ${code}\n\n*${codes[code].severity}* · ${catalogue.markdownOfCode(code)}`,
    );
    return `## ${folder}: ${sections[folder]}\n\n| code | severity | meaning |\n|---|---|---|\n${rows.join('\n')}\n\n${entries.join('\n')}`;
  });
  return `${introduction}\n${parts.join('\n')}`;
}

const introduction = `# Codes

Every message ends with its code. For each code, this page explains the problem, shows an example, and describes the fix.
\`inventory-script explain CODE\` prints the same text. \`validate --strict\` turns every warning into an error.

Examples without a file name are \`inventory.yaml\`. Unless an example shows another command, \`inventory-script validate\` reports the
code, or \`lint\` for codes that start with \`lint/\`. The example after **Fix** is the corrected one.
`;
