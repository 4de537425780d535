//! Endpoints for user and account API tokens: verify, list, create, get, update, roll and delete.
//!
//! The token model is in `token`, and request authentication is in `access`.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;
use serde_json::{Value, json};
use sha2::{Digest as _, Sha256};

use super::access;
use super::account;
use super::call::{Actor, Call};
use super::envelope::{ApiErrors, Coded, Extra, Reply};
use super::gateway::Gateway;
use super::products::{Context, api_tokens};
use super::query::{Page, SHORT_LIST};
use super::route::Routed;
use super::state::{Credential, World, digest_of, stamp};
use super::token::{Permission, Scope, Token, TokenKind, TokenStatus};

/// Cloudflare API docs: characters of a token's name.
const NAME_MAX: usize = 120;
/// Cloudflare docs: tokens of a user and of an account.
const USER_TOKENS_MAX: usize = 50;
const ACCOUNT_TOKENS_MAX: usize = 500;

/// Refusals of the tokens products.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
enum TokenRefusal {
    #[error("Token not found")]
    NotFound,
    #[error("Token name is missing or longer than {NAME_MAX} characters")]
    Name,
    #[error("Permission group is not found")]
    Group,
    #[error("{field} is invalid")]
    Field { field: &'static str },
    #[error("At most {max} tokens can exist")]
    TooMany { max: usize },
    /// Reported in issue 7241 of Cloudflare's Terraform provider.
    #[error("Failed common permission check against resources")]
    Lacking,
    #[error("Could not route to this token, perhaps your object identifier is invalid?")]
    NoRoute,
}

impl Coded for TokenRefusal {
    fn code(&self) -> u32 {
        match self {
            Self::NotFound => 1003,
            Self::Name => 400,
            Self::Group | Self::Field { .. } | Self::TooMany { .. } | Self::Lacking => 1001,
            Self::NoRoute => 7003,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::NotFound | Self::NoRoute => 404,
            _ => 400,
        }
    }
}

/// GET /user/tokens/verify and /accounts/{id}/tokens/verify: each only for its own kind of token.
pub(super) fn verify(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let token = call.actor.token.as_deref().ok_or(Gateway::InvalidToken)?;
    let own_kind = match &token.kind {
        TokenKind::User { .. } => call.routed.ids.is_empty(),
        TokenKind::Account { account_id } => {
            account_id == call.id(0) && world.accounts.contains_key(account_id)
        }
    };
    if !own_kind {
        return Err(Gateway::InvalidToken.into());
    }
    let status = token.status_at(now);
    let mut result = json!({ "id": &*call.actor.id, "status": status.name() });
    for (field, time) in [("not_before", token.not_before), ("expires_on", token.expires_on)] {
        if let Some(time) = time {
            result[field] = json!(whole_seconds(time));
        }
    }
    let message = match token.is_usable_at(now) {
        true => Extra::Message { code: 10000, message: "This API Token is valid and active" },
        false => Extra::Nothing,
    };
    Ok(Reply::value(&result).with(message))
}

/// Cloudflare API docs: `expires_on` and `not_before` have whole seconds.
fn whole_seconds(time: Timestamp) -> String {
    time.strftime("%Y-%m-%dT%H:%M:%SZ").to_string()
}

fn is_for_user(call: &Call) -> bool {
    call.routed.row.template.starts_with("/user/")
}

/// Whose tokens the call is about.
fn kind_of(world: &World, call: &Call) -> Result<TokenKind, ApiErrors> {
    if is_for_user(call) {
        let user = call.actor.user().ok_or(Gateway::Unauthorized)?.to_owned();
        return Ok(TokenKind::User { user });
    }
    let account_id = account::visible(world, &call.actor, call.id(0))?.id.clone();
    Ok(TokenKind::Account { account_id })
}

fn token_id(call: &Call) -> &str {
    call.id(usize::from(!is_for_user(call)))
}

pub(super) fn object(credential: &Credential, now: Timestamp) -> Value {
    let token = &credential.token;
    let mut object = json!({
        "id": &*credential.id,
        "name": credential.name,
        "status": token.status_at(now).name(),
        "issued_on": stamp(credential.issued_on),
        "modified_on": stamp(credential.modified_on),
        "policies": credential.policies,
    });
    for (field, time) in [("not_before", token.not_before), ("expires_on", token.expires_on)] {
        if let Some(time) = time {
            object[field] = json!(whole_seconds(time));
        }
    }
    if let Some(condition) = credential.condition.as_ref().filter(|_| !denies_every_address(credential)) {
        object["condition"] = condition.clone();
    }
    object
}

/// An address filter without addresses is reported to let no request through, and not to show in a read (issue 897 of
/// Cloudflare's Terraform provider).
pub(super) fn denies_every_address(credential: &Credential) -> bool {
    let is_empty = |list: &Value| list.as_array().is_none_or(Vec::is_empty);
    let filter = credential.condition.as_ref().and_then(|condition| condition.get("request_ip"));
    filter.is_some_and(|filter| is_empty(&filter["in"]) && is_empty(&filter["not_in"]))
}

/// The secret's key and credential of the token that a call is about.
fn found(world: &World, call: &Call) -> Result<(String, Credential), ApiErrors> {
    let kind = kind_of(world, call)?;
    world
        .credentials
        .iter()
        .find(|(_, credential)| &*credential.id == token_id(call) && credential.token.kind == kind)
        .map(|(key, credential)| (key.clone(), credential.clone()))
        .ok_or_else(|| {
            if world.switches.tokens.unknown_has_no_route {
                TokenRefusal::NoRoute
            } else {
                TokenRefusal::NotFound
            }
            .into()
        })
}

pub(super) fn list(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let kind = kind_of(world, call)?;
    let page = Page::of(&call.query, SHORT_LIST, world.switches.too_large_per_page)?;
    let mut rows: Vec<&Credential> =
        world.credentials.values().filter(|credential| credential.token.kind == kind).collect();
    if call.query.get("include_expired").is_none_or(|value| value != "true") {
        rows.retain(|credential| credential.token.status_at(now) != TokenStatus::Expired);
    }
    rows.sort_by(|a, b| (&a.name, &a.id).cmp(&(&b.name, &b.id)));
    let (part, info) = page.cut(&rows);
    let objects: Vec<Value> = part.iter().map(|credential| object(credential, now)).collect();
    Ok(Reply::page(renamed(world, objects.into()).to_string(), info))
}

pub(super) fn get(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    Ok(Reply::value(&renamed(world, object(&found(world, call)?.1, now))))
}

pub(super) fn create(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let kind = kind_of(world, call)?;
    let token = issue(world, now, &call.actor, kind, &call.json()?)?;
    Ok(Reply::value(&renamed(world, token)))
}

/// Creates a token, and returns it with its value.
pub(super) fn issue(
    world: &mut World,
    now: Timestamp,
    actor: &Actor,
    kind: TokenKind,
    body: &Value,
) -> Result<Value, ApiErrors> {
    let max = if matches!(kind, TokenKind::User { .. }) { USER_TOKENS_MAX } else { ACCOUNT_TOKENS_MAX };
    if world.credentials.values().filter(|credential| credential.token.kind == kind).count() >= max {
        return Err(TokenRefusal::TooMany { max }.into());
    }
    let (name, token, policies) = wanted(body, kind, TokenStatus::Active)?;
    ensure_may_pass_on(actor, &token)?;
    let (id, condition) = (world.ids.next(), body.get("condition").filter(|it| !it.is_null()).cloned());
    let secret = new_secret(world, &token.kind);
    let credential = Credential {
        name,
        policies,
        condition,
        s3_secret: s3_secret(&secret),
        ..scene_credential(&id, token, now)
    };
    let mut answer = object(&credential, now);
    api_tokens::record(world, &Context { now, actor, scope: "" }, None, Some(&answer));
    answer["value"] = json!(secret);
    world.credentials.insert(access::key_of(&secret), credential);
    Ok(answer)
}

/// A token can pass on a permission on zones only if it has that permission itself.
fn ensure_may_pass_on(actor: &Actor, token: &Token) -> Result<(), TokenRefusal> {
    let mut on_zones = token.permissions.iter().filter(|permission| permission.scope().ends_with(".zone"));
    if on_zones.all(|permission| actor.grants(*permission)) { Ok(()) } else { Err(TokenRefusal::Lacking) }
}

/// An omitted expiry or condition stays, and null clears it (issues 7131 and 2253 of Cloudflare's Terraform provider).
pub(super) fn update(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let (credential, mut body) = (found(world, call)?.1, call.json()?);
    if let Some(body) = body.as_object_mut() {
        if world.switches.tokens.keeps_restrictions {
            body.retain(|_, value| !value.is_null());
        }
        body.entry("expires_on").or_insert(json!(credential.token.expires_on.map(whole_seconds)));
        body.entry("condition").or_insert(json!(credential.condition));
    }
    let token = change(world, now, &call.actor, &credential.id, Some(&body))?;
    Ok(Reply::value(&renamed(world, token)))
}

pub(super) fn delete(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let id = found(world, call)?.1.id;
    Ok(Reply::value(&change(world, now, &call.actor, &id, None)?))
}

/// Replaces a token, or without a body deletes it. PUT needs the full object and may set `status` (Cloudflare API docs).
pub(super) fn change(
    world: &mut World,
    now: Timestamp,
    actor: &Actor,
    id: &str,
    body: Option<&Value>,
) -> Result<Value, ApiErrors> {
    let (key, credential) =
        world.credentials.iter_mut().find(|(_, it)| &*it.id == id).ok_or(TokenRefusal::NotFound)?;
    let before = object(credential, now);
    let after = match body {
        Some(body) => {
            let status = match body.get("status").map(Value::as_str) {
                None => credential.token.status,
                Some(Some("active")) => TokenStatus::Active,
                Some(Some("disabled")) => TokenStatus::Disabled,
                Some(Some("expired")) => TokenStatus::Expired,
                Some(_) => return Err(TokenRefusal::Field { field: "status" }.into()),
            };
            let (name, token, policies) = wanted(body, credential.token.kind.clone(), status)?;
            ensure_may_pass_on(actor, &token)?;
            (credential.name, credential.token, credential.policies) = (name, token, policies);
            credential.condition = body.get("condition").filter(|it| !it.is_null()).cloned();
            credential.modified_on = now;
            Some(object(credential, now))
        }
        None => {
            let key = key.clone();
            world.credentials.remove(&key);
            None
        }
    };
    api_tokens::record(world, &Context { now, actor, scope: "" }, Some(&before), after.as_ref());
    Ok(after.unwrap_or_else(|| json!({ "id": id })))
}

#[expect(clippy::unnecessary_wraps, reason = "other tokens have none")]
fn s3_secret(secret: &str) -> Option<String> {
    Some(hex::encode(Sha256::digest(secret)))
}

/// A new secret for the same token.
pub(super) fn roll(world: &mut World, now: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let (key, mut credential) = found(world, call)?;
    let secret = new_secret(world, &credential.token.kind);
    (credential.modified_on, credential.s3_secret) = (now, s3_secret(&secret));
    world.credentials.remove(&key);
    world.credentials.insert(access::key_of(&secret), credential);
    Ok(Reply::value(&json!(secret)))
}

/// Cloudflare docs: account-owned tokens begin with `cfat_`; newer user tokens with `cfut_`. Simulations search all
/// output for the words at its end.
fn new_secret(world: &mut World, kind: &TokenKind) -> String {
    let prefix = match kind {
        TokenKind::User { .. } => "cfut_",
        TokenKind::Account { .. } => "cfat_",
    };
    format!("{prefix}{}ThatNoOutputMayEverShow", &digest_of(&[b"token", world.ids.next().as_bytes()])[..17])
}

/// The ID of a permission group in the policies of tokens.
#[must_use]
pub fn group_id(permission: Permission) -> String {
    digest_of(&[b"permission group", permission.name().as_bytes(), permission.qualifier().as_bytes()])[..32]
        .to_owned()
}

/// Gives the groups in a response the names that Cloudflare has changed since.
fn renamed(world: &World, mut response: Value) -> Value {
    fn rename(value: &mut Value, old: &str, new: &str) {
        match value {
            Value::String(name) if name == old => new.clone_into(name),
            Value::Array(items) => items.iter_mut().for_each(|item| rename(item, old, new)),
            Value::Object(members) => members.values_mut().for_each(|it| rename(it, old, new)),
            _ => {}
        }
    }
    world.switches.tokens.renamed_group.iter().for_each(|(old, new)| rename(&mut response, old, new));
    response
}

pub(super) fn groups(world: &mut World, _: Timestamp, call: &Call) -> Result<Reply, ApiErrors> {
    let fits = |key: &str, value: &str| call.query.get(key).is_none_or(|wanted| wanted == value);
    let groups: Vec<Value> = Permission::ALL
        .into_iter()
        .filter(|it| (fits("name", it.name()) || fits("name", &it.api_name())) && fits("scope", it.scope()))
        .map(|permission| {
            json!({
                "id": group_id(permission),
                "name": permission.api_name(),
                "scopes": [permission.scope()],
                "category": permission.category(),
            })
        })
        .collect();
    Ok(Reply::value(&renamed(world, groups.into())))
}

/// The name, the token and its policies that a body asks for.
fn wanted(body: &Value, kind: TokenKind, status: TokenStatus) -> Result<(String, Token, Value), ApiErrors> {
    let name = body.get("name").and_then(Value::as_str).filter(|name| !name.is_empty());
    let name = name.filter(|name| name.chars().count() <= NAME_MAX).ok_or(TokenRefusal::Name)?;
    let policies = body
        .get("policies")
        .and_then(Value::as_array)
        .filter(|policies| !policies.is_empty())
        .ok_or(TokenRefusal::Field { field: "policies" })?;
    let token = Token {
        status,
        expires_on: time(body, "expires_on")?,
        not_before: time(body, "not_before")?,
        ..with_policies(kind, policies)?
    };
    Ok((name.to_owned(), token, policies.iter().map(stored).collect()))
}

/// A token that has every permission of these policies on every resource of them.
fn with_policies<'p>(
    kind: TokenKind,
    policies: impl IntoIterator<Item = &'p Value>,
) -> Result<Token, TokenRefusal> {
    let (mut permissions, mut denied, mut reach) = (BTreeSet::new(), BTreeSet::new(), Reach::default());
    for policy in policies {
        let groups = groups_of(policy)?;
        match policy.get("effect").and_then(Value::as_str) {
            Some("allow") => {
                permissions.extend(groups);
                reach.add(policy.get("resources"))?;
            }
            Some("deny") => denied.extend(groups),
            _ => return Err(TokenRefusal::Field { field: "effect" }),
        }
    }
    let ((accounts, zones), permissions) = (reach.scopes(), &permissions - &denied);
    Ok(Token { kind, permissions, accounts, zones, ..Token::all("") })
}

