# Generated from kinds/*.toml by kindgen, do not edit.
# shellcheck shell=bash disable=SC2034

REFERENCED_KINDS=shelves
STOCK_PATHS=('/widgets[^"]*')

stock_edits() {
    edit_until redwidget/small '{"spec":{"shape":"SQUARE","size":2}}' product_has widget '{"shape":"SQUARE","size":2}'
}

invalid_edits() {
    rejects redwidget/small '{"spec":{"name":null}}' 'can'\''t be removed'
}
