-- Prints what a user of Neovim sees with the recipe from the manual: diagnostics, a completed reference, a jump, a rename,
-- and a hover in each of the files in `HOVERED_FILES`.
local function say(line) io.stdout:write(line .. '\n') end

-- Keys are only read while the editor is idle, so waiting yields to it.
local function wait(what, condition)
  for _ = 1, 6000 do
    if condition() then return end
    coroutine.yield()
  end
  error('timed out waiting for ' .. what)
end

local function menu() return vim.fn.complete_info({ 'items', 'pum_visible' }) end
local function last_line(file) return vim.fn.getbufline(file, '$')[1] or '' end
local function clients() return vim.tbl_values((vim.lsp.get_clients or vim.lsp.get_active_clients)()) end

local session = coroutine.create(function()
  vim.cmd('edit web/inventory.yaml')
  wait('diagnostics', function() return #vim.diagnostic.get(0) > 0 end)
  for _, diagnostic in ipairs(vim.diagnostic.get(0)) do say('diagnostic on line ' .. diagnostic.lnum + 1) end

  vim.o.completeopt = 'menuone,noinsert'
  vim.api.nvim_input('GA<C-x><C-o>')
  wait('the menu', function() return menu().pum_visible == 1 end)
  for _, item in ipairs(menu().items) do say('offered ' .. item.abbr) end
  vim.api.nvim_input('<C-y><Esc>')
  wait('the completion', function() return vim.fn.mode() == 'n' and #vim.diagnostic.get(0) == 0 end)
  say('completed' .. last_line('%'))

  vim.fn.search('vpc_id', 'b')
  vim.lsp.buf.definition()
  wait('the jump', function() return vim.fn.expand('%:.') == 'network/inventory.yaml' end)
  say('defined on line ' .. vim.fn.line('.') .. ' of ' .. vim.fn.expand('%:.'))

  wait('the server', function() return vim.lsp.buf_is_attached(0, clients()[1].id) end)
  vim.lsp.buf.rename('vpc')
  wait('the rename', function() return last_line('db/inventory.yaml') ~= '' end)
  say('renamed' .. last_line('db/inventory.yaml'))

  for file in vim.env.HOVERED_FILES:gmatch('%S+') do
    vim.cmd('hide edit ' .. file)
    wait('the server in ' .. file, function() return vim.lsp.buf_is_attached(0, clients()[1].id) end)
    vim.fn.search('_port')
    local answer
    local params = vim.lsp.util.make_position_params(0, 'utf-16')
    vim.lsp.buf_request(0, 'textDocument/hover', params, function(_, hover) answer = vim.inspect(hover) end)
    wait('the hover', function() return answer end)
    say(file .. ' shows ' .. (answer:match('80%d%d') or answer))
  end
  say('servers ' .. #clients())
end)

local function resume()
  local ok, message = coroutine.resume(session)
  if not ok then say(message) end
  if coroutine.status(session) == 'dead' then vim.cmd('qall!') else vim.defer_fn(resume, 20) end
end
vim.schedule(resume)
