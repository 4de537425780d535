// Generated from kinds/shelf.toml (sha256 1771076fa4c369ca5d15542b67124fd72e8bc9ab2f4051f5516803f9e7e4caee) by kindgen, do not edit.
//! The metadata of Shelf.

use crate::Reason;
use crate::table::*;

/// A shelf.
pub(crate) static KIND: Kind = Kind {
    name: "Shelf",
    plural: "shelves",
    singular: "shelf",
    short_names: &[],
    scope: Scope::Cluster,
    lifecycle: Lifecycle::Observed,
    grouping: Grouping::Object,
    references: &[],
    inputs: &[],
    secret: Some(SecretReference {
        field: "keyRef",
        default_key: "KEY",
        verify: "/keys/verify",
        protected_status: "/lockedBy",
    }),
    issued: None,
    routes: Routes {
        collection: "/shelves",
        item: "/shelves/{id}",
        update: Update::Never,
        batch: None,
        list: Some(Paging::Pages(10)),
        read_by_list: false,
        headers: &[],
        upload: None,
        lookup: &[],
        filter: &[],
        tombstone: None,
        generated: None,
        before_delete: None,
        parent_in_body: None,
        absent_is_forbidden: false,
        ruleset: None,
        whole: None,
    },
    identity: Identity {
        wire: "/id",
        format: IdFormat::Opaque,
        key: &[],
        renames: false,
        created: "/created_on",
        status: "",
        spec: Some("/shelfID"),
        label: None,
        claims: false,
        conflict: Reason::AlreadyExists,
        fixed_key: false,
    },
    errors: &[],
    deletion_warning: None,
    list_name: None,
    permissions: Permissions {
        read: Permission { name: "Shelves: Read", on: GrantedOn::Account },
        create: None,
        change: None,
    },
    fields: &[],
    status: &[],
    ready: Reason::Fine,
    hooks: crate::hooks::derived::derived_hooks!(KIND),
};