/// Leaves a token that was made through the API only the policies that concern a request, so that the permissions of
/// one policy do not apply to the resources of another.
pub(super) fn narrowed(world: &World, actor: Actor, routed: &Routed) -> Actor {
    let id = actor.id.split('@').next();
    let is_it = |it: &&Credential| it.s3_secret.is_some() && Some(&*it.id) == id;
    let Some(credential) = world.credentials.values().find(is_it) else { return actor };
    let zone = routed.ids.first().filter(|_| routed.row.template.starts_with("/zones/"));
    let concerns = |policy: &&Value| {
        let Ok(alone) = with_policies(credential.token.kind.clone(), [*policy]) else { return false };
        policy["effect"] == "deny"
            || zone.is_none_or(|zone| alone.zones.holds(zone))
                && routed.row.permission.is_none_or(|needed| alone.grants(needed))
    };
    let policies = credential.policies.as_array().into_iter().flatten().filter(concerns);
    let Ok(Token { permissions, zones, .. }) = with_policies(credential.token.kind.clone(), policies) else {
        return actor;
    };
    Actor { token: Some(Arc::new(Token { permissions, zones, ..credential.token.clone() })), ..actor }
}

/// A policy as it is shown: Cloudflare gives it an ID of its own, and names its groups.
fn stored(policy: &Value) -> Value {
    let mut policy = policy.clone();
    let groups = groups_of(&policy).unwrap_or_default().into_iter();
    policy["permission_groups"] =
        groups.map(|it| json!({ "id": group_id(it), "name": it.api_name() })).collect();
    policy["id"] = json!(&digest_of(&[b"policy", policy.to_string().as_bytes()])[..32]);
    policy
}

