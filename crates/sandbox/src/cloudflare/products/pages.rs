//! Pages projects. Deployments and Git connections are not simulated: the generic view has only the number of `deployments`.

use serde_json::{Value, json};

use super::collection::Error;
use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, is_dns_label, pages_domains, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::switches::TooLarge;
use crate::cloudflare::token::PermissionGroup;
use crate::cloudflare::tunnel::uuid_of;

pub(super) const GROUP: &PermissionGroup =
    &PermissionGroup::account("Cloudflare Pages Read", "Cloudflare Pages Edit", "developer_platform");
const PROJECTS: &str = "/accounts/{account_id}/pages/projects";
const PROJECT: &str = "/accounts/{account_id}/pages/projects/{project_name}";
const ENVIRONMENTS: [&str; 2] = ["preview", "production"];
/// Users report these limits: the size of a page, and the deployments of a project that can still be deleted.
const PAGES: PageBounds = PageBounds { default: 10, min: 1, max: 10 };
const DELETABLE_MAX: u64 = 100;

/// The code is assumed.
pub(super) const INVALID: Error = Error(400, 8_000_006, "Request body is incorrect: {} is not valid.");
pub(super) const NOT_FOUND: Error = Error(404, 8_000_007, "Project not found.");
const EXISTS: Error = Error(409, 8_000_002, "A project with this name already exists.");
const BAD_PAGE: Error = Error(400, 8_000_024, "Invalid list options provided.");
const HAS_DOMAINS: Error =
    Error(400, 8_000_028, "To delete your project, you must first delete all custom domains.");
const UNEQUAL: Error = Error(
    400,
    8_000_066,
    "You must set the `fail_open` property value equally for production and preview environments.",
);
const DIRECT_UPLOAD: Error =
    Error(400, 8_000_069, "You cannot update the `source` object in a Direct Uploads project.");
const TOO_MANY: Error = Error(400, 8_000_076, "Your project has too many deployments to be deleted.");

pub(super) const PRODUCT: Product = Product {
    name: Project::PRODUCT,
    key: "name",
    is_zone_scoped: false,
    permissions: &[GROUP],
    routes: &[
        route(GROUP, "GET", PROJECTS, list),
        route(GROUP, "POST", PROJECTS, serve),
        route(GROUP, "GET", PROJECT, serve),
        route(GROUP, "PATCH", PROJECT, serve),
        route(GROUP, "DELETE", PROJECT, |world, context, call| {
            delete(world, context, call.id(1)).map(|()| Reply::value(&Value::Null))
        }),
    ],
    objects: table::objects::<Project>,
    put: |world, context, json| {
        let body = merged(json!({ "production_branch": "main" }), json);
        create(world, context, &body, json["deployments"].as_u64())
    },
    set: |world, context, object| {
        store(world, context, &merged(object.json.clone(), &json!({ "name": object.id })))
    },
    delete: |world, context, object| delete(world, context, &object.id),
    advance: None,
    collection: None,
};

pub(super) struct Project(Value);

impl Object for Project {
    const PRODUCT: &'static str = "pages-project";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.projects
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.projects
    }

    fn id(&self) -> &str {
        self.0["name"].as_str().unwrap_or_default()
    }

    fn key(&self) -> String {
        self.id().to_owned()
    }

    fn json(&self) -> Value {
        let mut json = merged(self.view(), &json!({ "deployments": null }));
        if self.0["deployments"].as_u64() > Some(0) {
            json["latest_deployment"] = deployment(&self.0);
            json["canonical_deployment"] = deployment(&self.0);
        }
        for environment in ENVIRONMENTS {
            let variables =
                json["deployment_configs"][environment]["env_vars"].as_object_mut().into_iter().flatten();
            variables
                .filter(|(_, it)| it["type"] == "secret_text")
                .for_each(|(_, it)| it["value"] = "".into());
        }
        json
    }

    fn view(&self) -> Value {
        self.0.clone()
    }
}

pub(super) fn merged(mut json: Value, patch: &Value) -> Value {
    json_patch::merge(&mut json, patch);
    json
}

/// The members of a request that it can set.
fn writable(body: &Value) -> Value {
    let members = ["production_branch", "build_config", "source", "deployment_configs"].into_iter();
    members.filter(|it| !body[it].is_null()).map(|it| (it, body[it].clone())).collect()
}

fn read(world: &World, account: &str, project: &Project) -> Value {
    let custom = pages_domains::of_project(world, account, project.id()).map(|it| it.id().into());
    let domains: Value = std::iter::once(project.0["subdomain"].clone()).chain(custom).collect();
    merged(project.json(), &json!({ "domains": domains }))
}

fn list(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let rows = Vec::from_iter(world.tables.projects.in_scope(context.scope));
    let (rows, info) = Page::of(&call.query, PAGES, TooLarge::Refuse).or(Err(BAD_PAGE))?.cut(&rows);
    Ok(Reply::page(Value::from_iter(rows.iter().map(|it| read(world, context.scope, it))).to_string(), info))
}

fn serve(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let method = call.routed.row.method;
    let name =
        if method == "POST" { create(world, context, &call.json()?, None)? } else { call.id(1).to_owned() };
    if method == "PATCH" {
        let old = world.tables.projects.get(context.scope, &name).ok_or(NOT_FOUND)?.view();
        let patch = writable(&call.json()?);
        if old["source"].is_null() && !patch["source"].is_null() {
            return Err(DIRECT_UPLOAD.into());
        }
        store(world, context, &merged(old, &patch))?;
    }
    let project = world.tables.projects.get(context.scope, &name).ok_or(NOT_FOUND)?;
    Ok(Reply::value(&read(world, context.scope, project)))
}

