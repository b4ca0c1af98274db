/**
 * Lists the third-party software in the standalone binary, as licence notices and as a bill of
 * materials.
 */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { Graphviz } from '@hpcc-js/wasm-graphviz';
import { licensesOf } from '../../build/licenses.mjs';
import { nodeVersion } from './binary.mjs';
import { manifest, root, sha256 } from './common.mjs';

const separator = `\n${'-'.repeat(78)}\n\n`;

/**
 * `{ name, version, license, text, purl }` for each component, with npm packages first and sorted. `metafile` describes the
 * bundle, and `node` is the path of the Node.js that runs it.
 */
export async function findComponents(metafile, node) {
  const packages = new Map(
    packagesOf(metafile).map((component) => [
      `pkg:npm/${component.name.replace('@', '%40')}@${component.version}`,
      component,
    ]),
  );
  const graphvizVersion = (await Graphviz.load()).version();
  return [
    ...[...packages.keys()].sort().map((purl) => ({ ...packages.get(purl), purl })),
    {
      name: 'Graphviz',
      version: graphvizVersion,
      license: 'Eclipse Public License',
      text: 'Part of @hpcc-js/wasm-graphviz.\nLicence: https://graphviz.org/license/\nSource code: https://graphviz.org/download/source/',
      purl: `pkg:generic/graphviz@${graphvizVersion}`,
    },
    {
      name: 'Node.js',
      version: nodeVersion,
      license: 'MIT',
      text: readFileSync(join(node, '../../LICENSE'), 'utf8'),
      purl: `pkg:generic/node@${nodeVersion}`,
    },
  ];
}

/**
 * Also reads the build's notices, which cover packages inside generated sources such as the report
 * page.
 */
function packagesOf(metafile) {
  const notices = [
    readFileSync(join(root, 'dist/THIRD-PARTY-LICENSES.txt'), 'utf8'),
    licensesOf(root, [metafile]),
  ].flatMap((text) => text.split(separator));
  return notices.map((notice) => {
    const [, name, version, license, text] = /^(\S+) (\S+) \((.+)\)\n\n([^]*)$/.exec(notice);
    return { name, version, license, text };
  });
}

/** The licence of the program, followed by those of its components. */
export function licencesText(components) {
  return [{ ...manifest, text: readFileSync(join(root, 'LICENSE'), 'utf8') }, ...components]
    .map(
      ({ name, version, license, text }) => `${name} ${version} (${license})\n\n${text.trim()}\n`,
    )
    .join(separator);
}

/** Generates the bill of materials for a binary, as CycloneDX 1.5 JSON. */
export function sbomText(components, binary) {
  const describe = ({ name, version, license, purl }) => ({
    type: 'library',
    'bom-ref': purl,
    name,
    version,
    purl,
    licenses: [{ license: license.includes(' ') ? { name: license } : { id: license } }],
  });
  const purl = `pkg:generic/${basename(binary)}@${manifest.version}`;
  const sbom = {
    bomFormat: 'CycloneDX',
    specVersion: '1.5',
    version: 1,
    metadata: {
      component: {
        ...describe({ ...manifest, purl }),
        type: 'application',
        hashes: [{ alg: 'SHA-256', content: sha256(binary) }],
      },
    },
    components: components.map(describe),
    dependencies: [{ ref: purl, dependsOn: components.map((component) => component.purl) }],
  };
  return `${JSON.stringify(sbom, null, 2)}\n`;
}
