//! Hooks for PagesDomain: its hostname needs a Zone's consent, and a CNAME record that kflare does not create.

use serde_json::Value;

use super::access_application::awaited_login;
use super::derived::derived_hooks;
use super::{domain_name, hooks};
use crate::generated::pages_domain::KIND;
use crate::json::text;
use crate::table::{Hooks, Parents};

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    exposure {
        waits: |wanted, live, other| awaited_login(text(wanted, "name"), text(live, "name"), other),
        serves: |domain, _| vec![domain_name::canonical(text(&domain.spec, "name"))],
        stays_public: |spec| Some(format!("the site is still public at https://{}", text(spec, "name"))),
    }
    tenancy { hosts: |it| it["name"].as_str().map(domain_name::canonical).into_iter().collect() }
    messages { waits_for }
};

fn waits_for(domain: &Value, _: &Value, parents: &Parents<'_>) -> Option<String> {
    let target = parents.get("projectRef").and_then(|it| it.status_str("/cloudflareMetadata/subdomain"));
    let record = format!(
        "a CNAME record from {} to {}",
        text(domain, "name").escape_debug(),
        target.unwrap_or("the project's subdomain")
    );
    match text(domain, "status") {
        "active" => None,
        "" | "initializing" | "pending" => {
            Some(format!("it is not active yet: create {record}, unless there is one"))
        }
        status => Some(format!(
            "its status is {status:?}: check that there is {record}, then retry the validation in the Cloudflare dashboard"
        )),
    }
}
