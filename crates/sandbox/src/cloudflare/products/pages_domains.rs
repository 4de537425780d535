//! Custom domains of Pages projects. A pending one reads as active while its zone has an address or CNAME record for it.

use serde_json::{Value, json};

use super::collection::Error;
use super::pages::{self, GROUP, INVALID, merged};
use super::table::{self, Object, Table};
use super::{Context, Outcome, Product, Tables, is_dns_label, route};
use crate::cloudflare::call::Call;
use crate::cloudflare::envelope::Reply;
use crate::cloudflare::query::{Page, PageBounds};
use crate::cloudflare::state::{World, stamp};
use crate::cloudflare::switches::TooLarge;
use crate::cloudflare::tunnel::uuid_of;

const DOMAINS: &str = "/accounts/{account_id}/pages/projects/{project_name}/domains";
const DOMAIN: &str = "/accounts/{account_id}/pages/projects/{project_name}/domains/{domain_name}";
const PAGES: PageBounds = PageBounds { default: 20, min: 1, max: 20 };
const EXISTS: Error = Error(400, 8_000_018, "You have already added this custom domain.");
const NOT_FOUND: Error = Error(404, 8_000_021, "The domain you have requested does not exist.");

pub(super) const PRODUCT: Product = Product {
    name: Domain::PRODUCT,
    key: "name",
    is_zone_scoped: false,
    permissions: &[],
    routes: &[
        route(GROUP, "GET", DOMAINS, serve),
        route(GROUP, "POST", DOMAINS, serve),
        route(GROUP, "GET", DOMAIN, serve),
        route(GROUP, "DELETE", DOMAIN, serve),
    ],
    objects: table::objects::<Domain>,
    put: |world, context, json| {
        let is_meant = |name: &String| json.get("project").is_none_or(|it| it == name);
        let project = world.tables.projects.in_scope(context.scope).map(Object::key).find(is_meant);
        Ok(create(world, context, &project.ok_or(pages::NOT_FOUND)?, json)?.key())
    },
    set: |world, context, object| {
        table::store(world, context, Domain(merged(object.json.clone(), &json!({ "name": object.id }))));
        Ok(())
    },
    delete: |world, context, object| {
        Ok(table::remove::<Domain>(world, context, &object.id).map(drop).ok_or(NOT_FOUND)?)
    },
    advance: None,
    collection: None,
};

/// It has the name of its `project`, which the API does not return.
pub(super) struct Domain(Value);

impl Object for Domain {
    const PRODUCT: &'static str = "pages-domain";

    fn table(tables: &Tables) -> &Table<Self> {
        &tables.project_domains
    }

    fn table_mut(tables: &mut Tables) -> &mut Table<Self> {
        &mut tables.project_domains
    }

    fn id(&self) -> &str {
        self.0["name"].as_str().unwrap_or_default()
    }

    fn key(&self) -> String {
        self.id().to_owned()
    }

    fn json(&self) -> Value {
        self.0.clone()
    }
}

pub(super) fn of_project<'w>(
    world: &'w World,
    account: &str,
    project: &'w str,
) -> impl Iterator<Item = &'w Domain> {
    world.tables.project_domains.in_scope(account).filter(move |it| it.0["project"] == project)
}

fn read(world: &World, domain: &Domain) -> Value {
    let zone =
        world.zones.values().find(|zone| format!(".{}", domain.id()).ends_with(&format!(".{}", zone.name)));
    let is_found =
        domain.0["status"] == "pending" && zone.is_some_and(|zone| zone.records.resolves(domain.id()));
    let status = if is_found { json!("active") } else { domain.0["status"].clone() };
    let state = json!({
        "project": null, "status": status, "zone_tag": zone.map_or("", |zone| &zone.id),
        "validation_data": { "method": "http", "status": status }, "verification_data": { "status": status },
    });
    merged(domain.json(), &state)
}

fn serve(world: &mut World, context: &Context<'_>, call: &Call) -> Outcome {
    let (project, name) = (call.id(1), call.id(2));
    world.tables.projects.get(context.scope, project).ok_or(pages::NOT_FOUND)?;
    let all = Vec::from_iter(of_project(world, context.scope, project).map(|it| read(world, it)));
    let addressed = all.iter().find(|it| it["name"] == name).cloned().ok_or(NOT_FOUND);
    Ok(Reply::value(&match call.routed.row.method {
        "GET" if name.is_empty() => {
            let page = Page::of(&call.query, PAGES, TooLarge::Refuse).or(Err(INVALID.about("per_page")))?;
            let (rows, info) = page.cut(&all);
            return Ok(Reply::page(json!(rows).to_string(), info));
        }
        "GET" => addressed?,
        "POST" => {
            let domain = create(world, context, project, &call.json()?)?;
            read(world, &domain)
        }
        _ => {
            addressed?;
            table::remove::<Domain>(world, context, name);
            Value::Null
        }
    }))
}

fn create(world: &mut World, context: &Context<'_>, project: &str, body: &Value) -> Outcome<Domain> {
    let name = body["name"].as_str().unwrap_or_default().to_lowercase();
    if !(name.contains('.') && name.split('.').all(is_dns_label)) {
        return Err(INVALID.about("name"));
    }
    if world.tables.project_domains.all().any(|(_, it)| it.id() == name) {
        return Err(EXISTS.into());
    }
    let id = uuid_of(&world.ids.next());
    let domain = json!({
        "id": id, "domain_id": id, "name": name, "project": project, "status": "pending",
        "certificate_authority": "google", "created_on": stamp(context.now),
    });
    Ok(Domain(table::store(world, context, Domain(domain))))
}
