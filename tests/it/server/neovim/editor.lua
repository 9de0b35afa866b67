-- What the scenarios share. It works from Neovim 0.7 on.

local editor = {}

local function text_of(buffer)
  return table.concat(vim.api.nvim_buf_get_lines(buffer, 0, -1, false), '\n')
end

function editor.wait(what, condition)
  if not vim.wait(30000, condition, 20) then
    error('no ' .. what .. ' after 30 seconds: ' .. text_of(0))
  end
end

-- Waits until any window shows a text.
function editor.expect(text)
  editor.wait(text, function()
    for _, window in ipairs(vim.api.nvim_list_wins()) do
      if text_of(vim.api.nvim_win_get_buf(window)):find(text, 1, true) then
        return true
      end
    end
  end)
end

function editor.open(path)
  vim.cmd('silent drop ' .. path)
  editor.client = editor.client or vim.lsp.start_client({ cmd = { vim.env.RF, 'lsp' }, root_dir = vim.fn.getcwd() })
  vim.lsp.buf_attach_client(0, editor.client)
end

function editor.go_to(text)
  vim.api.nvim_win_set_cursor(0, { 1, 0 })
  assert(vim.fn.search('\\V' .. text) > 0, text)
end

function editor.hover(code, expected)
  editor.go_to(code)
  vim.lsp.buf.hover()
  editor.expect(expected)
  vim.cmd('silent only')
end

function editor.definition(path, code, expected_line)
  editor.open(path)
  editor.go_to(code)
  vim.lsp.buf.definition()
  editor.wait(expected_line, function() return vim.trim(vim.api.nvim_get_current_line()) == expected_line end)
end

-- Returns the diagnostic of the current buffer whose message contains a text.
function editor.diagnostic(message)
  return vim.tbl_filter(function(it) return it.message:find(message, 1, true) end, vim.diagnostic.get(0))[1]
end

-- Goes to the diagnostic with a `message`, chooses the action with a `title`, and waits until the diagnostic is gone.
function editor.fix(message, title)
  local function diagnostic() return editor.diagnostic(message) end
  vim.ui.select = function(items, options, choose)
    choose(vim.tbl_filter(function(it) return options.format_item(it):find(title, 1, true) end, items)[1])
  end

  editor.wait(message, diagnostic)
  vim.api.nvim_win_set_cursor(0, { diagnostic().lnum + 1, diagnostic().col })
  vim.lsp.buf.code_action()
  editor.wait('end of ' .. message, function() return not diagnostic() end)
end

-- Runs a scenario, and quits with its result.
function editor.run(path)
  local ok, message = pcall(loadfile(path), editor)
  if not ok then
    io.stderr:write(message .. '\n')
    vim.cmd('cquit')
  end
  vim.cmd('qall!')
end

return editor
