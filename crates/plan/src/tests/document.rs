//! Tests shared documents, using a toy kind whose resources each add one entry to a single list in Cloudflare.

use expect_test::expect;
use kinds::table::{
    Document, GrantedOn, Grouping, Hooks, Identity, Lifecycle, Permission, Permissions, Reference, Routes,
    Scope, Update,
};
use kinds::{Kind, Reason};
use serde_json::json;

use super::harness::{check, check_once};

const TOYS: Permission = Permission { name: "Toys: Edit", on: GrantedOn::Zone };

pub(super) static TOY: Kind = Kind {
    name: "Toy",
    plural: "toys",
    singular: "toy",
    short_names: &[],
    scope: Scope::Namespaced,
    lifecycle: Lifecycle::Managed,
    grouping: Grouping::ParentDocument,
    references: &[Reference {
        field: "zoneRef",
        kind: "Zone",
        parent: true,
        optional: false,
        same_account: false,
        blocks_deletion: true,
        not_found: Reason::ZoneNotFound,
        not_ready: Reason::ZoneNotReady,
    }],
    inputs: &[],
    errors: &[],
    deletion_warning: None,
    secret: None,
    issued: None,
    routes: Routes {
        collection: "/zones/{parent}/toys",
        item: "/zones/{parent}/toys",
        update: Update::Put,
        batch: None,
        list: Some(kinds::table::Paging::Single),
        read_by_list: false,
        headers: &[],
        upload: None,
        lookup: &[],
        parent_in_body: None,
        absent_is_forbidden: false,
        filter: &[],
        tombstone: None,
        generated: None,
        before_delete: None,
        document: Some(Document { entries: "/toys", mark: "ref" }),
        whole: None,
    },
    identity: Identity {
        wire: "/id",
        format: kinds::table::IdFormat::Opaque,
        key: &[],
        renames: false,
        created: "/created_on",
        status: "/toyID",
        spec: None,
        label: None,
        claims: false,
        conflict: Reason::AlreadyExists,
        fixed_key: false,
    },
    permissions: Permissions { read: TOYS, create: Some(TOYS), change: Some(TOYS) },
    fields: &[],
    status: &[],
    ready: Reason::Synced,
    hooks: Hooks {
        body: |spec, _| Ok(json!({"color": spec["color"]})),
        canonical: |wire, _| json!({"color": wire["color"]}),
        ..Hooks::NONE
    },
};

#[test]
fn entries_of_many_resources_are_one_write_and_foreign_ones_stay() {
    check(
        &TOY,
        "
objects:
- metadata: {name: a, namespace: apps}
  spec: {zoneRef: {name: example-com}, color: red}
- metadata: {name: b, namespace: apps, finalizers: [kflare.dev/finalizer]}
  spec: {zoneRef: {name: example-com}, color: blue}
document:
  toys:
  - {color: green}
  - {ref: kflare-Toy/apps/b, color: grey}
  other: kept
",
        &expect![[r#"
            stage
              PATCH Toy apps/a {"metadata":{"finalizers":["kflare.dev/finalizer"],"resourceVersion":"","uid":"uid-a"}}
                Toy apps/a prepare (no ownership proof needed)
            stage
              PUT /zones/0000000000000000000000000000abcd/toys {"other":"kept","toys":[{"color":"green"},{"color":"blue","ref":"kflare-Toy/apps/b"},{"color":"red","ref":"kflare-Toy/apps/a"}]} as kflare/token/CF_API_TOKEN
                Toy apps/a set its entry (no ownership proof needed)
                Toy apps/b set its entry (entry has ownership marker kflare-Toy/apps/b)
            status: Toy apps/a Ready=True Synced: Toy is in sync with Cloudflare
            next: Toy apps/a Drift
            status: Toy apps/b Ready=True Synced: Toy is in sync with Cloudflare
            next: Toy apps/b Drift
        "#]],
    );
}

#[test]
fn a_paused_members_entry_keeps_its_live_version_and_blocks_nobody() {
    check(
        &TOY,
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer], annotations: {kflare.dev/paused: 'true'}}
  spec: {zoneRef: {name: example-com}, color: red}
- metadata: {name: b, namespace: apps, finalizers: [kflare.dev/finalizer]}
  spec: {zoneRef: {name: example-com}, color: blue}
document:
  toys:
  - {ref: kflare-Toy/apps/a, color: grey}
",
        &expect![[r#"
            stage
              PUT /zones/0000000000000000000000000000abcd/toys {"toys":[{"color":"grey","ref":"kflare-Toy/apps/a"},{"color":"blue","ref":"kflare-Toy/apps/b"}]} as kflare/token/CF_API_TOKEN
                Toy apps/b set its entry (no ownership proof needed)
            status: Toy apps/a Ready=Unknown Paused: paused by annotation kflare.dev/paused: remove it to resume reconciliation
            next: Toy apps/a Resync
            status: Toy apps/b Ready=True Synced: Toy is in sync with Cloudflare
            next: Toy apps/b Drift
        "#]],
    );
}

#[test]
fn an_entry_leaves_by_its_resources_deletion_alone() {
    check_once(
        &TOY,
        "
objects:
- metadata: {name: a, namespace: apps, deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: [kflare.dev/finalizer]}
  spec: {zoneRef: {name: example-com}, color: red}
document:
  toys:
  - {ref: kflare-Toy/apps/a, color: red}
  - {ref: kflare-Toy/apps/unknown, color: red}
",
        &expect![[r#"
            stage
              PUT /zones/0000000000000000000000000000abcd/toys {"toys":[{"color":"red","ref":"kflare-Toy/apps/unknown"}]} as kflare/token/CF_API_TOKEN
                Toy apps/a set its entry (entry has ownership marker kflare-Toy/apps/a)
            stage
              PATCH Toy apps/a {"metadata":{"finalizers":null,"resourceVersion":"","uid":"uid-a"}}
                Toy apps/a release (no ownership proof needed)
            next: Toy apps/a Forget
        "#]],
    );
}

#[test]
fn nothing_is_written_while_a_cache_is_not_synced() {
    check(
        &TOY,
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer]}
  spec: {zoneRef: {name: example-com}, color: red}
document:
  toys:
  - {ref: kflare-Toy/apps/b, color: red}
incomplete: true
",
        &expect![[r#"
            status: Toy apps/a Ready=False APIError: waiting until all resources for this document are loaded
            next: Toy apps/a Fault(None)
        "#]],
    );
}

#[test]
fn a_document_that_cannot_be_read_is_not_written() {
    check(
        &TOY,
        "
objects:
- metadata: {name: a, namespace: apps, finalizers: [kflare.dev/finalizer]}
  spec: {zoneRef: {name: example-com}, color: red}
reads_fail: 503
",
        &expect![[r#"
            status: Toy apps/a Ready=False APIError: cannot read the shared document: no (10000)
            next: Toy apps/a Fault(None)
        "#]],
    );
}
