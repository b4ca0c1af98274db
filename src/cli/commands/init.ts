/** `init [DIR]`: creates a project, or sets up the plugin or the link in one that exists. */
import { defineCommand } from '../arguments/define-command.js';
import { runInit } from '../init/run-init.js';

export const initCommand = defineCommand({
  name: 'init',
  summary:
    'create a commented inventory.yaml, an ansible.cfg, and a .gitignore, and set up the plugin',
  operands: {
    DIR: {
      description: 'the folder to write to; defaults to the working directory',
      isOptional: true,
      offers: 'folders',
    },
  },
  flags: {
    link: {
      kind: 'boolean',
      description:
        'also put a link to the program next to the inventory, for ansible-playbook -i inventory-script; if an inventory exists, create only the link',
    },
    plugin: {
      kind: 'boolean',
      description:
        'set up the inventory plugin even if ansible.cfg exists, by adding to that file; if an inventory exists, do only that',
    },
  },
  examples: [
    'inventory-script init fleet',
    'inventory-script init --plugin',
    'inventory-script init --link',
  ],
  prints: 'text',
  isAboutInventory: false,
  isQuick: true,
  run: ({ system, scriptPath, file }, { DIR: directory, link, plugin }) =>
    runInit(system, { directory, plugin, link: link ? { scriptPath, file } : undefined }),
});
