//! Lists the Cloudflare API operations that the sandbox implements, and which of them kflare calls. For the others only
//! responses are validated, because tests may send invalid requests on purpose.

/// One operation.
pub(super) struct Operation {
    /// Method and path, with `{}` for each identifier.
    pub(super) name: &'static str,
    /// kflare sends such requests, so that they are checked too.
    pub(super) is_asked: bool,
}

/// The sandbox's routes. One of its tests writes the file.
pub(super) fn operations() -> impl Iterator<Item = Operation> {
    let names = include_str!("../../../crates/sandbox/schemas/operations.txt").lines();
    names.map(|name| Operation { name, is_asked: !NOT_ASKED.contains(&name) })
}

/// The operations that kflare never calls.
const NOT_ASKED: &[&str] = &[
    "GET /user/tokens/permission_groups",
    "GET /user/tokens",
    "POST /user/tokens",
    "GET /user/tokens/{}",
    "PUT /user/tokens/{}",
    "DELETE /user/tokens/{}",
    "PUT /user/tokens/{}/value",
    "GET /user",
    "GET /memberships",
    "GET /accounts",
    "POST /accounts",
    "PUT /accounts/{}",
    "DELETE /accounts/{}",
    "PUT /accounts/{}/tokens/{}/value",
    "GET /accounts/{}/dns_records/usage",
    "PUT /zones/{}/activation_check",
    "GET /zones/{}/settings",
    "PATCH /zones/{}/settings",
    "GET /zones/{}/hold",
    "POST /zones/{}/hold",
    "PATCH /zones/{}/hold",
    "DELETE /zones/{}/hold",
    "POST /zones/{}/purge_cache",
    "GET /zones/{}/dns_records/export",
    "GET /zones/{}/dns_records/scan/review",
    "POST /zones/{}/dns_records/scan/review",
    "POST /zones/{}/dns_records/scan/trigger",
    "POST /zones/{}/dns_records/scan",
    "POST /zones/{}/dns_records/import",
    "GET /accounts/{}/tunnels",
    "GET /accounts/{}/cfd_tunnel/{}/connectors/{}",
    "POST /accounts/{}/cfd_tunnel/{}/management",
    "POST /accounts/{}/workers/scripts/{}/assets-upload-session",
    "POST /accounts/{}/workers/assets/upload",
    "PATCH /accounts/{}/workers/scripts/{}/script-settings",
    "POST /accounts/{}/workers/scripts/{}/versions",
    "POST /accounts/{}/workers/scripts/{}/deployments",
    "PUT /accounts/{}/workflows/{}",
    "POST /zones/{}/email/routing/enable",
    "POST /zones/{}/email/routing/disable",
    "POST /accounts/{}/rules/lists/{}/items",
    // kflare never replaces a ruleset, because that would replace the rules of others.
    "PUT /zones/{}/rulesets/phases/{}/entrypoint",
    "PUT /zones/{}/rulesets/{}",
    "PUT /accounts/{}/rulesets/phases/{}/entrypoint",
];
