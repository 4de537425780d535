//! Checks one API token: that it is active, that its account ID is right, and that it may read the products in use.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::dns::{TokenKind, verify};
use cf_api::request::{Method, Request};
use jiff::{SignedDuration, Timestamp};
use kinds::names::routing::{PARAMETERS_KIND, RECORD_KIND};
use kinds::{Kind, Resource};
use operator::cloudflare::reader::{Reader, is_temporary};
use plan::ReadResponse;
use plan::model::message::listed;
use plan::model::read::unexpected_response;
use plan::model::snapshot::ReadFault;
use plan::shape::inventory::ObjectList;
use serde_json::Value;

use super::Resources;
use super::report::{Report, Verdict};
use crate::export::read::{is_in_zone, objects};

const ZONE: &str = "Zone";

/// How long before its expiry a token gets a warning. It is the operator's default too.
const EXPIRY_WARNING: SignedDuration = SignedDuration::from_hours(14 * 24);

/// The kinds in use, each with the Cloudflare ID of a parent. The value names that parent for the user, and has
/// its headers.
pub(super) type Uses = BTreeMap<(&'static str, String), (String, Vec<(&'static str, String)>)>;

/// Returns what the resources below an account use. A parent that is not in Cloudflare yet has nothing to read.
pub(super) fn uses(resources: &Resources, account: &Resource) -> Uses {
    let parent = |(kind, resource): &(&Kind, Resource)| {
        let reference = kind.parent()?;
        resources.get(&(reference.kind, reference.targets(resource).next()?.1))
    };
    let used = resources.values().filter_map(|entry| {
        let (_, root) = std::iter::successors(Some(entry), |it| parent(it)).last()?;
        let (kind, parent) = parent(entry).filter(|_| root.key() == account.key())?;
        let headers = kind.headers(parent).map(|(name, value)| (name, value.to_owned())).collect();
        Some((
            (entry.0.name, kind.shown_id(parent)?.to_owned()),
            (format!("{} {}", kind.name, parent.key()), headers),
        ))
    });
    used.collect()
}

pub(super) struct TokenCheck {
    pub(super) subject: String,
    pub(super) account: String,
    pub(super) owner: TokenKind,
    pub(super) now: Timestamp,
    pub(super) reader: Reader,
}

impl TokenCheck {
    pub(super) async fn is_active(&self, report: &mut Report) -> bool {
        let at = async |owner| {
            self.reader.one(&verify(owner, &self.account).map_err(|_| unexpected_response())?).await
        };
        let verified = match at(self.owner).await {
            // A token without a prefix may belong to the account.
            Err(fault) if !is_temporary(&fault) => at(TokenKind::Account).await.map_err(|_| fault),
            verified => verified,
        };
        let (verdict, said) = match verified {
            Ok(token) => match (text(&token["status"]), text(&token["expires_on"]).parse::<Timestamp>()) {
                (_, Ok(end)) if end <= self.now => {
                    (Verdict::Failed, format!("the token expired at {end}; replace it"))
                }
                ("active", Ok(end)) if end.duration_since(self.now) < EXPIRY_WARNING => {
                    (Verdict::Warning, format!("the token expires at {end}; rotate it"))
                }
                ("active", _) => (Verdict::Passed, "the token is active".to_owned()),
                (status, _) => (Verdict::Failed, format!("the token is {status}; replace it")),
            },
            Err(fault) if is_temporary(&fault) => {
                (Verdict::Failed, format!("cannot verify the token: {}", why(&fault)))
            }
            // An account's token is verified under the account ID, so that may be the cause.
            Err(fault) => {
                let rejected = || format!("Cloudflare rejected the token; replace it: {}", why(&fault));
                (Verdict::Failed, self.wrong_id().await.unwrap_or_else(rejected))
            }
        };
        report.add(verdict, &self.subject, said);
        verdict != Verdict::Failed
    }

    /// Checks the account ID. Only the token of an account resource, which has a `kind`, needs to read the account.
    pub(super) async fn has_account(&self, report: &mut Report, kind: Option<&Kind>) -> bool {
        let fault = match self.get("/accounts/{id}", &[&self.account]).await {
            Ok(account) => {
                report.add(
                    Verdict::Passed,
                    &self.subject,
                    format!("the account ID is that of {}", account["name"]),
                );
                return true;
            }
            Err(fault) if is_temporary(&fault) => {
                report.add(
                    Verdict::Failed,
                    &self.subject,
                    format!("cannot read the account: {}", why(&fault)),
                );
                return false;
            }
            Err(fault) => fault,
        };
        let wrong_id = self.wrong_id().await;
        let may_be_right = wrong_id.is_none();
        let unread = kind.map(|kind| {
            format!("cannot read the account: either the account ID is wrong, or {}", refusal(kind, &fault))
        });
        if let Some(problem) = wrong_id.or(unread) {
            report.add(Verdict::Failed, &self.subject, problem);
        }
        may_be_right
    }

