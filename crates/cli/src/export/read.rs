//! Reads the objects of an account: one list per kind and parent, and then the details of the selected objects.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use anyhow::{anyhow, bail};
use cf_api::error::{ApiError, Class};
use futures::{StreamExt, TryStreamExt, stream};
use kinds::export::{Export, ZONE_SCOPE};
use kinds::hooks::dns_record::is_of_email_routing;
use kinds::json::text;
use kinds::names::routing::CONFIGURATION_KIND;
use kinds::table::{GrantedOn, Lifecycle, Parents};
use kinds::{Kind, Resource};
use model::ReadFault;
use model::registry::is_reserved;
use operator::reader::{Reader, is_temporary};
use resources::shape::inventory::ObjectList;
use serde_json::{Value, json};

use super::arguments::ExportArguments;
use super::details::{details, get};
use super::object::{Inventory, Object, RECORD, State, Unread, ZONE};
use super::{coverage, foreign, names, page_rules, settings};
use crate::cloudflare::{NOT_ENABLED, TOKEN, described, is_in_zone, objects};
use crate::output::progress::ProgressHandle;

/// The number of reads under way at once. The rate limit, not this number, decides how long a large export takes.
pub(super) const CONCURRENT_READS: usize = 8;

/// R2's error codes for a jurisdiction that the account lacks, and for an account without R2. Both come with HTTP 403,
/// but no permission helps.
const NO_JURISDICTION: i64 = 10_003;

struct Reading<'r> {
    reader: &'r Reader,
    account: &'r str,
    arguments: &'r ExportArguments,
    progress: &'r ProgressHandle,
    inventory: Inventory,
}

/// Reads what the flags select. What Cloudflare refuses is recorded, and any other failure ends the export.
pub(crate) async fn account(
    reader: &Reader,
    account: &str,
    arguments: &ExportArguments,
    progress: &ProgressHandle,
) -> anyhow::Result<Inventory> {
    let mut reading = Reading { reader, account, arguments, progress, inventory: Inventory::default() };
    for kind in kinds::KINDS.iter().filter(|kind| arguments.includes(kind)) {
        match kind.lifecycle {
            Lifecycle::Observed => reading.read_account(kind).await?,
            Lifecycle::Managed if !kind.traits().is_credential => reading.list(kind).await?,
            Lifecycle::Managed | Lifecycle::Publishing => {}
        }
        reading.read_zone_scopes(kind).await?;
        if kind.name == ZONE {
            reading.select_zones()?;
        }
    }
    names::assign(&mut reading.inventory, arguments.account_ref.as_deref());
    foreign::mark(&mut reading.inventory);
    if !arguments.zone.is_empty() {
        reading.inventory.select_by_zone();
    }
    // An object refers only to earlier kinds, so in reverse each kind's selection is final before its details are read.
    for kind in kinds::KINDS.iter().rev() {
        reading.read_details(kind).await?;
        reading.select_referenced(kind);
    }
    reading.mark_ingress_tunnels().await?;
    if arguments.kinds.is_empty() {
        progress.set_message(|| "listing rulesets".to_owned());
        coverage::read_rulesets(reader, &mut reading.inventory).await;
        coverage::read_internal_zones(reader, account, &mut reading.inventory).await;
        progress.set_message(|| "listing Page Rules".to_owned());
        page_rules::read(reader, &mut reading.inventory).await;
    }
    Ok(reading.inventory)
}

