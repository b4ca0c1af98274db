---@brief
---
--- https://example.invalid/inventory-script
---
--- Language server for the typed Ansible inventories of inventory-script. It ignores other YAML files.
---
--- Install the program from its release files, as its `docs/install.md` describes.

---@type vim.lsp.Config
return {
  cmd = { 'inventory-script', 'lsp' },
  filetypes = { 'yaml', 'yaml.ansible' },
  -- With `.git` first, all inventories of a repository share one server, and a rename reaches them all.
  root_markers = { '.git', 'inventory.yaml', 'inventory.yml' },
}
