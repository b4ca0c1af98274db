/** An inventory and its adjacent files, reached through symbolic links. */

export const inventory = `#!/usr/bin/env inventory-script
plugin: inventory-script
include: [common.yaml, "tags/*.yaml"]
secret_sources: {default: {type: yaml, file: secrets.yaml}}
upstreams: {net: {source: net}}
hosts:
  - name: web1
    tags: [web]
    transport: {type: ssh, host: 192.0.2.1, identity_file: keys/id}
services:
  app: {order: 1, file: app.yaml}
  inline:
    order: 2
    configs:
      c: {path: /etc/inline, template: {file: templates/inline.j2}}
`;

export const files: Readonly<Record<string, string>> = {
  'inventory.yaml': inventory,
  'common.yaml': 'tags: {base: {order: 1, vars: {id: "${net.id}"}}}\n',
  'tags/web.yaml': 'tags: {web: {order: 2, includes: [base], services: {app: {}, inline: {}}}}\n',
  'app.yaml': 'configs: {c: {path: /etc/app, template: {file: templates/app.j2}}}\n',
  'templates/app.j2': 'app\n',
  'templates/inline.j2': 'inline\n',
  'secrets.yaml': 'x: 1\n',
  'keys/id': 'key\n',
  'net/inventory.yaml': 'hosts: []\nexports: {id: {value: net-1}}\n',
};
