//! Tests `kind new` and `kind check` with the document in `testdata/kind`.

use expect_test::{expect, expect_file};
use serde_json::json;

use super::openapi::JsonType;
use super::*;

const DOCUMENT: &str = include_str!("../../testdata/kind/openapi.yaml");
const GADGETS: &str = "/accounts/{account_id}/gadgets";

fn sources() -> Vec<Source> {
    tree::sources(&crate::root()).unwrap()
}

fn scaffolded(kind: &str, path: &str) -> Result<Source> {
    new(sources(), kind, &Document::parse(DOCUMENT)?, path, false)
}

fn error_of<T>(result: Result<T>) -> String {
    format!("{:#}", result.map(drop).unwrap_err())
}

/// The report for a scaffolded table after some replacements in it.
fn checked(kind: &str, path: &str, edits: &[(&str, &str)]) -> compare::Report {
    let mut table = scaffolded(kind, path).unwrap();
    for (from, to) in edits {
        assert!(table.text.contains(from), "{from}");
        table.text = table.text.replacen(from, to, 1);
    }
    let project = Project::load(&[sources(), vec![table]].concat()).unwrap();
    let kinds = select(&project, &[kind.to_lowercase()]).unwrap();
    compare::report(kinds[0], &Document::parse(DOCUMENT).unwrap()).unwrap()
}

#[test]
fn a_table_for_objects_of_an_account() {
    expect_file!["../../testdata/kind/gadget.toml"].assert_eq(&scaffolded("Gadget", GADGETS).unwrap().text);
}

#[test]
fn a_table_for_named_objects_of_a_zone_whose_request_is_only_an_example() {
    let table = scaffolded("ToolBox", "zones/{id}/boxes/").unwrap();
    assert_eq!(table.path, "kinds/tool_box.toml");
    expect_file!["../../testdata/kind/tool_box.toml"].assert_eq(&table.text);
}