impl Reading<'_> {
    async fn read_account(&mut self, kind: &'static Kind) -> anyhow::Result<()> {
        let mut wire = json!({ "id": self.account });
        for list in ObjectList::all(kind, self.account, "").into_iter().map(Rc::new) {
            match get(self.reader, &list, kind.routes.item, self.account).await {
                Ok(account) => wire["name"] = account["name"].clone(),
                Err(ReadFault::Api(error)) if error.class() == Class::Unauthorized => {
                    return Err(rejected(&error));
                }
                Err(fault) => self.refused(&list, None, &fault)?,
            }
            let state = if self.arguments.account_ref.is_some() { State::Assumed } else { State::Selected };
            self.inventory.objects.push(Object::new(&list, None, 1, wire.clone(), state));
            self.inventory.relevant.get_mut().insert(kind.name);
        }
        Ok(())
    }

    /// Lists a kind under each of its parents. Kinds that share a list are read with the first of them.
    async fn list(&mut self, kind: &'static Kind) -> anyhow::Result<()> {
        let included = kinds::KINDS.iter().copied().filter(|it| self.arguments.includes(it));
        let sharing: Vec<_> = included.filter(|it| it.shares_list_with(kind)).collect();
        if sharing.first().is_some_and(|first| first.name != kind.name) {
            return Ok(());
        }
        let parent_kind = kind.parent().map(|parent| parent.kind);
        let is_read =
            |it: &Object| it.obstacle.is_none() && (it.kind().name != ZONE || it.state == State::Selected);
        let parents = self.inventory.objects.iter().enumerate();
        let parents = parents.filter(|(_, it)| Some(it.kind().name) == parent_kind && is_read(it));
        let lists = parents.flat_map(|(at, it)| {
            ObjectList::all(kind, self.account, it.id())
                .into_iter()
                .map(move |list| (at, list.inheriting(it.list.headers())))
        });
        let lists: Vec<(usize, ObjectList)> = lists.collect();
        let is_in_zone = kind.name == ZONE || parent_kind == Some(ZONE);
        let is_selected = is_in_zone || self.arguments.zone.is_empty() || !self.arguments.kinds.is_empty();
        self.inventory.relevant.get_mut().extend(sharing.iter().filter(|_| is_selected).map(|it| it.name));
        let (reader, total) = (self.reader, lists.len());
        let read =
            async |(parent, list): (usize, ObjectList)| (parent, objects(reader, &list).await, Rc::new(list));
        let mut results =
            std::pin::pin!(stream::iter(lists).map(read).buffered(CONCURRENT_READS).enumerate());
        while let Some((done, (parent, result, list))) = results.next().await {
            self.progress.set_message(|| format!("listing {}: {} of {total}", kind.plural, done + 1));
            let state = if is_selected { State::Selected } else { State::Unselected };
            // Nothing stands for the records that Email Routing has left behind.
            let is_routed = |it: &Value| it["type"] == "MX" && it["meta"]["email_routing"] == true;
            let has_routing = result.as_ref().is_ok_and(|all| all.iter().any(is_routed));
            let object = |(wire, position): (Value, usize)| {
                let mut list = Rc::clone(&list);
                if !kind.covers(&wire) && (has_routing || !is_of_email_routing(&wire)) {
                    Rc::make_mut(&mut list).kind = sharing.iter().copied().find(|it| it.covers(&wire))?;
                }
                Some(Object::new(&list, Some(parent), position, wire, state.clone()))
            };
            let is_of_registry = |wire: &&Value| kind.name == RECORD && is_reserved(text(wire, "name"));
            self.inventory.registry.extend(result.iter().flatten().filter(is_of_registry).cloned());
            match result {
                Ok(objects) => self.inventory.objects.extend(objects.into_iter().zip(1..).filter_map(object)),
                // The default jurisdiction comes first, and shows whether the token may read the product.
                Err(ReadFault::Api(error))
                    if error.has_code(NO_JURISDICTION) && done > 0 && !kind.routes.headers.is_empty() => {}
                Err(ReadFault::Api(error)) if error.lacks_product() => {}
                Err(fault) => self.refused(&list, Some(parent), &fault)?,
            }
        }
        self.look_again(kind).await
    }

    /// Clears the obstacle of each object that only seems to be unusable.
    async fn look_again(&mut self, kind: &Kind) -> anyhow::Result<()> {
        let Some(path) = kind.second_read else { return Ok(()) };
        let is_usable = kind.hooks.checks.is_usable;
        for object in self
            .inventory
            .objects
            .iter_mut()
            .filter(|it| it.kind().name == kind.name && it.obstacle.is_some())
        {
            match get(self.reader, &object.list, path, object.id()).await {
                Ok(response) if is_usable(&response) => object.obstacle = None,
                Ok(_) => {}
                Err(fault) => {
                    let why = refusal(kind, &fault)?;
                    object.obstacle = Some(format!("cannot tell whether kflare can manage it: {why}"));
                }
            }
        }
        Ok(())
    }

    /// Adds the objects whose scope is a selected zone, unless the account's list has shown them.
    async fn read_zone_scopes(&mut self, kind: &'static Kind) -> anyhow::Result<()> {
        let Some(list) = ObjectList::all(kind, self.account, self.account).pop().map(Rc::new) else {
            return Ok(());
        };
        let has_own_permission = kind.routes.zone.is_some_and(|zone| zone.needs_zone_permission);
        let is_reported = !has_own_permission
            && self.inventory.unread.iter().any(|unread| unread.list.kind.name == kind.name);
        let objects = self.inventory.objects.iter().enumerate();
        let zones = objects.filter(|(_, object)| object.kind().name == ZONE && object.is_exportable());
        let lists = zones.filter_map(|(at, zone)| Some((at, zone.id().to_owned(), list.in_zone(zone.id())?)));
        for (at, zone, (request, paging)) in Vec::from_iter(lists) {
            let found = match self.reader.list(&request, paging).await {
                Ok(found) => found,
                Err(ReadFault::Api(error)) if error.lacks_product() => continue,
                // The summary already says that the account's list lacks the same permission.
                Err(fault) if is_reported && !is_temporary(&fault) => continue,
                Err(fault) => {
                    self.inventory.relevant.get_mut().insert(kind.name);
                    self.refused(&list, Some(at), &fault)?;
                    continue;
                }
            };
            for (mut wire, position) in found.iter().zip(1..) {
                if !self
                    .inventory
                    .objects
                    .iter()
                    .any(|it| it.kind().name == kind.name && Some(it.id()) == kind.id_of(&wire))
                {
                    wire[ZONE_SCOPE] = zone.as_str().into();
                    self.inventory.objects.push(Object::new(&list, Some(0), position, wire, State::Selected));
                }
            }
        }
        Ok(())
    }

    fn refused(
        &mut self,
        list: &Rc<ObjectList>,
        parent: Option<usize>,
        fault: &ReadFault,
    ) -> anyhow::Result<()> {
        let is_in_zone = parent.is_some_and(|at| self.inventory.objects[at].kind().name == ZONE)
            && list.kind.routes.zone.is_some_and(|zone| zone.needs_zone_permission);
        let on = if is_in_zone { GrantedOn::Zone } else { list.kind.permissions.read.on };
        let why = refusal_on(list.kind, on, fault)?;
        let lacks_permission = matches!(fault, ReadFault::Api(error) if error.may_lack_permission() && !error.has_code(NOT_ENABLED));
        self.inventory.unread.push(Unread { list: Rc::clone(list), parent, why, lacks_permission });
        Ok(())
    }

    /// Looks for ownership records in every zone that a selected tunnel serves, whether or not that zone is exported. An
    /// adopted copy of an Ingress controller's rules would keep a Service public after its Ingress is deleted.
    async fn mark_ingress_tunnels(&mut self) -> anyhow::Result<()> {
        let configurations = self
            .inventory
            .objects
            .iter()
            .filter(|it| it.kind().name == CONFIGURATION_KIND && it.is_exportable());
        let tunnels: Vec<(usize, Vec<Value>)> = configurations
            .filter_map(|it| Some((it.parent?, it.wire["config"]["ingress"].as_array()?.clone())))
            .collect();
        if tunnels.is_empty() {
            return Ok(());
        }
        let (zones, mut owners) =
            (self.children(ZONE, self.account).await?.unwrap_or_default(), BTreeMap::new());
        for (at, rules) in tunnels {
            for rule in &rules {
                let Some(host) = rule["hostname"].as_str() else { continue };
                let zones = zones.iter().filter_map(|(id, zone)| Some((id, zone["name"].as_str()?)));
                let zone =
                    zones.filter(|(_, name)| is_in_zone(host, name)).max_by_key(|(_, name)| name.len());
                if let Some((id, name)) = zone.filter(|(id, _)| !owners.contains_key(id)) {
                    let records = self.children(RECORD, id).await?;
                    let records =
                        records.map(|listed| Vec::from_iter(listed.into_iter().map(|(_, record)| record)));
                    owners.insert(id, records.map(|records| foreign::IngressTunnels::of(&records, name)));
                }
                let tunnel = &mut self.inventory.objects[at];
                let why = match zone.and_then(|(id, _)| owners[id].as_ref()) {
                    Some(owned) if owned.includes(&tunnel.wire) => foreign::INGRESS.to_owned(),
                    None if rule["service"].as_str().is_some_and(|it| it.contains(".svc.")) => format!(
                        "an Ingress controller may own it; to tell, the token needs \"Zone: Read\" and \"DNS: Read\" for {host}"
                    ),
                    _ => continue,
                };
                tunnel.obstacle.get_or_insert(why);
            }
        }
        Ok(())
    }

    /// Returns the ID and normalized form of a kind's objects under a parent, or `None` if Cloudflare refuses the list.
    async fn children(&self, kind: &str, parent: &str) -> anyhow::Result<Option<Vec<(String, Value)>>> {
        let Some(kind) = kinds::kind(kind) else { return Ok(None) };
        let entry = |wire: &Value| {
            (
                kind.id_of(wire).unwrap_or_default().to_owned(),
                (kind.hooks.conversion.canonical)(wire, &Parents::new()),
            )
        };
        let known = self
            .inventory
            .objects
            .iter()
            .filter(|it| it.kind().name == kind.name && it.list.parent == parent);
        let known: Vec<_> = known.map(|it| entry(&it.wire)).collect();
        let Some(list) = ObjectList::all(kind, self.account, parent).pop().filter(|_| known.is_empty())
        else {
            return Ok(Some(known));
        };
        match objects(self.reader, &list).await {
            Ok(found) => Ok(Some(found.iter().map(entry).collect())),
            Err(fault) => refusal(kind, &fault).map(|_| None),
        }
    }

    /// Applies `--zone`. The other zones stay in the inventory, so that names do not depend on the selection.
    fn select_zones(&mut self) -> anyhow::Result<()> {
        let (asked, mut found) = (&self.arguments.zone, Vec::new());
        for zone in self.inventory.objects.iter_mut().filter(|it| it.kind().name == ZONE && !asked.is_empty())
        {
            let name = zone.kind().title(&zone.wire);
            if !asked.contains(&name) {
                zone.state = State::Unselected;
            }
            found.push(name);
        }
        let Some(missing) = asked.iter().find(|name| !found.contains(name)) else { return Ok(()) };
        let hint = match self.inventory.unread.iter().find(|it| it.list.kind.name == ZONE) {
            Some(unread) => unread.why.clone(),
            None if found.is_empty() => {
                "check --account-id, and that the token has \"Zone: Read\" on the zone".to_owned()
            }
            None => format!("the token sees only {}", model::message::listed(&found)),
        };
        bail!("the zone {missing} was not found in the account: {hint}")
    }

    /// Reads what lists do not show of the selected objects of a kind.
    async fn read_details(&mut self, kind: &Kind) -> anyhow::Result<()> {
        let objects = self.inventory.objects.iter_mut().enumerate();
        let objects =
            Vec::from_iter(objects.filter(|(_, it)| it.kind().name == kind.name && it.is_exportable()));
        let (reader, progress) = (self.reader, self.progress);
        let (done, total) = (Cell::new(0), objects.len() * kind.settings().endpoints.len().max(1));
        let tick = || {
            done.set(done.get() + 1);
            progress.set_message(|| format!("reading {}: {} of {total}", kind.plural, done.get()));
        };
        let read = async |(at, object): (usize, &mut Object)| {
            let unread = match details(reader, object).await {
                Ok(fields) => {
                    settings::read(reader, object, tick).await.map(|settings| [fields, settings].concat())
                }
                Err(fault) => Err(fault),
            };
            tick();
            if let Err(fault) = &unread {
                object.obstacle = Some(refusal(kind, fault)?);
            }
            anyhow::Ok(Vec::from_iter(unread.into_iter().flatten().map(|what| (at, what))))
        };
        let unread = stream::iter(objects).map(read).buffered(CONCURRENT_READS).try_concat().await?;
        for (at, what) in unread {
            let place = format!("{} {}", kind.name, self.inventory.title(&self.inventory.objects[at]));
            self.inventory.unread_parts.entry(what).or_default().push(place);
        }
        Ok(())
    }

    /// Selects the objects that the selected objects of a kind refer to.
    fn select_referenced(&mut self, kind: &'static Kind) {
        if kind.references.iter().all(|reference| reference.parent) {
            return;
        }
        let (targets, referenced) = (self.inventory.targets(), RefCell::new(Vec::new()));
        let find = |kind: &'static str, object: &str| {
            self.inventory.relevant.borrow_mut().insert(kind);
            referenced.borrow_mut().push(*targets.get(&(kind, object.to_owned()))?);
            Some(String::new())
        };
        let (schema, parent) = (&kind.spec_schema(), &Resource::default());
        for object in
            self.inventory.objects.iter().filter(|it| it.kind().name == kind.name && it.is_exportable())
        {
            let export =
                Export { kind, schema, name: "", parent, find: &find, download: object.download.as_ref() };
            // Only the lookups matter here. The conversion reports any error.
            drop((kind.hooks.conversion.export)(&object.wire, &export));
        }
        for at in referenced.into_inner() {
            self.inventory.objects[at].state = State::Selected;
            // A tunnel brings its configuration along.
            let children = self.inventory.objects.iter_mut().filter(|it| it.parent == Some(at));
            children.for_each(|child| child.state = State::Selected);
        }
    }
}

