-- Types into a module, a unit, a test and a policy, and asks for help on the way.

local editor = ...

-- Puts unfinished `lines` at the end of a file, checks the first completion there, and takes the lines back.
local function completes(path, lines, expected)
  editor.open(path)
  local length = vim.api.nvim_buf_line_count(0)
  vim.api.nvim_buf_set_lines(0, length, length, false, lines)

  local params = {
    textDocument = { uri = vim.uri_from_bufnr(0) },
    position = { line = length + #lines - 1, character = #lines[#lines] },
  }
  local items = vim.lsp.buf_request_sync(0, 'textDocument/completion', params, 30000)[editor.client].result
  table.sort(items, function(a, b) return (a.sortText or a.label) < (b.sortText or b.label) end)
  assert(items[1] and items[1].label == expected, expected .. ' is not the first of ' .. vim.inspect(items[1]))

  vim.api.nvim_buf_set_lines(0, length, -1, false, {})
end

editor.open('modules/db/main.tf')
editor.wait('mistake', function() return editor.diagnostic('`sise`') end)
vim.api.nvim_buf_set_lines(0, 0, 0, false, { 'resource "aws_vpc" "new" {' })
editor.wait('moved mistake', function()
  local mistake = editor.diagnostic('`sise`')
  return editor.diagnostic('never closed') and mistake and mistake.lnum == 7
end)
vim.api.nvim_buf_set_lines(0, 0, 1, false, {})

editor.hover('cidr_block', 'The range of addresses.')

completes('modules/db/main.tf', { 'terraform {', 'required_providers {', 'aws = {', '' }, 'source')
completes('modules/db/db.tftest.hcl', { 'run "a" {', 'assert {', 'condition = output.' }, 'host')
completes('units/db/terragrunt.hcl', { 'locals {', 'a = values.' }, 'size')
completes('app/terragrunt.hcl', { 'dependency "db" {', 'config_path = "../units/db"', 'mock_outputs = {', '' }, 'host')
completes('app/terragrunt.hcl', { 'inputs = merge({}, {', '' }, 'size')

editor.open('units/db/terragrunt.hcl')
editor.hover('size }', '2')
editor.definition('units/db/terragrunt.hcl', 'size }', 'values = { size = 2 }')

local policy = { 'policy "p" {', 'target {', 'rules = [acme.rule.pier]', '}', 'assert = exists(contexts(' }
completes('house/pack.rf.hcl', policy, 'rf.context.network')
vim.api.nvim_buf_set_lines(0, -1, -1, false, { 'policy "p" {', 'target {', 'rules = [acme.rule.pier]', '}', '}' })
editor.hover('pier', 'aws_subnet')

editor.open('modules/db/main.tf')
editor.go_to('size')
vim.lsp.buf.rename('number_of_disks')
editor.expect('variable "number_of_disks"')
vim.cmd('silent wall')