#[test]
fn a_new_table_agrees_with_its_document() {
    assert!(!checked("ToolBox", "/zones/{id}/boxes", &[]).differs());
    let report = checked("Gadget", GADGETS, &[]);
    assert!(!report.differs());
    expect![[r#"
        Gadget (kinds/gadget.toml): no differences
          note: not in the spec: /port
    "#]]
    .assert_eq(&report.to_string());
}

#[test]
fn differences_in_routes_are_reported() {
    let routes = "update = \"put\"\nfilter = [[\"live\", \"true\"]]\nheaders = [[\"x-mode\", \"mode\"]]\n\
                  before_delete = { path = \"/accounts/{parent}/gadgets/{id}/plugs\", doing = \"unplug it\" }";
    let edits = [("update = \"patch\"", routes), ("page_size = 200", "page_size = 500")];
    expect![[r#"
        Gadget (kinds/gadget.toml): 5 differences
          routes.update: the API has no PUT /accounts/{parent}/gadgets/{id}, only GET, PATCH, DELETE
          routes.before_delete: the API has no DELETE /accounts/{parent}/gadgets/{id}/plugs
          routes.headers: a create has no header `x-mode`
          routes.page_size: the page size is 500, but the API allows at most 200
          routes.filter: the list has no query parameter `live`
          note: not in the spec: /port
    "#]]
    .assert_eq(&checked("Gadget", GADGETS, &edits).to_string());
    expect![[r#"
        Gadget (kinds/gadget.toml): 1 difference
          routes.list: the list has pages, so kflare would see only the first
          note: not in the spec: /port
    "#]]
    .assert_eq(&checked("Gadget", GADGETS, &[("page_size = 200", "list = \"single\"")]).to_string());
}

#[test]
fn differences_in_fields_are_reported() {
    let edits = [
        ("wire = \"/gadget_id\"", "wire = \"/id\""),
        ("max_length = 63\n", ""),
        ("wire = \"/hosts\"", "wire = \"/domains\""),
        ("[\"on\", \"off\", \"auto\"]", "[\"on\", \"off\", \"eco\"]"),
        ("enum = [\"east\", \"west\"]\n", ""),
        ("name = \"match_on\"", "name = \"matchOn\""),
        ("min = 1\n", "min = 0\n"),
        ("listed = false\n", ""),
        ("name = \"state\"\ntype = \"string\"", "name = \"state\"\ntype = \"boolean\""),
    ];
    let report = checked("Gadget", GADGETS, &edits);
    assert!(report.differs());
    expect![[r#"
        Gadget (kinds/gadget.toml): 10 differences
          spec.name: max_length is not set, but the API allows at most 63
          spec.hosts: /domains is missing from a create and from an update and from the object
          spec.mode: the API does not allow eco
          spec.regionHint: there is no enum, but the API allows only east, west
          spec.rules[].matchOn: the API has no such field
          spec.delay: a list does not show /settings/delay; set listed = false
          spec.delay: min is 0, but the API requires at least 1
          identity.wire: /id is missing from the object
          status.cloudflareMetadata.state: the type is boolean, but string in the API
          spec: a create requires /hosts, which no field sets
          note: spec.mode: the API also allows auto
          note: not in the spec: /hosts, /port
    "#]]
    .assert_eq(&report.to_string());
}

#[test]
fn a_required_field_must_always_be_sent() {
    let edits = [("doc = \"Its hosts.\"\nrequired = true", "doc = \"Its hosts.\"\nunset = \"keep\"")];
    let report = checked("Gadget", GADGETS, &edits).to_string();
    assert!(report.contains("spec.hosts: the field is optional, but a create requires /hosts"), "{report}");
}

#[test]
fn a_path_that_cannot_become_a_kind_is_explained() {
    let paths = [
        "/accounts/{account_id}/gadget",
        "/accounts/{account_id}/gadgets/{id}",
        "/accounts/{account_id}/gadgets/{id}/parts",
        "/accounts/{account_id}/purges",
        "/accounts/{account_id}/broken",
    ];
    expect![[r##"
        the document has no path /accounts/{account_id}/gadget; the nearest paths that create objects are:
          /accounts/{account_identifier}/gadgets
          /accounts/{account_id}/gadgets/{gadget_id}/parts
          /accounts/{account_id}/purges
        /accounts/{account_id}/gadgets/{id} has GET, PATCH, DELETE, but no POST that creates an object; the nearest paths that create objects are:
          /accounts/{account_identifier}/gadgets
          /accounts/{account_id}/gadgets/{gadget_id}/parts
          /accounts/{account_id}/purges
        /accounts/{account_id}/gadgets/{id}/parts is not directly below an account or a zone; copy the most similar table in kinds/ and edit it instead
        the document has no DELETE /accounts/{account_id}/purges/{id}, which a kind needs; the nearest paths that create objects are:
          /accounts/{account_id}/purges
          /accounts/{account_identifier}/gadgets
          /accounts/{account_id}/broken
        could not read POST /accounts/{account_id}/broken in the document: the request body: "#/components/requestBodies/missing" is referred to, but does not exist
    "##]].assert_eq(&paths.map(|path| error_of(scaffolded("Gadget", path)) + "\n").concat());
}

#[test]
fn a_kind_must_have_a_valid_name_that_is_free() {
    let names = ["gadget", "../Gadget", "Zone", "Dnsrecord"];
    expect![[r#"
        "gadget" is not a valid kind; use letters and digits and start with a capital, as in WaitingRoom
        "../Gadget" is not a valid kind; use letters and digits and start with a capital, as in WaitingRoom
        kinds/zone.toml exists; remove it first, or compare it with the document: cargo xtask kind check Zone
        the tables would not load, so nothing was written: kinds/dnsrecord.toml: resource name dnsrecords is taken by DNSRecord; choose another
    "#]].assert_eq(&names.map(|kind| error_of(scaffolded(kind, GADGETS)) + "\n").concat());
    let project = Project::load(&sources()).unwrap();
    assert!(error_of(select(&project, &["Zon".to_owned()])).contains("the kinds are CloudflareAccount, "));
}

#[test]
fn a_file_that_is_not_openapi_3_is_explained() {
    let texts =
        ["", "a: [", "{\"openapi\": ", "<html>", "swagger: '2.0'", "{\"openapi\": \"4.0\", \"paths\": {}}"];
    expect![[r#"
        not an OpenAPI document: it needs the keys `openapi` and `paths`. Cloudflare publishes its document at https://github.com/cloudflare/api-schemas
        neither JSON nor valid YAML: unclosed bracket '[' at line 1, column 4
        invalid JSON; if the file is cut short, download it again: EOF while parsing a value at line 1 column 12
        not an OpenAPI document: it needs the keys `openapi` and `paths`. Cloudflare publishes its document at https://github.com/cloudflare/api-schemas
        this is Swagger 2.0; convert it to OpenAPI 3. Cloudflare publishes its document at https://github.com/cloudflare/api-schemas
        OpenAPI 4.0 is not supported; use version 3.0 or 3.1
    "#]].assert_eq(&texts.map(|text| error_of(Document::parse(text)) + "\n").concat());
    assert!(error_of(Document::read(Path::new("missing.json"))).starts_with("could not read missing.json"));
}

#[test]
fn version_3_1_in_json_with_a_byte_order_mark_is_read() {
    let schema = json!({ "properties": {
        "size": { "type": ["integer", "null"], "exclusiveMaximum": 10, "examples": [3] },
        "id": { "$ref": "#/components/schemas/id", "readOnly": true },
        "kind": { "anyOf": [{ "const": "a" }, { "const": "b" }, { "type": "null" }] },
    } });
    let document = json!({
        "openapi": "3.1.0",
        "paths": { "/a": { "post": { "requestBody": { "content": { "application/json": { "schema": schema } } } } } },
        "components": { "schemas": { "id": { "type": "string" } } },
    });
    let document = Document::parse(&format!("\u{feff}{document}")).unwrap();
    let fields = document.endpoint("POST", "/a").unwrap().unwrap().body.properties;
    let size = &fields["size"];
    assert_eq!((size.type_, size.max, &size.example), (Some(JsonType::Integer), Some(9), &Some(json!(3))));
    assert_eq!((fields["id"].type_, fields["id"].read_only), (Some(JsonType::String), true));
    assert_eq!(fields["kind"].values, ["a", "b"]);
}