/// Explains why Cloudflare refused a read. Fails if a later attempt could succeed, because the export would then lack
/// objects by chance.
fn refusal(kind: &Kind, fault: &ReadFault) -> anyhow::Result<String> {
    refusal_on(kind, kind.permissions.read.on, fault)
}

fn refusal_on(kind: &Kind, on: GrantedOn, fault: &ReadFault) -> anyhow::Result<String> {
    let permission = kind.permissions.read;
    let why = described(fault);
    match fault {
        _ if is_temporary(fault) => {
            Err(anyhow!("cannot read the {}, so nothing was written: {why}; try again", kind.plural))
        }
        ReadFault::Api(error) if error.may_lack_permission() && !error.has_code(NOT_ENABLED) => {
            let name = permission.reads;
            let role = permission.roles().map(|[role, _]| format!(" or {role}")).unwrap_or_default();
            Ok(format!("the token needs {name:?} on the {on}{role} ({why})"))
        }
        ReadFault::Api(error) if error.class() == Class::Unauthorized => Err(rejected(error)),
        _ => Ok(format!("Cloudflare refused the read: {why}")),
    }
}

fn rejected(error: &ApiError) -> anyhow::Error {
    anyhow!(
        "Cloudflare rejected the token in {TOKEN}: check that it is an active API token ({})",
        error.text()
    )
}
