//! The models and the oracle of the kinds that manage the settings of a zone.

use harness::checker::object::text;
use sandbox::cloudflare::ObjectKind;
use serde_json::{Value, json};

use super::{Subject, managed_transform};

/// A kind of which one resource per zone manages the fields that it names.
pub(in crate::simulation) struct SettingsModel {
    pub(in crate::simulation) kind: &'static str,
    pub(in crate::simulation) product: &'static str,
    /// A part of the paths of its requests.
    pub(in crate::simulation) path: &'static str,
    /// Each field's place in the spec and in the sandbox, and a JSON array of the values to draw.
    pub(in crate::simulation) fields: &'static [(&'static str, &'static str, &'static str)],
    /// Dashboard edits. Each also changes something that no spec names.
    pub(in crate::simulation) drift: &'static [&'static str],
}

const FLAG: &str = "[true, false]";
/// The destination of catch-all rules, which only the dashboard adds.
pub(in crate::simulation) const INBOX: &str = "owner@inbox.example";

pub(in crate::simulation) const SETTINGS_MODELS: &[SettingsModel] = &[
    SettingsModel {
        kind: "ZoneSettings",
        product: "zone-settings",
        path: "/settings/",
        fields: &[
            ("/ssl", "/ssl", r#"["strict", "full"]"#),
            ("/alwaysUseHTTPS", "/always_use_https", FLAG),
            ("/tls13", "/tls_1_3", "[true]"),
            ("/zeroRTT", "/0rtt", FLAG),
            ("/polish", "/polish", r#"["off", "lossy"]"#),
            ("/sslRecommender", "/ssl_recommender", FLAG),
            (
                "/securityHeader/strictTransportSecurity/maxAge",
                "/security_header/strict_transport_security/max_age",
                "[0, 300]",
            ),
            ("/dnssec/status", "/dnssec/status", r#"["active", "disabled"]"#),
            ("/dns/multiProvider", "/dns/multi_provider", FLAG),
            ("/universalSSL/enabled", "/universal_ssl/enabled", FLAG),
            ("/tieredCache", "/tiered_caching", FLAG),
            ("/smartTieredCache", "/tiered_cache_smart_topology_enable", FLAG),
            ("/argoSmartRouting", "/smart_routing", FLAG),
        ],
        drift: &[
            "ssl=flexible always_use_https=on tiered_caching=on http3=off",
            "tls_1_3=off universal_ssl.enabled=false smart_routing=on ipv6=off",
            "tls_1_3=zrt dnssec.status=active dnssec.dnssec_multi_signer=true",
            r#"{"security_header": {"strict_transport_security": {"max_age": 9, "nosniff": true}}}"#,
        ],
    },
    SettingsModel {
        kind: "BotManagement",
        product: "bot-management",
        path: "/bot_management",
        fields: &[
            ("/enableJS", "/enable_js", "[true]"),
            ("/fightMode", "/fight_mode", FLAG),
            ("/aiBotsProtection", "/ai_bots_protection", r#"["block", "disabled"]"#),
            ("/optimizeWordpress", "/optimize_wordpress", FLAG),
        ],
        drift: &[
            "ai_bots_protection=only_on_ad_pages crawler_protection=enabled",
            "enable_js=true fight_mode=true ai_user=block",
        ],
    },
    SettingsModel {
        kind: "EmailRouting",
        product: "email-routing",
        path: "/email/routing",
        fields: &[
            ("/enabled", "/enabled", FLAG),
            ("/supportSubaddress", "/support_subaddress", FLAG),
            ("/catchAll/enabled", "/catch_all/enabled", "[false]"),
            (
                "/catchAll/actions",
                "/catch_all/actions",
                r#"[[{"type": "drop"}], [{"type": "forward", "value": ["owner@inbox.example"]}]]"#,
            ),
        ],
        drift: &["enabled=false skip_wizard=true", "catch_all.enabled=true catch_all.name=Theirs"],
    },
];

impl SettingsModel {
    pub(in crate::simulation) fn of_kind(kind: &str) -> Option<&'static Self> {
        SETTINGS_MODELS.iter().find(|model| model.kind == kind)
    }

    pub(in crate::simulation) fn of_object(object: ObjectKind) -> Option<&'static Self> {
        SETTINGS_MODELS.iter().find(|model| object == ObjectKind::Product(model.product))
    }

    /// The sandbox's place of each field that the resource names, and whether the settings have its value.
    pub(in crate::simulation) fn named(&self, resource: &Value, live: &Value) -> Vec<(&'static str, bool)> {
        let compared = self.fields.iter().filter_map(|(spec, place, _)| {
            let (wanted, value) = (resource["spec"].pointer(spec)?, live.pointer(place));
            let meaning = match value.and_then(Value::as_str) {
                Some(word) if wanted.is_boolean() => json!(word != "off"),
                Some("pending") => json!("active"),
                Some("pending-disabled") => json!("disabled"),
                // A bot setting that the plan lacks is off.
                _ => value.cloned().unwrap_or(json!(false)),
            };
            Some((*place, meaning == *wanted))
        });
        compared.collect()
    }

    /// The settings of the resource's zone, and the places at which they differ from its spec.
    fn compare(&self, subject: &Subject<'_>) -> (Value, Vec<&'static str>) {
        let (defaults, zone) =
            (subject.world.cloudflare.settings_at_default(self.product), subject.scope(true));
        let live =
            subject.live.iter().chain(&defaults).find(|it| it.product == self.product && it.id == zone);
        let live = live.map(|it| it.json.clone()).unwrap_or_default();
        let wrong = self.named(subject.object, &live).into_iter().filter(|(_, is_met)| !is_met);
        (live, wrong.map(|(place, _)| place).collect())
    }

    pub(super) fn mismatch(&self, subject: &Subject<'_>) -> Result<(), String> {
        managed_transform::holds_zone(subject)?;
        let (live, wrong) = self.compare(subject);
        if let Some(place) = wrong.first() {
            return Err(format!("its {place} is {} in Cloudflare", json!(live.pointer(place))));
        }
        let shows_ds = subject.object["status"]["dnssec"]["ds"] == live["dnssec"]["ds"];
        if shows_ds || subject.object["spec"]["dnssec"].is_null() {
            Ok(())
        } else {
            Err("its DS record is wrong".into())
        }
    }

    /// A refused setting justifies a reason only if the others are in sync.
    pub(super) fn explains(&self, subject: &Subject<'_>, reason: &str) -> bool {
        if reason == "AlreadyConfigured" {
            return !managed_transform::rivals(subject).is_empty();
        }
        let id = subject.scope(true);
        let Some(zone) = subject.live.iter().find(|it| it.product == "zone" && it.id == id) else {
            return reason == "TerminalError";
        };
        let (live, wrong) = self.compare(subject);
        let mut servers =
            subject.live.iter().filter(|it| it.scope == id && it.key == format!("MX {}", zone.key));
        let is_blocked =
            wrong.contains(&"/enabled") && servers.any(|it| it.json["meta"]["email_routing"] != true);
        let lacks_inbox = text(subject.object, "/spec/catchAll/actions/0/value/0") == INBOX
            && !subject.exists("email-address", INBOX);
        let cause = |place: &&str| match *place {
            "/polish" if zone.json["plan"]["legacy_id"] == "free" => Some("TerminalError"),
            "/fight_mode" if live["enable_js"] == false => Some("TerminalError"),
            _ if live.pointer(place).is_none() => Some("TerminalError"),
            "/catch_all/enabled" | "/catch_all/actions" if lacks_inbox => Some("AddressNotVerified"),
            "/enabled" | "/catch_all/enabled" | "/catch_all/actions" if is_blocked => Some("UpdateBlocked"),
            _ => None,
        };
        wrong.iter().map(cause).collect::<Option<Vec<_>>>().is_some_and(|causes| causes.contains(&reason))
    }
}
