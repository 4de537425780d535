//! Checks one API token: that it is active, that its account ID is right, and that it may read the products in use.

use std::collections::{BTreeMap, BTreeSet};

use cf_api::dns::{TokenKind, verify};
use cf_api::items::Items;
use cf_api::request::{Method, Request};
use cf_api::token::Secret;
use jiff::{SignedDuration, Timestamp};
use kinds::Kind;
use kinds::json::as_text;
use kinds::table::{GrantedOn, Paging};
use model::{ReadFault, ReadResponse, listed, unexpected_response};
use operator::reader::{Reader, is_temporary};
use operator::{Config, Transport};
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use super::ZONE;
use super::report::{Report, Verdict};
use crate::cloudflare::{ensure_not_filtered, first_token, objects};

/// How long before its expiry a token gets a warning. It is the operator's default too.
const EXPIRY_WARNING: SignedDuration = SignedDuration::from_hours(14 * 24);

/// The kinds in use, each with the Cloudflare ID of a parent. The value names that parent for the user, and has
/// its headers.
pub(super) type Uses = BTreeMap<(&'static str, String), (String, Vec<(&'static str, String)>)>;

pub(super) struct TokenCheck {
    pub(super) subject: String,
    pub(super) account: String,
    owner: TokenKind,
    now: Timestamp,
    reader: Reader,
}

