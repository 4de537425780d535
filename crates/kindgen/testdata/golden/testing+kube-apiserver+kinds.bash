# Generated from kinds/*.toml (sha256 cf11f009f3b55597dd3027f8e8d819d71322e85502633d2b02445780426c26ff) by kindgen, do not edit.
# shellcheck shell=bash disable=SC2034

REFERENCED_KINDS=shelves
STOCK_PATHS=('/widgets[^"]*')

stock_edits() {
    edit_until redwidget/small '{"spec":{"shape":"SQUARE","size":2}}' product_has widget '{"shape":"SQUARE","size":2}'
}

invalid_edits() {
    rejects redwidget/small '{"spec":{"name":null}}' 'can'\''t be removed'
}
