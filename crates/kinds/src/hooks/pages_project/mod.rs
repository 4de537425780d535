//! Hooks for PagesProject. Cloudflare fills in every setting, so only those in the body are compared.

mod bindings;

use serde_json::{Value, json};

use super::derived::derived_hooks;
use super::{domain_name, nested, rule};
use crate::Resource;
use crate::export::{Export, Exported};
use crate::generated::pages_project::KIND;
use crate::hooks::hooks;
use crate::json::{present, put, text};
use crate::table::{Hooks, Lister, Opened, Parents, SpecError};

/// The deployment configurations, which have the same names in the spec and in Cloudflare.
const ENVIRONMENTS: [&str; 2] = ["production", "preview"];
const CONFIGS: &str = "deployment_configs";
/// Cloudflare moves projects from older build images to this one by itself.
const CURRENT_BUILD_IMAGE: u64 = 3;

pub(crate) const HOOKS: Hooks = hooks! {
    derived_hooks!(KIND);
    conversion {
        body,
        // Only these come back from a create as they were sent, which recognizing an unanswered one depends on.
        canonical: |it, _| json!({ "name": it["name"], "production_branch": it["production_branch"] }),
        preserve,
        named_entries: |it| bindings::all(it).map(|binding| binding.pointer()).collect(),
        export,
    }
    deletion { binds: bindings::binds, unmanaged: bindings::unmanaged }
    exposure { opens: Some(opens) }
    messages { waits_for, follow_up }
    tenancy { privileged: |spec, _, project| bindings::privileged(spec, project) }
};

fn body(spec: &Value, parents: &Parents<'_>) -> Result<Value, SpecError> {
    let mut body = nested::body(&KIND, spec, parents)?;
    for environment in ENVIRONMENTS {
        if let Some(Value::Object(config)) = body.pointer_mut(&format!("/{CONFIGS}/{environment}")) {
            config.remove("bindings");
        }
        bindings::add(&mut body, environment, spec, parents)?;
    }
    if present(spec, "source").is_some() {
        put(&mut body, "/source/config/production_branch", spec["productionBranch"].clone());
    }
    body.as_object_mut().into_iter().for_each(|members| members.retain(|_, it| *it != json!({})));
    Ok(body)
}

/// Connecting a repository does not build it.
fn waits_for(project: &Value, _: &Value, _: &Parents<'_>) -> Option<String> {
    (project["source"].is_object() && project["latest_deployment"].is_null()).then(|| {
        format!(
            "the site is empty until its first deployment: push to the branch {}, or start one in Cloudflare's dashboard",
            project["production_branch"]
        )
    })
}

fn follow_up(field: Option<&str>, project: &Value) -> Option<&'static str> {
    match field {
        None if project["source"].is_null() => {
            Some("the site is empty until its first deployment, for example with `wrangler pages deploy`")
        }
        Some(_) if project["latest_deployment"].is_object() => {
            Some("the change reaches visitors with the next deployment; push a commit, or deploy again")
        }
        _ => None,
    }
}

/// Anyone can create a project with the name of a deleted one, and so gets the hosts that point at it.
fn opens(project: &Resource, list: &mut Lister<'_>) -> Opened {
    let Some(name) = project.status_str("/cloudflareMetadata/subdomain") else { return Opened::default() };
    let records = list("Zone", None, &[])
        .iter()
        .flat_map(|zone| list("DNSRecord", zone["id"].as_str(), &[name]))
        .collect::<Vec<_>>();
    let points_there = |it: &&Value| {
        it["type"] == "CNAME" && domain_name::is_below(&domain_name::canonical(text(it, "content")), name)
    };
    let hosts = Vec::from_iter(records.iter().filter(points_there).map(|it| text(it, "name")));
    let problem = (!hosts.is_empty()).then(|| {
        format!(
            "anyone could take {name}, at which the CNAME record of {} still points; delete that record",
            hosts.join(", ")
        )
    });
    Opened { problem, ..Opened::default() }
}

/// Cloudflare documents only that variables are merged, so the other members of what an update names are repeated.
fn preserve(body: &mut Value, project: &Value) {
    let bound = bindings::all(project).filter(|it| !it.is_variable()).map(|it| it.pointer());
    for place in bound.chain(["/build_config", "/source/config"].map(str::to_owned)) {
        let Some(Value::Object(sent)) = body.pointer_mut(&place) else { continue };
        let current = project.pointer(&place).and_then(Value::as_object).into_iter().flatten();
        // The deprecated switch would contradict the two that replace it.
        for (name, value) in current.filter(|(name, it)| *name != "deployments_enabled" && !it.is_null()) {
            sent.entry(name).or_insert_with(|| value.clone());
        }
    }
    // Wrangler repeats this when it sets a secret.
    for environment in ENVIRONMENTS {
        if let Some(hash) = present(&project[CONFIGS][environment], "wrangler_config_hash")
            && let Some(sent) = body.pointer_mut(&format!("/{CONFIGS}/{environment}"))
        {
            put(sent, "/wrangler_config_hash", hash.clone());
        }
    }
}

/// Leaves out the secrets, which an update keeps, and an environment that Wrangler's configuration file defines.
fn export(project: &Value, export: &Export<'_>) -> Result<Option<Exported>, String> {
    let is_wranglers =
        |config: &Value| config["wrangler_config_hash"].as_str().is_some_and(|it| !it.is_empty());
    let omits_fail_open = ENVIRONMENTS
        .map(|it| &project[CONFIGS][it])
        .iter()
        .any(|it| is_wranglers(it) || it["fail_open"] != false);
    let unset = [json!(null), json!(""), json!([]), json!({})];
    let mut spec = json!({});
    for field in KIND.fields {
        let Some(wire) = project.pointer(field.wire).filter(|it| !is_wranglers(it)) else { continue };
        let mut value = rule::to_spec(field.form, wire, &export.schema["properties"][field.name]);
        if let Value::Object(members) = &mut value {
            let own = bindings::all(project).filter(|it| it.environment == field.name);
            members.insert("bindings".to_owned(), own.filter_map(|it| it.export(export)).collect());
            members.retain(|name, it| match name.as_str() {
                "failOpen" => !omits_fail_open,
                "buildImageMajorVersion" => it.as_u64() >= Some(CURRENT_BUILD_IMAGE),
                "alwaysUseLatestCompatibilityDate" => *it == true,
                _ => !unset.contains(it),
            });
        }
        if !unset.contains(&value) {
            spec[field.name] = value;
        }
    }
    Ok(Some(spec.into()))
}
