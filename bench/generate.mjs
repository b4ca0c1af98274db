/**
 * Inventories for benchmarks. They are the same on every machine: the random sequence is fixed.
 * Shapes: `fleet` (each host has a site, a role and an environment, which set 20 variables), `tags` (40 tags with 11 variables
 * each; each host has 10 random ones, so almost no two hosts are alike), `vars` (each host sets 20 variables itself), `services`
 * (40 services with 4 components; each host has 6 random ones), `maps` (like `fleet`, but the 20 variables are small maps).
 */

/** A small linear congruential generator. */
function sequence(seed) {
  let state = seed;
  return (below) => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 4294967296) * below);
  };
}

const tagCount = 40;
const tagsOfHost = { tags: 10, vars: 1, services: 6 };

/** The data of a shape: tags with their variables as YAML text, and hosts with tags, address and variables. */
export function describeShape(shape, count) {
  if (shape === 'fleet') return describeFleet(count);
  if (shape === 'maps') return describeMaps(count);
  const pick = sequence(7);
  const tags = Array.from({ length: tagCount }, (_, order) => ({
    name: `t${order}`,
    order,
    vars: tagVars(order),
  }));
  const hosts = Array.from({ length: count }, (_, index) => {
    const chosen = new Set();
    while (chosen.size < tagsOfHost[shape]) chosen.add(`t${pick(tagCount)}`);
    return {
      name: `host${index}.example.org`,
      tags: [...chosen],
      address: addressOf(index),
      vars: shape === 'vars' ? hostVars(index) : [],
    };
  });
  return { tags, hosts };
}

/** 8 sites, 12 roles and 3 environments, each a tag, as in an ordinary fleet. */
function describeFleet(count) {
  const pick = sequence(7);
  const kinds = [
    ['site', 8, 6],
    ['role', 12, 8],
    ['env', 3, 6],
  ];
  const tags = kinds.flatMap(([kind, size, variables], level) =>
    Array.from({ length: size }, (_, index) => ({
      name: `${kind}${index}`,
      order: level * 10,
      vars: Array.from({ length: variables }, (_, variable) => [
        `${kind}_setting_${variable}`,
        byTurns(variable, [
          index * 100 + variable,
          `"value of ${kind}${index}"`,
          `[${kind}${index}, x${variable}]`,
        ]),
      ]),
    })),
  );
  const hosts = Array.from({ length: count }, (_, index) => ({
    name: `host${index}.example.org`,
    tags: kinds.map(([kind, size]) => `${kind}${pick(size)}`),
    address: addressOf(index),
    vars: [],
  }));
  return { tags, hosts };
}

/** The hosts of `fleet`; each variable is a map of four entries, one of them a list. */
function describeMaps(count) {
  const { tags, hosts } = describeFleet(count);
  return {
    tags: tags.map((tag) => ({
      ...tag,
      vars: tag.vars.map(([name], index) => [
        name,
        `{name: ${tag.name}_${index}, size: ${index * 10}, enabled: true, servers: [a.${tag.name}.example.org, b.${tag.name}.example.org]}`,
      ]),
    })),
    hosts,
  };
}

function addressOf(host) {
  return `10.${(host >> 16) & 255}.${(host >> 8) & 255}.${host & 255}`;
}

/** The YAML text of an inventory with `count` hosts in one of the shapes; `variables` is the value of that setting. */
export function generate(shape, count, variables = 'hosts') {
  const { tags, hosts } = describeShape(shape, count);
  const lines = ['plugin: inventory-script'];
  if (variables !== 'hosts') lines.push('ansible:', `  variables: ${variables}`);
  lines.push('tags:');
  for (const tag of tags) {
    lines.push(`  ${tag.name}:`, `    order: ${tag.order}`);
    if (shape === 'services') lines.push(`    services: {s${tag.order}: {}}`);
    lines.push('    vars:', ...tag.vars.map(([name, value]) => `      ${name}: ${value}`));
  }
  if (shape === 'services')
    lines.push('services:', ...tags.flatMap((tag) => serviceLines(tag.order)));
  lines.push('hosts:');
  for (const host of hosts) {
    lines.push(
      `  - name: ${host.name}`,
      `    tags: [${host.tags.join(', ')}]`,
      `    transport: {type: ssh, host: ${host.address}, user: admin}`,
    );
    if (host.vars.length > 0)
      lines.push('    vars:', ...host.vars.map(([name, value]) => `      ${name}: ${value}`));
  }
  return `${lines.join('\n')}\n`;
}

/**
 * The hosts of `fleet` as a mixed fleet has them: each site's tag has the transport, with a bastion, and
 * every tenth host has an amendment.
 */
export function generateSites(count) {
  const { hosts } = describeFleet(count);
  const amendments = hosts
    .filter((_, index) => index % 10 === 0)
    .map(({ name }, index) => {
      const change = byTurns(index, [
        'vars: {channel: canary}',
        'transport: {port: 2222}',
        'disabled: new disk',
      ]);
      return `  - {name: ${name}, amends: true, ${change}}\n`;
    });
  const withTransport = (line, site) => {
    const gate = hosts.find(({ tags }) => tags.includes(site)).name;
    return `${line}\n    transport: {type: ssh, user: admin, proxy_jump: {host: ${gate}}}`;
  };
  const text = generate('fleet', count)
    .replace(/\{type: ssh, (host: [\d.]+), user: admin\}/g, '{$1}')
    .replace(/^ {2}(site\d+):$/gm, withTransport);
  return text + amendments.join('');
}

/** The shape `fleet`, but each tag lists its hosts. They are in reverse, so that the groups differ from the order of the file. */
export function generateLists(count) {
  const { hosts } = describeFleet(count);
  const withList = (line, tag) => {
    const members = hosts.filter(({ tags }) => tags.includes(tag)).reverse();
    return [line, '    hosts:', ...members.map(({ name }) => `      - ${name}`)].join('\n');
  };
  return generate('fleet', count)
    .replace(/^ {4}tags: .*\n/gm, '')
    .replace(/^ {2}((?:site|role|env)\d+):$/gm, withList);
}

function tagVars(tag) {
  const own = Array.from({ length: 7 }, (_, index) => [
    `own_${tag}_${index}`,
    `value ${index} of tag ${tag}`,
  ]);
  const common = Array.from({ length: 3 }, (_, index) => [
    `common_${index}`,
    `[${tag}, "x${index}"]`,
  ]);
  return [['shared', `{from: t${tag}, by_tag: {t${tag}: true}}`], ...own, ...common];
}

function hostVars(host) {
  return Array.from({ length: 20 }, (_, index) => [
    `var_${index}`,
    byTurns(index, [host + index, `"text ${index} of host ${host}"`, `[a${host}, b${index}]`]),
  ]);
}

/** Cycles through a number, a string and a list. */
function byTurns(index, values) {
  return values[index % values.length];
}

function serviceLines(service) {
  return [
    `  s${service}:`,
    `    order: ${service}`,
    `    binaries: {package: {type: rpm, package: app${service}}}`,
    '    configs:',
    `      main: {path: /etc/app${service}.conf, mode: "0644", template: {file: templates/app.j2}}`,
    `      extra: {path: /etc/app${service}.d/extra.conf, template: {inline: "x = {{ x }}"}}`,
    `    processes: {web: {type: systemd, unit: app${service}.service, restart_on: [binary.package, config.main]}}`,
  ];
}
