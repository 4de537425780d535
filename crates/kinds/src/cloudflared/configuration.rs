//! Validates a complete tunnel configuration as cloudflared does, and finds the rule that matches a request.

use serde_json::Value;

use super::address::{Address, AddressError};
use super::expression::PathExpression;
use super::hostname::{Hostname, check_hostname, split_port};
use super::json_object::JsonObject;
use super::origin::Origin;
use super::service::Service;
use super::validation::{Cause, Expected, FieldPath, RULES_MAX, ValidationError};

/// Maximum total number of compiled instructions for the path expressions of one configuration (about 25 MB).
const PROGRAMS_MAX: usize = 1 << 20;

/// A valid tunnel configuration, with its path expressions compiled for matching requests.
#[derive(Debug)]
pub struct Configuration(Vec<ParsedRule>);

#[derive(Debug)]
struct ParsedRule {
    hostname: Option<Hostname>,
    path: Option<PathExpression>,
    /// Path of the CA bundle that cloudflared reads for this rule.
    ca_pool: Option<String>,
}

impl Configuration {
    /// Parses and validates the `config` object of Cloudflare's API (`ingress`, `originRequest`, `warp-routing`).
    ///
    /// # Errors
    /// Returns the first problem that would make cloudflared reject the configuration.
    pub fn read(config: &Value) -> Result<Self, ValidationError> {
        let members = JsonObject::read(config, FieldPath::top(""))?;
        let defaults = members.object("originRequest")?.map(|origin| Origin::read(&origin)).transpose()?;
        let defaults = defaults.unwrap_or_default();
        if let Some(routing) = members.object("warp-routing")? {
            routing.integer("connectTimeout", Expected::Seconds)?;
            routing.integer("tcpKeepAlive", Expected::Seconds)?;
            routing.natural("maxActiveFlows")?;
        }
        let rules = members.list("ingress")?;
        let place = members.place("ingress");
        match rules.len() {
            0 => return Err(place.refuse(Cause::NoRules)),
            1..=RULES_MAX => {}
            _ => return Err(place.refuse(Cause::TooManyRules)),
        }
        let mut read = Vec::with_capacity(rules.len());
        let mut size = 0;
        for (index, rule) in rules.iter().enumerate() {
            let rule = ParsedRule::read(rule, index, index + 1 == rules.len(), &defaults)?;
            size += rule.path.as_ref().map_or(0, PathExpression::size);
            if size > PROGRAMS_MAX {
                return Err(FieldPath::rule(index, "path").refuse(Cause::TooLarge));
            }
            read.push(rule);
        }
        Ok(Self(read))
    }

    /// Whether a configuration of `count` rules like these would be within the limits on its size.
    #[must_use]
    pub fn scales_to(&self, count: usize) -> bool {
        let size: usize = self.0.iter().filter_map(|rule| rule.path.as_ref()).map(PathExpression::size).sum();
        count <= RULES_MAX && size <= self.0.len() * (PROGRAMS_MAX / RULES_MAX)
    }

    /// Returns the index of the first rule that matches a request. The host may include a port and is case-sensitive.
    /// The path must be percent-decoded and have no query. Requests for cloudflared's own management host are not
    /// modelled, because they bypass the rules.
    #[must_use]
    pub fn rule_for(&self, host: &str, path: &[u8]) -> usize {
        let host = split_port(host).unwrap_or(host);
        self.0.iter().position(|rule| rule.matches(host, path)).unwrap_or(self.0.len() - 1)
    }

    /// Like [`Self::rule_for`], but takes a URL such as `https://a.example.com/x%20y`.
    ///
    /// # Errors
    /// Fails if the URL is invalid.
    pub fn rule_for_url(&self, url: &str) -> Result<usize, AddressError> {
        let address = Address::parse(url)?;
        Ok(self.rule_for(&String::from_utf8_lossy(&address.host), &address.path))
    }

    /// Returns the lowercase host of a URL, without its port.
    ///
    /// # Errors
    /// Fails if the URL is invalid.
    pub fn host_of_url(url: &str) -> Result<String, AddressError> {
        let address = Address::parse(url)?;
        Ok(String::from_utf8_lossy(address.hostname()).to_ascii_lowercase())
    }

    /// Returns the decoded path of a URL. A client requests `/` for an empty one.
    ///
    /// # Errors
    /// Fails if the URL is invalid.
    pub fn path_of_url(url: &str) -> Result<String, AddressError> {
        let path = Address::parse(url)?.path;
        Ok(if path.is_empty() { "/".to_owned() } else { String::from_utf8_lossy(&path).into_owned() })
    }

    /// The CA bundles that cloudflared reads when loading the configuration, each with its rule index. A connector
    /// rejects the configuration if one is missing or has no certificates, which kflare cannot check.
    pub fn certificate_files(&self) -> impl Iterator<Item = (usize, &str)> {
        self.0.iter().enumerate().filter_map(|(index, rule)| Some((index, rule.ca_pool.as_deref()?)))
    }
}

impl ParsedRule {
    fn read(rule: &Value, index: usize, last: bool, defaults: &Origin) -> Result<Self, ValidationError> {
        let members = JsonObject::read(rule, FieldPath::rule(index, ""))?;
        let hostname = members.text("hostname")?.unwrap_or_default();
        let path = members.text("path")?.unwrap_or_default();
        let service = members.text("service")?.unwrap_or_default();
        let origin = members.object("originRequest")?.map(|origin| Origin::read(&origin)).transpose()?;
        let origin = origin.unwrap_or_default();

        let bastion = origin.bastion.or(defaults.bastion).unwrap_or_default();
        let service =
            Service::parse(service, bastion).map_err(|cause| members.place("service").refuse(cause))?;
        if service == Service::Socks {
            origin.check_networks()?;
        }
        origin.check_access()?;
        check_hostname(hostname).map_err(|cause| members.place("hostname").refuse(cause))?;
        let hostname = Hostname::of(hostname);
        let catches_all = hostname.is_none() && path.is_empty();
        if last && !catches_all {
            return Err(FieldPath::rule(index, "").refuse(Cause::LastRuleNotCatchAll));
        }
        if !last && catches_all {
            return Err(FieldPath::rule(index, "").refuse(Cause::CatchAllBeforeLast));
        }
        let path = (!path.is_empty()).then(|| PathExpression::parse(path)).transpose();
        let path = path.map_err(|error| members.place("path").refuse(Cause::Path(error)))?;
        let ca_pool = origin.ca_pool.or_else(|| defaults.ca_pool.clone());
        let ca_pool = ca_pool.filter(|file| !file.is_empty() && service == Service::Web);
        Ok(Self { hostname, path, ca_pool })
    }

    fn matches(&self, host: &str, path: &[u8]) -> bool {
        self.hostname.as_ref().is_none_or(|hostname| hostname.matches(host))
            && self.path.as_ref().is_none_or(|expression| expression.matches(path))
    }
}
