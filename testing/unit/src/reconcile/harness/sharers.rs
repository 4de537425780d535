//! Builds additional resources that refer to the same Cloudflare object as the resource under test.

use std::collections::BTreeMap;
use std::sync::Arc;

use kinds::{Key, Resource};
use model::{Lookup, Member, MemberId};
use serde::Deserialize;
use serde_json::{Value, json};

use super::World;

/// Another resource of the kind.
#[derive(Debug, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(in crate::reconcile) struct Sharer {
    /// As users write it; null: it could not be read.
    pub(in crate::reconcile) object: Value,
    /// The ID of its account, if it is another one; `missing` or `unknown`.
    pub(in crate::reconcile) account: Option<String>,
    /// What waits for it.
    pub(in crate::reconcile) dependents: Vec<String>,
}

impl World {
    /// Sharers are named `web/<number>` when they cannot be read.
    pub(super) fn sharers(&self, kind: &'static kinds::Kind) -> BTreeMap<MemberId, Lookup<Member>> {
        let sharer = |(number, sharer): (usize, &Sharer)| {
            if sharer.object.is_null() {
                let id = MemberId::new(kind, Key::new("web", number.to_string()));
                return (id, Lookup::Unknown("its cached copy cannot be read".to_owned()));
            }
            let mut member = self.member(kind, serde_json::from_value(sharer.object.clone()).unwrap());
            member.users.dependents.clone_from(&sharer.dependents);
            match (sharer.account.as_deref(), &mut member.related.account) {
                (Some("missing"), account) => *account = Lookup::Missing,
                (Some("unknown"), account) => *account = Lookup::Unknown("no answer".to_owned()),
                (Some(other), Lookup::Found(account)) => {
                    Arc::make_mut(account).spec["accountID"] = json!(other);
                }
                _ => {}
            }
            (MemberId::new(kind, member.object.key()), Lookup::Found(member))
        };
        self.sharers.iter().enumerate().map(sharer).collect()
    }

    /// The Tunnel that a member refers to, and the account that it leads to.
    pub(super) fn tunnel_of(&self, member: &mut Member, field: &'static str, account: &Resource) {
        let tunnel = self.tunnel.clone().map_or(Lookup::Missing, |tunnel| {
            Lookup::Found(Arc::new(serde_json::from_value(tunnel).expect("a Tunnel")))
        });
        let mut account = account.clone();
        if let Some(other) = &self.tunnel_account {
            account.metadata.name = "other".to_owned();
            account.spec["accountID"] = json!(other);
        }
        member.related.references.insert(field.into(), tunnel);
        member.related.accounts.insert(field.into(), Lookup::Found(Arc::new(account)));
    }
}
