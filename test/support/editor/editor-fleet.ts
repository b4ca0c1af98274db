/** An inventory with an upstream, opened in an editor. */
import { edit, type Editing } from './editing.js';

const network = `types:
  VpcId: {type: string, pattern: "^vpc-"}
exports:
  vpc_id: {type: VpcId}
  dns: {type: list<ip>, value: [192.0.2.53]}
  db: {type: {host: hostname, port: port}, value: {host: db1.example.org, port: 5432}}
  port: {value: 443}
  ports: {type: map<port>, value: {a: 1, x.y: 2}}
  token: {type: string, sensitive: true, value: x}
hosts: []
`;

const services =
  'binaries:\n  tool: {type: deb, package: app}\nconfigs:\n  main: {path: /etc/app.conf, template: {file: templates/app.j2}}\nprocesses:\n  web: {type: systemd, unit: app.service, restart_on: [binary.tool, config.main]}\n';

export const base =
  'tags:\n  base: {order: 0, description: every host, vars: {ntp: pool, vmango: {name: Base}}}\n';

const fleet = `include: [common.yaml]
upstreams:
  network: {source: network}
types:
  Env: {enum: [dev, prod]}
variables:
  env: Env
  vmango.port: {type: port, required: true}
vars: {env: dev}
tags:
  home: {order: 20, includes: [base], services: {app: {}}, vars: {vmango: {name: Home, port: "\${network.port}"}}}
services:
  app: {order: 1, file: services/app.yaml}
exports:
  region: {value: eu}
hosts:
  - {name: "web[1:2]", tags: [home]}
  - {name: gena, tags: [base]}
`;

export const files = {
  'inventory.yaml': fleet,
  'common.yaml': base,
  'services/app.yaml': services,
  'services/templates/app.j2': 'x',
  'network/inventory.yaml': network,
};

export function editing(name: keyof typeof files, from: string, to: string): Editing {
  const text: string = files[name];
  if (!text.includes(from)) throw new Error(`no ${from} in ${name}`);
  return edit({ ...files, [name]: text.replace(from, () => to) });
}
