// Generated from kinds/cloudflare_account.toml (sha256 47fa77cd8baf390ba2fec6705a17400c62994b8d3f46ffbe7d82418ae33f4e7b) by kindgen, do not edit.
//! The metadata of CloudflareAccount.

use crate::Reason;
use crate::table::*;

/// A Cloudflare account and the API token that kflare uses for it.
pub(crate) static KIND: Kind = Kind {
    name: "CloudflareAccount",
    plural: "cloudflareaccounts",
    singular: "cloudflareaccount",
    short_names: &["cfaccount"],
    scope: Scope::Cluster,
    lifecycle: Lifecycle::Observed,
    grouping: Grouping::Object,
    references: &[],
    inputs: &[],
    secret: Some(SecretReference {
        field: "tokenSecretRef",
        default_key: "CF_API_TOKEN",
        verify: "/user/tokens/verify",
        protected_status: "/protectedTokenSecret",
    }),
    issued: None,
    routes: Routes {
        collection: "/accounts",
        item: "/accounts/{id}",
        update: Update::Never,
        batch: None,
        list: Some(Paging::Pages(50)),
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
        spec: Some("/accountID"),
        label: None,
        claims: false,
        conflict: Reason::AlreadyExists,
        fixed_key: false,
    },
    errors: &[],
    deletion_warning: None,
    list_name: None,
    permissions: Permissions {
        read: Permission { name: "Account Settings: Read", on: GrantedOn::Account },
        create: None,
        change: None,
    },
    fields: &[],
    status: &[StatusField { status: "/accountName", wire: "/name", shape: Shape::Text }],
    ready: Reason::Validated,
    hooks: crate::hooks::cloudflare_account::HOOKS,
};
