//! Names the objects that only one cluster holds. The registry has only their hashes, so the account is listed until each hash
//! has been matched. Only reads are sent.

use std::collections::{BTreeMap, BTreeSet};

use futures::{StreamExt, stream};
use kinds::json::{as_items, text};
use kinds::names::routing::{CONFIGURATION_KIND, RECORD_KIND};
use kinds::table::Lifecycle;
use kinds::{Kind, Resource};
use model::ReadFault;
use model::dns::host_object;
use model::message::listed;
use model::registry::{Cluster, Registry};
use model::resources::zone_kind;
use model::secret_content::hidden_title;
use operator::reader::{Reader, is_temporary};
use operator::registry::Opened;
use resources::shape::inventory::{ObjectList, children};
use serde_json::Value;

use crate::cloudflare::{described, objects};
use crate::output::{Cell, ProgressHandle, TableStyle, harmless, table, title};

/// The number of reads under way at once, as in an export.
const CONCURRENT_READS: usize = 8;

/// The order in which objects are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Group {
    /// An API token.
    Token,
    /// An object with a secret that the lost cluster may have had, such as a service token or a tunnel.
    WithSecret,
    Other,
}

/// One object that was found.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Row {
    group: Group,
    kind: &'static str,
    /// The name of its zone, tunnel or other parent. Empty for the account.
    parent: String,
    name: String,
    id: String,
}

/// An object that others are listed under.
#[derive(Default)]
struct Parent {
    id: String,
    name: String,
    headers: Vec<(&'static str, String)>,
}

/// What only one cluster holds.
#[derive(Debug, Default)]
pub(super) struct LeftObjects {
    rows: Vec<Row>,
    /// The hashes that have not been matched.
    unmatched: BTreeSet<u64>,
    /// The kinds that could not be listed, by the reason.
    unread: BTreeMap<String, BTreeSet<&'static str>>,
    /// Whether an outage ended the search.
    is_interrupted: bool,
}

/// Lists the account until it has found everything that no cluster but this one holds.
pub(super) async fn find(opened: &Opened, cluster: &Cluster, progress: &ProgressHandle) -> LeftObjects {
    let registry = &opened.registry;
    let mut left = LeftObjects { unmatched: registry.held_only_by(cluster), ..LeftObjects::default() };
    let mut parents: BTreeMap<&str, Vec<Parent>> = BTreeMap::new();
    // Each kind comes after its parent's.
    for kind in kinds::KINDS.iter().copied() {
        if left.unmatched.is_empty() || left.is_interrupted {
            break;
        }
        progress.set_message(|| format!("listing {}", kind.plural));
        let is_first_of_list = || {
            kinds::KINDS
                .iter()
                .find(|other| other.shares_list_with(kind))
                .is_none_or(|first| first.name == kind.name)
        };
        let found = match kind.lifecycle {
            Lifecycle::Observed => vec![Parent { id: registry.account.clone(), ..Parent::default() }],
            Lifecycle::Managed if is_first_of_list() => left.search(opened, kind, &parents).await,
            Lifecycle::Managed | Lifecycle::Publishing => continue,
        };
        parents.insert(kind.name, found);
    }
    left.rows.sort();
    left
}

impl LeftObjects {
    /// Matches the objects of a kind, and returns those that have children.
    async fn search(
        &mut self,
        Opened { registry, readers, .. }: &Opened,
        kind: &'static Kind,
        parents: &BTreeMap<&str, Vec<Parent>>,
    ) -> Vec<Parent> {
        let of_kind = |name: &str| parents.get(name).into_iter().flatten();
        let mut lists = Vec::new();
        for parent in of_kind(kind.parent().map_or("", |parent| parent.kind)) {
            // A document, such as a zone's settings, has its parent's ID. Only a tunnel's contains further objects.
            if kind.traits().is_part_of_parent {
                self.add(registry.object(kind, "", &parent.id), Group::Other, kind.name, parent, "", "");
                if kind.name != CONFIGURATION_KIND {
                    continue;
                }
            }
            for (position, list) in
                ObjectList::all(kind, &registry.account, &parent.id).into_iter().enumerate()
            {
                let headers = parent.headers.iter().map(|(name, value)| (*name, value.as_str()));
                // Most accounts lack some jurisdictions. The default one comes first.
                let is_optional = position > 0 && !kind.routes.headers.is_empty();
                lists.push((parent, list.inheriting(headers), is_optional));
            }
        }
        // Unless a zone's objects need their own permission, the account's list shows them too.
        let is_optional = kind.routes.zone.is_some_and(|zone| !zone.needs_zone_permission);
        for zone in of_kind(zone_kind()) {
            let list = ObjectList::of_zone(kind, &registry.account, &zone.id);
            lists.extend(list.into_iter().map(|list| (zone, list, is_optional)));
        }
        let reads = lists.iter().map(|(_, list, _)| read(readers, list));
        let mut results =
            std::pin::pin!(stream::iter(reads).buffered(CONCURRENT_READS).zip(stream::iter(&lists)));
        let mut found = Vec::new();
        while let Some(((objects, fault), (parent, list, is_optional))) = results.next().await {
            for object in &objects {
                self.match_object(registry, list, parent, object);
                if children(kind).next().is_some() {
                    let headers = list.headers().map(|(name, value)| (name, value.to_owned())).collect();
                    let id = kind.id_of(object).unwrap_or_default().to_owned();
                    found.push(Parent { id, name: title::of_object(kind, object), headers });
                }
            }
            let Some(fault) = fault else { continue };
            self.is_interrupted = is_temporary(&fault);
            if self.is_interrupted || !is_optional {
                self.unread.entry(described(&fault)).or_default().insert(kind.name);
            }
            if self.is_interrupted {
                break;
            }
        }
        found
    }

