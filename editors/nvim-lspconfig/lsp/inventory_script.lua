---@brief
---
--- https://example.invalid/inventory-script
---
--- Language server for Ansible projects: the value of a variable on each host, navigation, completion and lint
--- findings, in playbooks, roles, templates and inventories. It ignores the files of other tools.
---
--- Install the program from its release files, as its `docs/install.md` describes.
---
--- Neovim has no file type for most templates, and for files without an extension. To add them:
---
--- ```lua
--- vim.filetype.add({
---   extension = { j2 = 'jinja' },
---   filename = { hosts = 'dosini', inventory = 'dosini', production = 'dosini', staging = 'dosini' },
---   pattern = {
---     ['.*/group_vars/.*'] = 'yaml',
---     ['.*/host_vars/.*'] = 'yaml',
---     ['.*/roles/.*/templates/.*'] = 'jinja',
---   },
--- })
--- vim.lsp.enable('inventory_script')
--- ```

---@type vim.lsp.Config
return {
  cmd = { 'inventory-script', 'lsp' },
  filetypes = { 'yaml', 'yaml.ansible', 'jinja', 'dosini' },
  -- With `.git` first, all inventories of a repository share one server, and a rename reaches them all.
  root_markers = { '.git', 'ansible.cfg', 'inventory.yaml', 'inventory.yml' },
}
