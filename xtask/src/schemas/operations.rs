//! Lists the Cloudflare API operations that the sandbox implements, and which of them kflare calls. For the others only
//! responses are validated, because tests may send invalid requests on purpose.

/// One operation.
pub(super) struct Operation {
    /// Method and path, with `{}` for each identifier.
    pub(super) name: &'static str,
    /// kflare sends such requests, so that they are checked too.
    pub(super) is_asked: bool,
}

const fn asked(name: &'static str) -> Operation {
    Operation { name, is_asked: true }
}

const fn served(name: &'static str) -> Operation {
    Operation { name, is_asked: false }
}

/// In the order of the sandbox's table (crates/sandbox/src/cloudflare/route.rs). A test there compares that table with the
/// facts, and one here the facts with this.
pub(super) const OPERATIONS: &[Operation] = &[
    asked("GET /user/tokens/verify"),
    served("GET /user/tokens/permission_groups"),
    served("GET /user/tokens"),
    served("POST /user/tokens"),
    served("GET /user/tokens/{}"),
    served("PUT /user/tokens/{}"),
    served("DELETE /user/tokens/{}"),
    served("PUT /user/tokens/{}/value"),
    served("GET /user"),
    served("GET /memberships"),
    served("GET /accounts"),
    served("POST /accounts"),
    asked("GET /accounts/{}"),
    served("PUT /accounts/{}"),
    served("DELETE /accounts/{}"),
    asked("GET /accounts/{}/tokens/verify"),
    served("GET /accounts/{}/tokens/permission_groups"),
    served("GET /accounts/{}/tokens"),
    served("POST /accounts/{}/tokens"),
    served("GET /accounts/{}/tokens/{}"),
    served("PUT /accounts/{}/tokens/{}"),
    served("DELETE /accounts/{}/tokens/{}"),
    served("PUT /accounts/{}/tokens/{}/value"),
    served("GET /accounts/{}/dns_records/usage"),
    asked("GET /zones"),
    asked("POST /zones"),
    asked("GET /zones/{}"),
    asked("PATCH /zones/{}"),
    asked("DELETE /zones/{}"),
    served("PUT /zones/{}/activation_check"),
    asked("GET /zones/{}/subscription"),
    asked("POST /zones/{}/subscription"),
    asked("PUT /zones/{}/subscription"),
    served("GET /zones/{}/hold"),
    served("POST /zones/{}/hold"),
    served("PATCH /zones/{}/hold"),
    served("DELETE /zones/{}/hold"),
    served("POST /zones/{}/purge_cache"),
    served("GET /zones/{}/dns_records/export"),
    asked("GET /zones/{}/dns_records/usage"),
    served("GET /zones/{}/dns_records/scan/review"),
    served("POST /zones/{}/dns_records/scan/review"),
    served("POST /zones/{}/dns_records/scan/trigger"),
    served("POST /zones/{}/dns_records/scan"),
    asked("POST /zones/{}/dns_records/batch"),
    served("POST /zones/{}/dns_records/import"),
    asked("GET /zones/{}/dns_records"),
    asked("POST /zones/{}/dns_records"),
    asked("GET /zones/{}/dns_records/{}"),
    asked("PUT /zones/{}/dns_records/{}"),
    asked("PATCH /zones/{}/dns_records/{}"),
    asked("DELETE /zones/{}/dns_records/{}"),
    served("GET /accounts/{}/tunnels"),
    asked("GET /accounts/{}/cfd_tunnel"),
    asked("POST /accounts/{}/cfd_tunnel"),
    asked("GET /accounts/{}/cfd_tunnel/{}"),
    asked("PATCH /accounts/{}/cfd_tunnel/{}"),
    asked("DELETE /accounts/{}/cfd_tunnel/{}"),
    asked("GET /accounts/{}/cfd_tunnel/{}/connections"),
    asked("DELETE /accounts/{}/cfd_tunnel/{}/connections"),
    served("GET /accounts/{}/cfd_tunnel/{}/connectors/{}"),
    asked("GET /accounts/{}/cfd_tunnel/{}/token"),
    served("POST /accounts/{}/cfd_tunnel/{}/management"),
    asked("GET /accounts/{}/cfd_tunnel/{}/configurations"),
    asked("PUT /accounts/{}/cfd_tunnel/{}/configurations"),
    // The registered products (crates/sandbox/src/cloudflare/products).
    asked("GET /accounts/{}/storage/kv/namespaces"),
    asked("POST /accounts/{}/storage/kv/namespaces"),
    asked("GET /accounts/{}/storage/kv/namespaces/{}"),
    asked("PUT /accounts/{}/storage/kv/namespaces/{}"),
    asked("DELETE /accounts/{}/storage/kv/namespaces/{}"),
    asked("GET /accounts/{}/r2/buckets"),
    asked("POST /accounts/{}/r2/buckets"),
    asked("GET /accounts/{}/r2/buckets/{}"),
    asked("PATCH /accounts/{}/r2/buckets/{}"),
    asked("DELETE /accounts/{}/r2/buckets/{}"),
    asked("GET /accounts/{}/d1/database"),
    asked("POST /accounts/{}/d1/database"),
    asked("GET /accounts/{}/d1/database/{}"),
    asked("PATCH /accounts/{}/d1/database/{}"),
    asked("PUT /accounts/{}/d1/database/{}"),
    asked("DELETE /accounts/{}/d1/database/{}"),
    asked("GET /accounts/{}/queues"),
    asked("POST /accounts/{}/queues"),
    asked("GET /accounts/{}/queues/{}"),
    asked("PUT /accounts/{}/queues/{}"),
    asked("PATCH /accounts/{}/queues/{}"),
    asked("DELETE /accounts/{}/queues/{}"),
    asked("GET /accounts/{}/workers/scripts"),
    asked("PUT /accounts/{}/workers/scripts/{}"),
    asked("GET /accounts/{}/workers/scripts/{}"),
    asked("DELETE /accounts/{}/workers/scripts/{}"),
    asked("GET /accounts/{}/workers/scripts/{}/content/v2"),
    asked("GET /accounts/{}/workers/scripts/{}/settings"),
    asked("GET /accounts/{}/workers/scripts/{}/schedules"),
    asked("PUT /accounts/{}/workers/scripts/{}/schedules"),
    asked("GET /accounts/{}/workers/scripts/{}/secrets"),
    asked("PUT /accounts/{}/workers/scripts/{}/secrets"),
    asked("DELETE /accounts/{}/workers/scripts/{}/secrets/{}"),
    served("GET /accounts/{}/workers/scripts/{}/subdomain"),
    served("POST /accounts/{}/workers/scripts/{}/subdomain"),
    served("PATCH /accounts/{}/workers/scripts/{}/script-settings"),
    served("POST /accounts/{}/workers/scripts/{}/versions"),
    served("GET /accounts/{}/workers/scripts/{}/deployments"),
    served("POST /accounts/{}/workers/scripts/{}/deployments"),
    served("GET /accounts/{}/workers/subdomain"),
    asked("GET /zones/{}/workers/routes"),
    asked("POST /zones/{}/workers/routes"),
    asked("GET /zones/{}/workers/routes/{}"),
    asked("PUT /zones/{}/workers/routes/{}"),
    asked("DELETE /zones/{}/workers/routes/{}"),
    asked("GET /accounts/{}/rules/lists/bulk_operations/{}"),
    asked("GET /accounts/{}/rules/lists"),
    asked("POST /accounts/{}/rules/lists"),
    asked("GET /accounts/{}/rules/lists/{}"),
    asked("PUT /accounts/{}/rules/lists/{}"),
    asked("DELETE /accounts/{}/rules/lists/{}"),
    asked("GET /accounts/{}/rules/lists/{}/items"),
    asked("PUT /accounts/{}/rules/lists/{}/items"),
    served("GET /zones/{}/rulesets"),
    asked("POST /zones/{}/rulesets"),
    asked("GET /zones/{}/rulesets/phases/{}/entrypoint"),
    // kflare never replaces a ruleset, because that would replace the rules of others.
    served("PUT /zones/{}/rulesets/phases/{}/entrypoint"),
    served("GET /zones/{}/rulesets/{}"),
    served("PUT /zones/{}/rulesets/{}"),
    asked("DELETE /zones/{}/rulesets/{}"),
    asked("POST /zones/{}/rulesets/{}/rules"),
    asked("PATCH /zones/{}/rulesets/{}/rules/{}"),
    asked("DELETE /zones/{}/rulesets/{}/rules/{}"),
    asked("GET /zones/{}/managed_headers"),
    asked("PATCH /zones/{}/managed_headers"),
    asked("DELETE /zones/{}/managed_headers"),
];

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use serde_json::Value;

    use super::*;

    #[test]
    fn the_facts_are_of_these_operations_and_of_no_other() {
        let mut listed: Vec<&str> = OPERATIONS.iter().map(|operation| operation.name).collect();
        listed.sort_unstable();
        assert!(listed.windows(2).all(|pair| pair[0] != pair[1]), "one stands twice: {listed:?}");
        // A source may lack an operation, and then the other has it.
        let mut known = BTreeSet::new();
        for name in ["document.json", "sdk.json"] {
            let path = crate::root().join(super::super::HOME).join(name);
            let facts: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
            let operations = facts["operations"].as_object().unwrap();
            assert!(!operations.is_empty(), "{name}");
            known.extend(operations.keys().cloned());
        }
        assert_eq!(known.into_iter().collect::<Vec<_>>(), listed);
    }
}