    /// Matches an object, and the host or the rules that it stands for.
    fn match_object(&mut self, registry: &Registry, list: &ObjectList, parent: &Parent, object: &Value) {
        if list.kind.name == CONFIGURATION_KIND {
            for rule in as_items(&object["config"]["ingress"]) {
                let (host, path) = (rule["hostname"].as_str(), rule["path"].as_str());
                let name = format!("{} {}", host.unwrap_or("*"), path.unwrap_or_default());
                let hash = registry.rule(&parent.id, host, path);
                self.add(hash, Group::Other, "tunnel rule", parent, name.trim_end(), "");
            }
            return;
        }
        if list.kind.name == RECORD_KIND {
            let host = text(object, "name");
            self.add(host_object(registry, host), Group::Other, "host", parent, host, "");
        }
        let partition =
            list.kind.partition(&Resource { spec: list.fields.clone().into(), ..Resource::default() });
        let id = list.kind.id_of(object).unwrap_or_default();
        let hash = registry.object(list.kind, &partition, id);
        if !self.unmatched.contains(&hash) {
            return;
        }
        let mut sharing = kinds::KINDS.iter().copied().filter(|kind| kind.shares_list_with(list.kind));
        let kind = sharing.find(|kind| kind.covers(object)).unwrap_or(list.kind);
        let group = match kind.issued {
            _ if kind.traits().is_credential => Group::Token,
            Some(_) => Group::WithSecret,
            None => Group::Other,
        };
        let name = if registry.is_secret(id) { hidden_title(object) } else { title::of_object(kind, object) };
        self.add(hash, group, kind.name, parent, &name, id);
    }

    /// Adds a row, if the hash is one of those to match.
    fn add(&mut self, hash: u64, group: Group, kind: &'static str, parent: &Parent, name: &str, id: &str) {
        if self.unmatched.remove(&hash) {
            let (parent, name, id) = (parent.name.clone(), name.to_owned(), id.to_owned());
            self.rows.push(Row { group, kind, parent, name, id });
        }
    }