fn groups_of(policy: &Value) -> Result<Vec<Permission>, TokenRefusal> {
    let groups = policy.get("permission_groups").and_then(Value::as_array).ok_or(TokenRefusal::Group)?;
    groups
        .iter()
        .map(|group| {
            let id = group.get("id").and_then(Value::as_str);
            let known = Permission::ALL.into_iter().find(|permission| id == Some(&group_id(*permission)));
            known.ok_or(TokenRefusal::Group)
        })
        .collect()
}

fn time(body: &Value, field: &'static str) -> Result<Option<Timestamp>, TokenRefusal> {
    match body.get(field) {
        None | Some(Value::Null) => Ok(None),
        Some(value) => match value.as_str().map(str::parse) {
            Some(Ok(time)) => Ok(Some(time)),
            _ => Err(TokenRefusal::Field { field }),
        },
    }
}

/// What the resources of all policies reach together.
#[derive(Default)]
struct Reach {
    all_accounts: bool,
    all_zones: bool,
    accounts: BTreeSet<String>,
    zones: BTreeSet<String>,
}

impl Reach {
    fn add(&mut self, resources: Option<&Value>) -> Result<(), TokenRefusal> {
        let resources =
            resources.and_then(Value::as_object).ok_or(TokenRefusal::Field { field: "resources" })?;
        for (resource, inner) in resources {
            let zone = resource.strip_prefix("com.cloudflare.api.account.zone.");
            let account = resource.strip_prefix("com.cloudflare.api.account.");
            match (zone, account) {
                (Some("*"), _) => self.all_zones = true,
                (Some(zone), _) => {
                    self.zones.insert(zone.to_owned());
                }
                (None, Some("*")) => self.all_accounts = true,
                (None, Some(account)) => {
                    self.accounts.insert(account.to_owned());
                    if inner.is_object() {
                        self.add(Some(inner))?;
                    }
                }
                (None, None) if resource.starts_with("com.cloudflare.api.user.") => {}
                (None, None) if resource.starts_with("com.cloudflare.edge.r2.bucket.") => {}
                (None, None) => return Err(TokenRefusal::Field { field: "resources" }),
            }
        }
        Ok(())
    }

    fn scopes(self) -> (Scope, Scope) {
        let accounts = match self.all_accounts || self.accounts.is_empty() {
            true => Scope::All,
            false => Scope::Only(self.accounts),
        };
        let zones = match self.all_zones || self.zones.is_empty() {
            true => Scope::All,
            false => Scope::Only(self.zones),
        };
        (accounts, zones)
    }
}

/// A token that was put into the world by a test or a scenario.
pub(super) fn scene_credential(id: &str, token: Token, now: Timestamp) -> Credential {
    let id: Arc<str> = Arc::from(id);
    Credential {
        name: format!("token {id}"),
        id,
        token,
        issued_on: now,
        modified_on: now,
        policies: json!([]),
        condition: None,
        s3_secret: None,
    }
}