fn create(
    world: &mut World,
    context: &Context<'_>,
    body: &Value,
    deployments: Option<u64>,
) -> Outcome<String> {
    let name = body["name"].as_str().filter(|it| is_dns_label(it)).ok_or_else(|| INVALID.about("name"))?;
    if world.tables.projects.get(context.scope, name).is_some() {
        return Err(EXISTS.into());
    }
    let id = world.ids.next();
    let is_taken = world.tables.projects.all().any(|(_, it)| it.id() == name);
    let suffix = if is_taken { format!("-{}", &id[..3]) } else { String::new() };
    let project = json!({
        "id": uuid_of(&id), "name": name, "subdomain": format!("{name}{suffix}.pages.dev"),
        "created_on": stamp(context.now),
        "preview_script_name": format!("pages-worker--{name}-preview"),
        "production_script_name": format!("pages-worker--{name}-production"),
    });
    let project = merged(project, &json!({ "deployments": deployments }));
    store(world, context, &merged(project, &writable(body))).map(|()| name.to_owned())
}

/// Adds the defaults for the members that are absent or null.
fn fill(json: &mut Value, name: &str, defaults: &Value) -> Outcome<()> {
    if !(json.is_object() || json.is_null()) {
        return Err(INVALID.about(name));
    }
    for (name, default) in defaults.as_object().into_iter().flatten() {
        if default.is_object() {
            fill(&mut json[name], name, default)?;
        } else if json[name].is_null() {
            json[name] = default.clone();
        }
    }
    Ok(())
}

fn store(world: &mut World, context: &Context<'_>, given: &Value) -> Outcome<()> {
    let branch = given["production_branch"].as_str().ok_or_else(|| INVALID.about("production_branch"))?;
    let config = json!({
        "always_use_latest_compatibility_date": false, "build_image_major_version": 3, "compatibility_flags": [],
        "compatibility_date": context.now.strftime("%F").to_string(), "env_vars": null, "fail_open": true,
        "usage_model": "standard",
    });
    let defaults = json!({
        "canonical_deployment": null, "latest_deployment": null, "uses_functions": null,
        "framework": "", "framework_version": "", "deployment_configs": { "preview": config, "production": config },
        "build_config": {
            "build_command": "", "destination_dir": "", "root_dir": "", "web_analytics_tag": "", "web_analytics_token": "",
        },
    });
    let mut json = given.clone();
    fill(&mut json, "the project", &defaults)?;
    if let Some(source) = json.get_mut("source") {
        let config = json!({
            "owner_id": "1", "repo_id": "1", "deployments_enabled": true, "production_deployments_enabled": true,
            "pr_comments_enabled": true, "preview_deployment_setting": "all", "preview_branch_includes": ["*"],
            "preview_branch_excludes": [], "path_includes": ["*"], "path_excludes": [],
        });
        fill(source, "source", &json!({ "config": config }))?;
        source["config"]["production_branch"] = branch.into();
    }
    let configs = &mut json["deployment_configs"];
    if configs["preview"]["fail_open"] != configs["production"]["fail_open"] {
        return Err(UNEQUAL.into());
    }
    for environment in ENVIRONMENTS {
        for (map, member, default) in
            [("env_vars", "type", "plain_text"), ("services", "environment", "production")]
        {
            for (name, entry) in
                configs[environment].get_mut(map).and_then(Value::as_object_mut).into_iter().flatten()
            {
                fill(entry, name, &json!({ member: default }))?;
            }
        }
    }
    table::store(world, context, Project(json));
    Ok(())
}

fn delete(world: &mut World, context: &Context<'_>, name: &str) -> Outcome<()> {
    let project = world.tables.projects.get(context.scope, name).ok_or(NOT_FOUND)?;
    if pages_domains::of_project(world, context.scope, name).next().is_some() {
        return Err(HAS_DOMAINS.into());
    }
    if project.0["deployments"].as_u64() > Some(DELETABLE_MAX) {
        return Err(TOO_MANY.into());
    }
    table::remove::<Project>(world, context, name);
    Ok(())
}

/// A deployment with the members that every one has. It stands for the latest of a project that has any.
fn deployment(project: &Value) -> Value {
    let source = json!({
        "deployments_enabled": true, "production_deployments_enabled": true, "pr_comments_enabled": false,
        "owner": "", "owner_id": "", "repo_id": "", "repo_name": "", "production_branch": project["production_branch"],
        "path_includes": [], "path_excludes": [], "preview_branch_includes": [], "preview_branch_excludes": [],
        "preview_deployment_setting": "all",
    });
    let commit = json!({ "branch": project["production_branch"], "commit_dirty": false, "commit_hash": "", "commit_message": "" });
    json!({
        "id": project["id"], "short_id": "", "project_id": project["id"], "project_name": project["name"], "url": "",
        "created_on": project["created_on"], "modified_on": project["created_on"], "environment": "production",
        "aliases": null, "env_vars": null, "is_skipped": false, "stages": [],
        "build_config": { "web_analytics_tag": null, "web_analytics_token": null },
        "deployment_trigger": { "type": "ad_hoc", "metadata": commit },
        "latest_stage": { "name": "deploy", "status": "success", "started_on": null, "ended_on": null },
        "source": { "type": "github", "config": source },
    })
}
