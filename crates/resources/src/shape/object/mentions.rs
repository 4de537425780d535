//! Narrows a list to the objects that may concern some names, without parsing the others.

use kinds::json::{items, text};
use model::ReadResponse;
use serde_json::{Value, json};

/// The hosts or IDs that a guard looks for. Without any, it needs every object.
#[derive(Default)]
pub(super) struct Mentions(Vec<String>);

impl Mentions {
    pub(super) fn of(names: &[&str]) -> Self {
        // A wildcard matches names that do not contain it, and Cloudflare may spell an international name either way.
        let is_plain = |name: &&str| name.is_ascii() && !name.contains('*') && !name.contains("xn--");
        if names.iter().all(is_plain) {
            Self(names.iter().map(|name| name.to_ascii_lowercase()).collect())
        } else {
            Self::default()
        }
    }

    /// Whether a JSON text has one of the names or a wildcard, or an escape that could hide either.
    fn may_be_in(&self, json: &str) -> bool {
        let json = json.to_ascii_lowercase();
        self.0.is_empty()
            || json.contains('*')
            || json.contains(r"\u")
            || self.0.iter().any(|name| json.contains(name))
    }

    /// Returns a tunnel's configuration with only the rules that may match one of the hosts.
    pub(super) fn configuration(&self, rules: &[Value]) -> Value {
        let may_match = |rule: &&Value| {
            let host = text(rule, "hostname");
            self.0.is_empty()
                || host.is_empty()
                || host.contains('*')
                || self.0.iter().any(|name| name.eq_ignore_ascii_case(host))
        };
        json!({ "config": { "ingress": Vec::from_iter(rules.iter().filter(may_match)) } })
    }

    /// Returns a copy of a response without what cannot concern the names.
    pub(super) fn narrow(&self, response: &ReadResponse) -> ReadResponse {
        match response {
            ReadResponse::Many { items: all, one_page } if !self.0.is_empty() => {
                let mut items = cf_api::items::Items::default();
                let texts = (0..all.len()).filter_map(|at| all.text(at));
                texts.filter(|json| self.may_be_in(json)).for_each(|json| items.push(json));
                ReadResponse::Many { items, one_page: *one_page }
            }
            ReadResponse::One(document) if !self.0.is_empty() && document["config"]["ingress"].is_array() => {
                ReadResponse::One(self.configuration(items(&document["config"], "ingress")))
            }
            other => other.clone(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn whatever_may_concern_a_host_stays() {
        let kept = |name: &str, json: &str| Mentions::of(&[name]).may_be_in(json);
        for json in [r#""A.Example.com/x""#, r#""*.example.com""#, r#""\u002a.example.com""#] {
            assert!(kept("a.example.com", json), "{json}");
        }
        assert!(!kept("a.example.com", r#""b.example.com""#));
        assert!(
            kept("*.example.com", r#""b.example.com""#)
                && kept("xn--bcher-kva.example", r#""bücher.example""#)
        );
        let rules =
            ["a.example.com", "b.example.com", "*.example.com", ""].map(|host| json!({ "hostname": host }));
        let narrowed = Mentions::of(&["a.example.com"]).configuration(&rules);
        assert_eq!(narrowed["config"]["ingress"], json!([rules[0], rules[2], rules[3]]));
    }
}
