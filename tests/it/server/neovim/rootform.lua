-- Applies a fix, renames a symbol that another file defines, and formats on save.

local editor = ...

editor.open('rules.rf.hcl')
editor.fix('unknown concept `subnt`', 'subnet')

editor.go_to('subnet')
vim.lsp.buf.rename('segment')
editor.expect('concept.segment')

vim.api.nvim_create_autocmd('BufWritePre', {
  callback = function()
    local format = vim.lsp.buf.format or vim.lsp.buf.formatting_sync
    format()
  end,
})
vim.api.nvim_buf_set_lines(0, 0, 1, false, { 'rule    "a"   {' })
vim.cmd('silent wall')
