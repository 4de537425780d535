//! Tests the table keys of rule kinds and singletons, and the fragment that rule tables include.

use expect_test::expect;

use super::{FILES, root};
use crate::{Project, TableError, generate, tree};

/// Loads the real tables after replacing `from` by `to` in one file, once.
fn load(file: &str, from: &str, to: &str) -> Result<Project, TableError> {
    let mut sources = tree::sources(&root()).expect("kinds/ can be read");
    let source = sources.iter_mut().find(|source| source.path == format!("kinds/{file}.toml")).expect(file);
    assert!(source.text.contains(from), "{from}");
    source.text = source.text.replacen(from, to, 1);
    Project::load(&sources)
}

fn errors(edits: &[(&str, &str, &str)]) -> String {
    let error = |(file, from, to): &(&str, &str, &str)| {
        load(file, from, to).map(drop).expect_err(to).to_string() + "\n"
    };
    edits.iter().map(error).collect()
}

fn generated(project: &Project, path: &str) -> String {
    generate(project).into_iter().find(|file| file.path == path).expect(path).text
}

#[test]
fn a_fragment_must_exist_and_not_overlap() {
    expect![[r#"
        kinds/origin_rule.toml: include: there is no fragment kinds/zone.toml; name a file in kinds/shared/, such as "shared/rule.toml"
        kinds/origin_rule.toml: with kinds/shared/rule.toml: both files set `scope`; remove one
        kinds/origin_rule.toml: with kinds/shared/rule.toml: invalid type: string "many", expected i64 in `spec.fields.max`
        kinds/shared/rule.toml:18: string values must be quoted, expected literal string
    "#]].assert_eq(&errors(&[
        ("origin_rule", "shared/rule.toml", "zone.toml"),
        ("origin_rule", "kind = ", "scope = \"cluster\"\nkind = "),
        ("origin_rule", "max = 65535", "max = \"many\""),
        ("shared/rule", "update = \"patch\"", "update = patch"),
    ]));
}

#[test]
fn a_ruleset_or_singleton_must_be_consistent() {
    expect![[r#"
        kinds/origin_rule.toml: routes.ruleset: set `phase`, or a required and immutable `phase_field` with one of `phases` for each of its values
        kinds/transform_rule.toml: routes.ruleset: set `phase`, or a required and immutable `phase_field` with one of `phases` for each of its values
        kinds/origin_rule.toml: routes.ruleset: set either `action` or a field with wire = "/action"
        kinds/managed_ruleset.toml: routes.ruleset: `exclusive` and identity.conflict go together
        kinds/managed_ruleset.toml: routes.ruleset: a rule is found by its ref; remove identity.label and identity.key
        kinds/managed_transform.toml: routes.whole: set either `entries` and `empty`, or switches = true
        kinds/managed_transform.toml: routes.whole: switches need update = "patch"
        kinds/tunnel_configuration.toml: routes.whole: `empty` must be a JSON list, such as '[]'
        kinds/ip_list.toml: list_name: there is no field spec.title; add it to the table or correct the name
    "#]].assert_eq(&errors(&[
        ("origin_rule", "phase = \"http_request_origin\"\n", ""),
        ("transform_rule", "  [\"urlRewrite\", \"http_request_transform\"],\n", ""),
        ("origin_rule", "action = \"route\"\n", ""),
        ("managed_ruleset", "conflict = \"RulesetConflict\"\n", ""),
        ("managed_ruleset", "[identity]\n", "[identity]\nkey = [\"id\"]\n"),
        ("managed_transform", "switches = true", "switches = true\nentries = \"/a\""),
        ("managed_transform", "update = \"patch\"", "update = \"put\""),
        ("tunnel_configuration", "empty = '[", "empty = '"),
        ("ip_list", "list_name = \"name\"", "list_name = \"title\""),
    ]));
}

#[test]
fn conversion_keys_must_fit_their_field() {
    expect![[r#"
        kinds/redirect_rule.toml: spec.fromValue.preserveQueryString: `absent` has no meaning here; it is for rule kinds, and must be a value of the field's type
        kinds/redirect_rule.toml: spec.fromValue.statusCode: `enum` has no meaning here; its values must be strings, integers or booleans of the field's type
        kinds/redirect_rule.toml: spec.fromValue.preserveQueryString: `keep_order` has no meaning here; it is for a rule's sets
        kinds/redirect_rule.toml: spec.fromValue.preserveQueryString: `as_object` has no meaning here; it is for a rule's lists with one key
        kinds/origin_rule.toml: spec.sni: `unset` has no meaning here; a rule is always sent whole
    "#]].assert_eq(&errors(&[
        ("redirect_rule", "absent = false", "absent = 0"),
        ("redirect_rule", "enum = [301,", "enum = [\"301\","),
        ("redirect_rule", "absent = false", "keep_order = true"),
        ("redirect_rule", "absent = false", "as_object = true"),
        ("origin_rule", "name = \"sni\"", "name = \"sni\"\nunset = \"keep\""),
    ]));
}

#[test]
fn a_nested_field_can_override_its_name_in_cloudflare() {
    let project =
        load("origin_rule", "max = 65535", "max = 65535\nwire = \"/tcp/number\"").expect("it is valid");
    let row = generated(&project, "crates/kinds/src/generated/origin_rule.rs");
    assert!(row.contains(r#"Member { name: "port", wire: "/tcp/number", form: Form::Verbatim }"#), "{row}");
}

#[test]
fn only_pages_of_rules_lack_keys_and_have_positions() {
    for (page, is_rule) in [("origin-rule", true), ("managed-transform", false)] {
        let path = format!("docs/reference/{page}.md");
        let text = &FILES.iter().find(|file| file.path == path).expect(page).text;
        assert_eq!(text.contains("`PositionNotFound`"), is_rule, "{page}");
        for word in ["`AdoptionAmbiguous`", "`appliedFields`"] {
            assert_eq!(text.contains(word), !is_rule, "{page}: {word}");
        }
    }
}