    /// Describes the objects for the confirmation prompt.
    pub(super) fn render(&self) -> String {
        let total = self.rows.len() + self.unmatched.len();
        let mut lines = vec![format!(
            "Objects that no other cluster holds: {total}. Such objects stay in Cloudflare, but can then only be adopted."
        )];
        if !self.rows.is_empty() {
            let cells = |row: &Row| [row.kind, &row.name, &row.parent, &row.id].map(Cell::from);
            let rows = Vec::from_iter(self.rows.iter().map(cells));
            lines.extend(table::lines(["KIND", "NAME", "IN", "ID"], &rows, TableStyle::default()));
        }
        if self.rows.iter().any(|row| row.group != Group::Other) {
            lines.push(
                "Credentials come first. They keep working, so delete those that you no longer need in the dashboard.".to_owned(),
            );
        }
        if self.rows.iter().any(|row| row.group == Group::Token) {
            lines.push(
                "A running cluster revokes an API token only if it has an APIToken of the same name."
                    .to_owned(),
            );
        }
        match self.unmatched.len() {
            0 => {}
            count if self.unread.is_empty() => {
                lines.push(format!("Not found, so deleted or in a zone that the token cannot see: {count}."));
            }
            count => {
                lines.push(format!("Unknown, and possibly credentials: {count}."));
                for (why, kinds) in &self.unread {
                    let kinds = listed(&Vec::from_iter(kinds.iter().map(|kind| (*kind).to_owned())));
                    lines.push(format!("Cannot read {kinds}: {}", harmless(why)));
                }
                lines.extend(self.is_interrupted.then(|| "The search stopped there; try again.".to_owned()));
            }
        }
        lines.join("\n") + "\n"
    }
}

/// Reads a list with the first token that may, or with all if each sees only its own zones. Also returns why objects may be
/// missing.
async fn read(readers: &[Reader], list: &ObjectList) -> (Vec<Value>, Option<ReadFault>) {
    let (mut found, mut refusal, mut was_read) = (Vec::new(), None, false);
    for reader in readers {
        match objects(reader, list).await {
            Ok(objects) if list.kind.name != zone_kind() => return (objects, None),
            Ok(mut zones) => {
                zones.retain(|zone| !found.iter().any(|known: &Value| known["id"] == zone["id"]));
                found.extend(zones);
                was_read = true;
            }
            Err(ReadFault::Api(error)) if error.lacks_product() => return (found, None),
            Err(fault) if is_temporary(&fault) => return (found, Some(fault)),
            Err(fault) => refusal = Some(fault),
        }
    }
    (found, if was_read { None } else { refusal })
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use harness::world::{ACCOUNT_ID, TOKEN, World};
    use sandbox::cloudflare::{Permission, Token};

    use super::*;
    use crate::commands::plan::tests::clusters::beside_serving_cluster;

    /// Searches from the current cluster for what the cluster `main` has left.
    async fn search(world: &World) -> LeftObjects {
        let (client, cloudflare, config) = world.ways();
        let all =
            Opened::all(&client, &cloudflare, &config, config.registry.as_ref().unwrap()).await.unwrap();
        let lost = all[0].registry.others().next().unwrap();
        let writes = world.cloudflare.log().writes();
        let left = find(&all[0], lost, &ProgressHandle::default()).await;
        assert_eq!(world.cloudflare.log().writes(), writes);
        left
    }

    const LOST: &str = r#"apply ../clusters/site.yaml ../api_token/account.yaml ../api_token/dns.yaml ../../deploy/samples/access_service_token.yaml
        annotate zone/example-com kflare.dev/adoption-policy=adopt
        advance 2m
        expect apitoken/dns Ready=True
        crash
        cluster rebuilt tunnel=green
        apply {"apiVersion": "kflare.dev/v1alpha1", "kind": "KVNamespace", "metadata": {"name": "cache"}, "spec": {"accountRef": {"name": "main"}, "title": "cache"}}
        advance 1m
        crash
        cf delete record www"#;

    #[test]
    fn what_only_the_lost_cluster_holds_is_named_with_credentials_first() {
        beside_serving_cluster(LOST, async |world| {
            expect![[r#"
                Objects that no other cluster holds: 9. Such objects stay in Cloudflare, but can then only be adopted.
                KIND                 NAME                                IN           ID
                APIToken             kflare default/dns                               e14562c3357b64f7b3a0aac08dfc8857
                AccessServiceToken   ci                                               d99a8588-26ab-4f78-83c2-df888d5897c2
                Tunnel               edge                                             adf21c03-41a4-4fca-8200-c2668f4b0412
                TunnelConfiguration                                      edge
                WAFCustomRule        "http.host eq \"www.example.com\""  example.com  8d9a2b6856ed934cc55401b977b989c4
                Zone                 example.com                                      8c7654ecfd7b0b623b803e2f4e02ad1c
                host                 web.example.com                     example.com
                tunnel rule          web.example.com /                   edge
                Credentials come first. They keep working, so delete those that you no longer need in the dashboard.
                A running cluster revokes an API token only if it has an APIToken of the same name.
                Not found, so deleted or in a zone that the token cannot see: 1.
            "#]].assert_eq(&search(world).await.render());
            let permissions = vec![Permission::ZoneEdit, Permission::DnsRead];
            world.cloudflare.set_token(TOKEN, Token::all(ACCOUNT_ID).with_permissions(permissions));
            expect![[r#"
                Objects that no other cluster holds: 9. Such objects stay in Cloudflare, but can then only be adopted.
                KIND  NAME             IN           ID
                Zone  example.com                   8c7654ecfd7b0b623b803e2f4e02ad1c
                host  web.example.com  example.com
                Unknown, and possibly credentials: 7.
                Cannot read APIToken, AccessApplication, AccessGroup, AccessIdentityProvider, AccessPolicy and 24 more: Authentication error (10000)
                Cannot read BulkRedirectRule, CacheResponseRule, CacheRule, CompressionRule, ConfigurationRule and 8 more: request is not authorized
            "#]].assert_eq(&search(world).await.render());
        });
    }
}
