//! Names the permissions that Ingresses and a login need, and probes whether a token has them.
//!
//! Cloudflare does not tell a token its permissions, so a read stands in for each. It cannot prove Edit.

use cf_api::error::Class;
use cf_api::request::{Method, Request};
use kinds::json::as_text;
use kinds::names::routing::{APPLICATION_KIND, TUNNEL_KIND};
use kinds::table::{GrantedOn, Permission};
use model::{ReadFault, unexpected_response};
use operator::reader::Reader;
use resources::shape::inventory::ObjectList;
use serde_json::Value;

use super::objects;
use super::token_form::TokenForm;

/// The most zones that are read one by one. More would take a large part of the rate limit.
pub(crate) const ZONES_READ_MAX: usize = 50;

const fn permission(name: &'static str, on: GrantedOn) -> Permission {
    Permission { name, reads: name, on }
}

const ACCOUNT: Permission = permission("Account Settings: Read", GrantedOn::Account);
const TUNNEL: Permission = permission("Cloudflare Tunnel: Edit", GrantedOn::Account);
const APPLICATIONS: Permission = permission("Access: Apps and Policies: Edit", GrantedOn::Account);
const LOGIN_METHODS: Permission =
    permission("Access: Organizations, Identity Providers, and Groups: Edit", GrantedOn::Account);
pub(crate) const ZONE: Permission = permission("Zone: Read", GrantedOn::Zone);
const DNS: Permission = permission("DNS: Edit", GrantedOn::Zone);

pub(crate) const PERMISSIONS: [Permission; 6] = [ACCOUNT, TUNNEL, APPLICATIONS, LOGIN_METHODS, ZONE, DNS];

/// Returns the link that selects [`PERMISSIONS`].
pub(crate) fn link() -> String {
    TokenForm::of(PERMISSIONS.map(|permission| (permission.name, permission.on))).url
}

/// What a token can read.
pub(crate) struct Probe {
    /// The permissions that it lacks for Ingresses.
    pub(crate) missing: Vec<Permission>,
    pub(crate) login: Login,
    /// The account's tunnels, if it may read them.
    pub(crate) tunnels: Vec<Value>,
}

/// Whether a host can get a login.
pub(crate) enum Login {
    /// It can, with these login methods.
    Possible(Vec<String>),
    NoZeroTrust,
    Missing(Vec<Permission>),
}

impl Login {
    /// Says what keeps a host from getting a login, and how to change that.
    pub(crate) fn obstacle(&self) -> Option<String> {
        match self {
            Self::Possible(_) => None,
            Self::NoZeroTrust => Some(
                "the account has not set up Zero Trust; open it in the dashboard, and choose a team name and a plan"
                    .to_owned(),
            ),
            Self::Missing(permissions) => Some(format!("the token needs {}", joined(permissions))),
        }
    }
}

pub(crate) fn joined(permissions: &[Permission]) -> String {
    Vec::from_iter(permissions.iter().map(Permission::to_string)).join(", and ")
}

/// The answer to a probe.
enum Read<T> {
    Allowed(T),
    Refused,
    NoZeroTrust,
}

/// Fails if the answer says nothing about the token.
fn judge<T>(result: Result<T, ReadFault>) -> Result<Read<T>, ReadFault> {
    match result {
        Ok(value) => Ok(Read::Allowed(value)),
        Err(ReadFault::Api(error)) if error.lacks_zero_trust() => Ok(Read::NoZeroTrust),
        Err(ReadFault::Api(error)) if error.may_lack_permission() => Ok(Read::Refused),
        Err(fault) => Err(fault),
    }
}

pub(crate) fn get(template: &'static str, values: &[&str]) -> Result<Request, ReadFault> {
    Request::new(Method::Get, template, values).map_err(|_| unexpected_response())
}

async fn list(reader: &Reader, kind: &str, account: &str) -> Result<Vec<Value>, ReadFault> {
    let list = kinds::kind(kind).and_then(|kind| ObjectList::all(kind, account, account).pop());
    objects(reader, &list.ok_or_else(unexpected_response)?).await
}

/// Probes the token for an account, whose `zones` it has listed.
pub(crate) async fn probe(reader: &Reader, account: &str, zones: &[Value]) -> Result<Probe, ReadFault> {
    let mut missing = Vec::new();
    if !matches!(judge(reader.one(&get("/accounts/{id}", &[account])?).await)?, Read::Allowed(_)) {
        missing.push(ACCOUNT);
    }
    let tunnels = match judge(list(reader, TUNNEL_KIND, account).await)? {
        Read::Allowed(tunnels) => tunnels,
        Read::Refused | Read::NoZeroTrust => {
            missing.push(TUNNEL);
            Vec::new()
        }
    };
    if zones.is_empty() {
        missing.extend([ZONE, DNS]);
    } else if !reads_any_records(reader, zones).await? {
        missing.push(DNS);
    }
    Ok(Probe { missing, login: login(reader, account).await?, tunnels })
}

/// A token often sees zones whose records it may not read, so one zone is not enough to ask.
async fn reads_any_records(reader: &Reader, zones: &[Value]) -> Result<bool, ReadFault> {
    for zone in zones.iter().take(ZONES_READ_MAX) {
        let request = get("/zones/{id}/dns_records", &[as_text(&zone["id"])])?;
        if let Read::Allowed(_) = judge(reader.one(&request).await)? {
            return Ok(true);
        }
    }
    Ok(false)
}

async fn login(reader: &Reader, account: &str) -> Result<Login, ReadFault> {
    let mut missing = Vec::new();
    match judge(list(reader, APPLICATION_KIND, account).await)? {
        Read::Allowed(_) => {}
        Read::Refused => missing.push(APPLICATIONS),
        Read::NoZeroTrust => return Ok(Login::NoZeroTrust),
    }
    let organization = match reader.one(&get("/accounts/{id}/access/organizations", &[account])?).await {
        // Setting up Zero Trust creates the organization.
        Err(ReadFault::Api(error)) if error.class() == Class::NotFound => Read::NoZeroTrust,
        result => judge(result)?,
    };
    match organization {
        Read::Allowed(_) => {}
        Read::Refused => missing.push(LOGIN_METHODS),
        Read::NoZeroTrust => return Ok(Login::NoZeroTrust),
    }
    if !missing.is_empty() {
        return Ok(Login::Missing(missing));
    }
    let methods = list(reader, "AccessIdentityProvider", account).await?;
    Ok(Login::Possible(methods.iter().map(|method| as_text(&method["type"]).to_owned()).collect()))
}
