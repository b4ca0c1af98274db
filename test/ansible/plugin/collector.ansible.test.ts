/** The plugin hides a large inventory from Python's garbage collector, and leaks nothing by that. */
import { expect } from 'chai';
import { ansibleVersions, quietly, tool } from '../../support/ansible.js';
import { pluginConfig, withCollection, writeFolder } from '../../support/plugin.js';

const readTwice = `
import gc, json, weakref
import ansible.plugins.loader
from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader

getattr(ansible.plugins.loader, "init_plugin_loader", lambda: None)()
manager = InventoryManager(DataLoader(), ["plugin.yml"])
first = weakref.ref(manager.hosts["web0001"])
manager.refresh_inventory()
gc.collect()
host = manager.hosts["web0001"]
print(json.dumps({
    "collects": gc.isenabled(),
    "searchesHosts": any(each is host for each in gc.get_objects()),
    "keepsOldHosts": first() is not None,
}))
`;

for (const ansible of await ansibleVersions())
  it(`the garbage collector skips a large inventory until it is refreshed, on ${ansible.label}`, async () => {
    const cwd = writeFolder({
      'inventory.yaml': 'hosts: [{name: "web[0001:1000]"}]\n',
      'plugin.yml': `${pluginConfig}executable: ${tool}\n`,
    });
    const output = await quietly(ansible, 'python', ['-c', readTwice], {
      cwd,
      env: withCollection,
    });
    expect(JSON.parse(output)).to.deep.equal({
      collects: true,
      searchesHosts: false,
      keepsOldHosts: false,
    });
  });
