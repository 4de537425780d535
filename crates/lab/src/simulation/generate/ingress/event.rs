//! Generates random changes to Ingresses and the objects that they depend on, and related out-of-band changes in
//! Cloudflare.

use kinds::names::{self, ingress as key};
use serde_json::json;

use super::objects::{CLASSES, FOREIGN_RULES, any_service, configuration, service};
use super::{Group, Traffic};

/// Annotations that change what is served.
const GOOD: &[(&str, &str)] = &[
    (key::BACKEND_PROTOCOL, "=https"),
    (key::BACKEND_PROTOCOL, "-"),
    (key::PROXY_SSL_VERIFY, "=on"),
    (key::HTTP_HOST_HEADER, "=inner.example.net"),
    (key::CONNECT_TIMEOUT, "=30s"),
    (key::DISABLE_DNS_MANAGEMENT, "=true"),
    (key::DISABLE_DNS_MANAGEMENT, "-"),
    (names::ADOPTION_POLICY, "=adopt"),
    (names::ADOPTION_POLICY, "-"),
    (names::DELETION_POLICY, "=retain"),
    (names::DELETION_POLICY, "-"),
];

/// Annotations that nobody can read, and what takes them back.
const BAD: &[(&str, &str)] = &[
    (key::PROXY_SSL_VERIFY, "=maybe"),
    (key::CONNECT_TIMEOUT, "=1.5s"),
    (key::HTTP2_ORIGIN, "=true"),
    (names::DELETION_POLICY, "=keep"),
    (key::PROXY_SSL_VERIFY, "-"),
    (key::CONNECT_TIMEOUT, "-"),
    (key::HTTP2_ORIGIN, "-"),
];

impl Traffic {
    pub(super) fn event(&mut self) {
        let groups = self.groups.clone();
        match self.random.pick(&groups).copied().unwrap_or(Group::Edits) {
            Group::Edits => self.edit(),
            Group::Annotations => self.annotate(),
            Group::Pausing => self.pause(),
            Group::Classes => self.change_class(),
            Group::Deletions => self.delete(),
            Group::Services => self.change_service(),
            Group::Namespaces => self.delete_namespace(),
            Group::Desk => self.change_records(),
            Group::Tunnel => self.change_tunnel(),
            Group::Records => self.make_record(),
            Group::Configurations => self.change_configuration(),
        }
        if self.random.chance(40) {
            let time = self.time();
            self.block([time]);
        }
    }

    fn edit(&mut self) {
        let at = self.any();
        let domains = self.domains.clone();
        self.ingresses[at].draw(&mut self.random, &domains);
        self.ingresses[at].draw_default(&mut self.backends);
        let manifest = self.ingresses[at].manifest();
        self.block([format!("apply {manifest}")]);
    }

    fn annotate(&mut self) {
        let at = self.any();
        let all = if self.random.chance(70) { GOOD } else { BAD };
        let (key, value) = self.random.pick(all).copied().unwrap_or(GOOD[0]);
        let word = self.ingresses[at].word();
        self.block([format!("annotate {word} {key}{value}")]);
    }

    fn pause(&mut self) {
        let at = self.any();
        let value = self.random.pick(&["=true", "=true", "-"]).copied().unwrap_or("-");
        let word = self.ingresses[at].word();
        self.block([format!("annotate {word} {}{value}", names::PAUSED)]);
    }

    fn change_class(&mut self) {
        let at = self.any();
        let word = self.ingresses[at].word();
        match self.random.below(4) {
            0 => {
                let time = self.time();
                let again = format!("apply {}", self.class());
                self.block([format!("delete ingressclass/{}", CLASSES[0]), time, again]);
            }
            number => {
                let class = CLASSES[number % 2];
                self.block([format!("patch {word} {}", json!({ "spec": { "ingressClassName": class } }))]);
            }
        }
    }

    fn delete(&mut self) {
        let at = self.any();
        let (word, manifest) = (self.ingresses[at].word(), self.ingresses[at].manifest());
        let mut lines = vec![format!("delete {word}")];
        if self.random.chance(20) {
            // By force, as people do when something hangs.
            lines.push(format!("patch {word} {}", json!({ "metadata": { "finalizers": null } })));
        }
        if self.random.chance(60) {
            if self.random.chance(70) {
                lines.push(self.time());
            }
            lines.push(format!("apply {manifest}"));
        }
        self.block(lines);
    }

    fn change_service(&mut self) {
        let (namespace, name) = any_service(&mut self.random);
        let word = format!("service/{name} -n {namespace}");
        let version = self.random.below(5);
        let lines = match version {
            4 => vec![format!("delete {word}")],
            // What a Service is cannot be changed into anything else.
            _ => vec![format!("delete {word}"), format!("apply {}", service(namespace, name, version))],
        };
        self.block(lines);
    }

    fn delete_namespace(&mut self) {
        let mut lines = vec!["delete namespace/apps".to_owned()];
        if self.random.chance(70) {
            lines.push(self.time());
            lines.push(format!("apply {}", crate::simulation::generate::objects::namespace_manifest("apps")));
            lines.push(format!("apply {}", service("apps", "web", 0)));
            let inside = self.ingresses.iter().filter(|ingress| ingress.namespace == "apps");
            lines.extend(inside.map(|ingress| format!("apply {}", ingress.manifest())));
        }
        self.block(lines);
    }

    fn change_records(&mut self) {
        let at = self.any();
        let host = self.ingresses[at].host(&mut self.random);
        let line = match self.random.below(6) {
            0 => format!("cf create record {host}. A content=192.0.2.77 comment=theirs"),
            1 => format!("cf create record {host}. CNAME content=their.example.net comment=theirs"),
            2 => format!("cf set record {host}. CNAME content=their.example.net"),
            3 => format!("cf set record {host}. CNAME proxied=false"),
            4 => format!("cf delete record {host}. CNAME"),
            _ => format!("cf delete record {}{host}. TXT", key::MARK_PREFIX),
        };
        self.block([line]);
    }

    fn change_tunnel(&mut self) {
        let line = match self.random.below(3) {
            0 => "cf delete tunnel edge".to_owned(),
            _ => format!("cf set tunnel edge{FOREIGN_RULES}"),
        };
        self.block([line]);
    }

    /// Creates a DNSRecord for a host that an Ingress also uses.
    fn make_record(&mut self) {
        let at = self.any();
        let host = self.ingresses[at].host(&mut self.random);
        let zone =
            if host.ends_with("example.org") { ("example-org", "apps") } else { ("example-com", "default") };
        let policy = self.random.pick(&["", "adopt-or-create", "adopt"]).copied().unwrap_or_default();
        let (kind, content) =
            if self.random.chance(60) { ("CNAME", "own.example.net") } else { ("A", "192.0.2.88") };
        let manifest = json!({
            "apiVersion": names::API_VERSION, "kind": "DNSRecord",
            "metadata": { "name": "host", "namespace": zone.1, "annotations": { names::ADOPTION_POLICY: policy } },
            "spec": { "zoneRef": { "name": zone.0 }, "name": format!("{host}."), "type": kind, "content": content },
        });
        let line = if self.random.chance(70) {
            format!("apply {manifest}")
        } else {
            format!("delete dnsrecord/host -n {}", zone.1)
        };
        self.block([line]);
    }

    fn change_configuration(&mut self) {
        let lines = match self.random.below(4) {
            0 => vec!["delete tunnelconfiguration/edge".to_owned()],
            1 => vec!["delete tunnel/edge".to_owned()],
            number => vec![format!("apply {}", configuration(number))],
        };
        self.block(lines);
    }
}
