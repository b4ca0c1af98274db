/** Building blocks for inventories with many errors. */

export const range = (count) => Array.from({ length: count }, (_, index) => index);
export const head = 'plugin: inventory-script\n';
export const validate = ['validate', 'FILE'];
export const lint = ['-i', 'FILE', 'lint'];
export const oneHost = 'hosts: [{name: h}]\n';

/** Generates a YAML section with `count` entries. `linesOf` returns the lines for an index. */
export function section(name, count, linesOf, indent = '  ') {
  return `${name}:\n${range(count)
    .map((number) => `${indent}${[linesOf(number)].flat().join(`\n${indent}`)}\n`)
    .join('')}`;
}

export function hosts(count, fieldsOf = () => '') {
  return section('hosts', count, (number) => `- {name: h${number}${fieldsOf(number)}}`);
}

export function oneHostWith(tags) {
  return `hosts:\n  - name: h\n    tags:\n${tags.map((tag) => `      - ${tag}\n`).join('')}`;
}

/** One host with `count` tags, each of which assigns a different service. */
export function services(count, serviceOf) {
  return (
    oneHostWith(range(count).map((number) => `t${number}`)) +
    section('tags', count, (number) => `t${number}: {services: {s${number}: {}}}`) +
    section('services', count, (number) => `s${number}: ${serviceOf(number)}`)
  );
}

export const config = (path) => `configs: {c: {path: ${path}, template: {inline: ""}}}`;

export const graphOfTags = (count) =>
  hosts(1, () => ', tags: [t0-0]') +
  section('tags', count / 4, (layer) =>
    range(4).map(
      (number) =>
        `t${layer}-${number}: {order: ${count - layer}, includes: [${layer + 1 < count / 4 ? range(4).map((next) => `t${layer + 1}-${next}`) : ''}]}`,
    ),
  );