    /// Explains what is wrong with the account ID, if the token can see that. Cloudflare answers a wrong ID as it
    /// answers a missing permission. The ID is not quoted, because it may be a token that was entered by mistake.
    async fn wrong_id(&self) -> Option<String> {
        if let Ok(zone) = self.get("/zones/{id}", &[&self.account]).await {
            let (name, account) = (text(&zone["name"]), text(&zone["account"]["id"]));
            return Some(format!(
                "the account ID is the zone ID of {name}; use that of its account, {account}"
            ));
        }
        let zones = self.get("/zones", &[]).await.unwrap_or_default();
        let seen: BTreeSet<String> = zones
            .as_array()
            .into_iter()
            .flatten()
            .map(|zone| text(&zone["account"]["id"]).to_owned())
            .collect();
        let is_wrong = !seen.is_empty() && !seen.contains(&self.account) && self.zones().await.is_empty();
        is_wrong.then(|| {
            format!(
                "check the account ID: the token cannot read that account, and its zones are in {}",
                listed(&Vec::from_iter(seen))
            )
        })
    }

    /// Returns the account's zones. [`Self::products`] reports a failure to read them.
    async fn zones(&self) -> Vec<Value> {
        let Some(list) = self.list(ZONE, &self.account) else { return Vec::new() };
        objects(&self.reader, &list).await.unwrap_or_default()
    }

    pub(super) async fn uses_of_ingresses(&self, ingresses: &[Resource]) -> Uses {
        let mut uses = BTreeMap::from(
            [ZONE, PARAMETERS_KIND].map(|it| ((it, self.account.clone()), "the account".to_owned())),
        );
        for zone in self.zones().await {
            let rules = ingresses.iter().filter_map(|it| it.spec["rules"].as_array()).flatten();
            let of_routes = ingresses.iter().filter_map(|it| it.spec["hostnames"].as_array()).flatten();
            let mut hosts = rules.map(|rule| &rule["host"]).chain(of_routes);
            if hosts.any(|host| is_in_zone(text(host), text(&zone["name"]))) {
                uses.insert((RECORD_KIND, text(&zone["id"]).to_owned()), text(&zone["name"]).to_owned());
            }
        }
        uses.into_iter().map(|(list, title)| (list, (title, Vec::new()))).collect()
    }

    /// Reads the first page of each product.
    pub(super) async fn products(&self, report: &mut Report, uses: &Uses) {
        let mut refused: BTreeMap<(&str, String), Vec<String>> = BTreeMap::new();
        for ((kind, parent), (title, headers)) in uses {
            let Some(list) = self.list(kind, parent) else { continue };
            let list = list.inheriting(headers.iter().map(|(name, value)| (*name, value.as_str())));
            let Some((request, _)) = list.request() else { continue };
            if let Err(fault) = self.reader.one(&request).await
                && let Err(fault) = list.objects(ReadResponse::Failed(fault))
            {
                refused.entry((kind, refusal(list.kind, &fault))).or_default().push(title.clone());
            }
        }
        let mut readable: BTreeSet<&str> = uses.keys().map(|(kind, _)| *kind).collect();
        for ((kind, why), parents) in refused {
            readable.remove(kind);
            report.add(
                Verdict::Failed,
                &self.subject,
                format!("cannot read {kind} in {}: {why}", listed(&parents)),
            );
        }
        if !readable.is_empty() {
            let kinds = Vec::from_iter(readable).join(", ");
            report.add(
                Verdict::Passed,
                &self.subject,
                format!("the token may read {kinds} (writes are not tested)"),
            );
        }
    }

    fn list(&self, kind: &str, parent: &str) -> Option<ObjectList> {
        ObjectList::all(kinds::kind(kind)?, &self.account, parent).into_iter().next()
    }

    async fn get(&self, template: &'static str, values: &[&str]) -> Result<Value, ReadFault> {
        self.reader
            .one(&Request::new(Method::Get, template, values).map_err(|_| unexpected_response())?)
            .await
    }
}

fn refusal(kind: &Kind, fault: &ReadFault) -> String {
    match fault {
        ReadFault::Api(error) if error.may_lack_permission() => {
            format!(
                "the token needs {} ({})",
                kind.permissions.change.unwrap_or(kind.permissions.read),
                why(fault)
            )
        }
        _ => why(fault),
    }
}

fn why(fault: &ReadFault) -> String {
    match fault {
        ReadFault::Api(error) => error.text(),
        ReadFault::Cause(cause) => cause.to_string(),
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
