-- Uses quick fixes, hover, definitions, a rename and completion in a module and in its unit.

local editor = ...

editor.open('app/main.tf')
editor.fix('`replicas`', 'Declare the variable')
editor.expect('variable "replicas" {\n  type = number\n}')
editor.fix('`versioning_configuration`', 'Add the required arguments')
editor.expect('  versioning_configuration {\n    status = ""\n  }')

editor.hover('templatefile', 'Renders the template in a file')
editor.hover('count', 'Creates this many instances')
editor.hover('logs.id', 'object({\n  bucket  ')

editor.definition('app/main.tf', 'ingress.value', 'dynamic "ingress" {')
editor.definition('app/main.tf', 'motd.tftpl', 'Welcome')
editor.definition('app/terragrunt.hcl', 'root.hcl', '# The root.')
editor.definition('app/terragrunt.hcl', '../db', '# The database.')

editor.open('app/main.tf')
editor.go_to('prefix')
local refusal
vim.lsp.handlers['textDocument/rename'] = function(failure) refusal = failure end
vim.lsp.buf.rename('stem')
editor.wait('refusal', function() return refusal end)
assert(refusal.message:find('`deploy.sh:1`', 1, true), refusal.message)

-- The menu opens while Neovim waits for keys, so a timer leaves the insert mode.
vim.bo.omnifunc = 'v:lua.vim.lsp.omnifunc'
vim.o.completeopt = 'menuone'
vim.fn.timer_start(50, function()
  if vim.fn.pumvisible() == 1 then
    vim.api.nvim_input('<C-y><Esc>')
  end
end, { ['repeat'] = -1 })
vim.defer_fn(function() vim.api.nvim_input('<Esc>') end, 30000)

editor.go_to('count')
vim.api.nvim_feedkeys(vim.api.nvim_replace_termcodes('oname = var.<C-x><C-o>', true, false, true), 'tx!', false)
editor.expect('name = var.prefix\n')