impl TokenCheck {
    pub(super) fn new(subject: &str, account: &str, token: Secret, api: &Transport, config: &Config) -> Self {
        Self {
            subject: subject.to_owned(),
            account: account.to_owned(),
            owner: if account.is_empty() { TokenKind::User } else { token.kind() },
            now: (config.clock)(),
            reader: Reader::new(api.clone(), token, config).impatient(),
        }
    }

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
            Ok(token) => {
                match (as_text(&token["status"]), as_text(&token["expires_on"]).parse::<Timestamp>()) {
                    (_, Ok(end)) if end <= self.now => {
                        (Verdict::Failed, format!("the token expired at {end}; replace it"))
                    }
                    ("active", Ok(end)) if end.duration_since(self.now) < EXPIRY_WARNING => {
                        (Verdict::Warning, format!("the token expires at {end}; rotate it"))
                    }
                    ("active", Ok(end)) => (Verdict::Passed, format!("the token is active until {end}")),
                    ("active", _) => (Verdict::Passed, "the token is active and does not expire".to_owned()),
                    (status, _) => (Verdict::Failed, format!("the token is {status}; replace it")),
                }
            }
            Err(fault) if is_temporary(&fault) => {
                (Verdict::Failed, format!("cannot verify the token: {}", why(&fault)))
            }
            // An account's token is verified under the account ID, so that may be the cause.
            Err(fault) => {
                let rejected = || {
                    format!(
                        "Cloudflare rejected the token; replace it, unless it only excludes your IP address: {}",
                        why(&fault)
                    )
                };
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
            format!(
                "cannot read the account: either the account ID is wrong, or {}",
                refusal(kind, false, &fault)
            )
        });
        if let Some(problem) = wrong_id.or(unread) {
            report.add(Verdict::Failed, &self.subject, problem);
        } else {
            let said = format!(
                "the account cannot be read; Ingresses do without, but a CloudflareAccount needs Account Settings: Read ({})",
                why(&fault)
            );
            report.add(Verdict::Skipped, &self.subject, said);
        }
        may_be_right
    }

    /// Explains what is wrong with the account ID, if the token can see that. Cloudflare answers a wrong ID as it
    /// answers a missing permission. The ID is not quoted, because it may be a token that was entered by mistake.
    async fn wrong_id(&self) -> Option<String> {
        if let Ok(zone) = self.get("/zones/{id}", &[&self.account]).await {
            let (name, account) = (as_text(&zone["name"]), as_text(&zone["account"]["id"]));
            return Some(format!(
                "the account ID is the zone ID of {name}; use that of its account, {account}"
            ));
        }
        let seen = self.accounts_of_zones().await.ok()?;
        let is_wrong = !seen.is_empty()
            && !seen.contains(&self.account)
            && self.objects(ZONE).await.is_ok_and(|zones| zones.is_empty());
        is_wrong.then(|| {
            format!(
                "check the account ID: the token cannot read that account, and its zones are in {}",
                listed(&seen)
            )
        })
    }

    /// Returns the accounts on the first page of the token's zones.
    pub(super) async fn accounts_of_zones(&self) -> Result<Vec<String>, ReadFault> {
        let zones = self.get("/zones", &[]).await?;
        let ids =
            zones.as_array().into_iter().flatten().map(|zone| as_text(&zone["account"]["id"]).to_owned());
        Ok(Vec::from_iter(BTreeSet::from_iter(ids)))
    }

    /// Says whether the token, which sees these zones, is enough for the quick start.
    pub(super) async fn first_steps(&self, report: &mut Report, zones: &[Value]) {
        let probe = match first_token::probe(&self.reader, &self.account, zones).await {
            Ok(probe) => probe,
            Err(fault) => return not_checked(report, &self.subject, "read what Ingresses need", &fault),
        };
        let (verdict, said) = match probe.login.obstacle() {
            _ if !probe.missing.is_empty() => (
                Verdict::Warning,
                format!(
                    "it is not enough for the quick start, which needs {}",
                    first_token::joined(&probe.missing)
                ),
            ),
            Some(obstacle) => {
                (Verdict::Warning, format!("it is enough for Ingresses, but not for a login: {obstacle}"))
            }
            None => (Verdict::Passed, "it is enough for Ingresses and a login".to_owned()),
        };
        report.add(verdict, &self.subject, said);
    }

    /// Lists the account's objects of one kind.
    pub(super) async fn objects(&self, kind: &str) -> Result<Vec<Value>, ReadFault> {
        let list = kinds::kind(kind).and_then(|kind| self.list(kind, &self.account));
        objects(&self.reader, &list.ok_or_else(unexpected_response)?).await
    }

    /// Returns the objects of all these lists.
    pub(super) async fn objects_of(&self, lists: &[ObjectList]) -> Result<Vec<Value>, ReadFault> {
        let mut all = Vec::new();
        for list in lists {
            all.extend(objects(&self.reader, list).await?);
        }
        Ok(all)
    }

    /// Like [`Self::objects`], if the kind is in use.
    pub(super) async fn objects_in_use(
        &self,
        report: &mut Report,
        kind: &'static str,
        uses: &Uses,
    ) -> Option<Vec<Value>> {
        uses.get(&(kind, self.account.clone()))?;
        let found = self.objects(kind).await;
        found.map_err(|fault| not_checked(report, &self.subject, &format!("list each {kind}"), &fault)).ok()
    }

    /// Reads the first page of a kind's objects.
    pub(super) async fn read(
        &self,
        kind: &'static Kind,
        parent: &str,
        headers: &[(&'static str, String)],
    ) -> Result<(), ReadFault> {
        let list = self.list(kind, parent).ok_or_else(unexpected_response)?;
        let list = list.inheriting(headers.iter().map(|(name, value)| (*name, value.as_str())));
        let (request, _) = list.request().ok_or_else(unexpected_response)?;
        match self.reader.one(&request).await {
            Ok(Value::Array(objects)) if objects.is_empty() => ensure_not_filtered(&self.reader, &list).await,
            Ok(_) => Ok(()),
            Err(fault) => list.objects(ReadResponse::Failed(fault)).map(drop),
        }
    }

    /// Reads the first page of each product.
    pub(super) async fn products(&self, report: &mut Report, uses: &Uses) {
        let mut refused: BTreeMap<(&str, String), Vec<String>> = BTreeMap::new();
        for ((kind, parent), (title, headers)) in uses {
            let Some(kind) = kinds::kind(kind) else { continue };
            if let Err(fault) = self.read(kind, parent, headers).await {
                refused
                    .entry((kind.name, refusal(kind, *parent != self.account, &fault)))
                    .or_default()
                    .push(title.clone());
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
            let kinds = listed(&Vec::from_iter(readable.into_iter().map(str::to_owned)));
            report.add(Verdict::Passed, &self.subject, format!("the token may read {kinds}"));
        }
    }

    pub(super) async fn tunnel_configuration(&self, id: &str) -> Result<Value, ReadFault> {
        self.get("/accounts/{id}/cfd_tunnel/{id}/configurations", &[&self.account, id]).await
    }

    /// Lists the records of a zone that belong to an ownership registry.
    pub(super) async fn registry_records(&self, id: &str, name: &str) -> Result<Items, ReadFault> {
        let request =
            Request::new(Method::Get, "/zones/{id}/dns_records", &[id]).map_err(|_| unexpected_response())?;
        self.reader.list(&request.query("name.endswith", format!("._kflare.{name}")), Paging::Single).await
    }

    fn list(&self, kind: &'static Kind, parent: &str) -> Option<ObjectList> {
        match kind.routes.zone {
            Some(_) if parent != self.account => ObjectList::of_zone(kind, &self.account, parent).pop(),
            _ => ObjectList::all(kind, &self.account, parent).into_iter().next(),
        }
    }

    async fn get(&self, template: &'static str, values: &[&str]) -> Result<Value, ReadFault> {
        self.reader
            .one(&Request::new(Method::Get, template, values).map_err(|_| unexpected_response())?)
            .await
    }
}

/// Reports a check that a failed read has prevented. A refusal is no failure here, because [`TokenCheck::products`] fails for
/// the permissions that are needed.
pub(super) fn not_checked(report: &mut Report, subject: &str, doing: &str, fault: &ReadFault) {
    let verdict = if is_temporary(fault) { Verdict::Failed } else { Verdict::Skipped };
    report.add(verdict, subject, format!("not checked: cannot {doing}: {}", why(fault)));
}

fn refusal(kind: &Kind, is_below_account: bool, fault: &ReadFault) -> String {
    match fault {
        ReadFault::Api(error) if error.may_lack_permission() => {
            let mut permission = kind.permissions.change.unwrap_or(kind.permissions.read);
            if is_below_account && kind.routes.zone.is_some() {
                permission.on = GrantedOn::Zone;
            }
            format!("the token needs {permission} ({})", why(fault))
        }
        _ => why(fault),
    }
}

pub(super) fn why(fault: &ReadFault) -> String {
    match fault {
        ReadFault::Api(error) => error.text(),
        ReadFault::Cause(cause) => cause.to_string(),
    }
}
