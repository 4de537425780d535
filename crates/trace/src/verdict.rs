//! Says why a login admits an address or not, in the names of the resources and annotations that the user can edit.
//!
//! `gate` has judged the address by then. For `ann@example.com`, a verdict may read: yes, through the group `staff` in the
//! policy `employees`.

use std::fmt;
use std::sync::Arc;

use kinds::names;
use kinds::names::routing::{APPLICATION_KIND, GROUP_KIND, POLICY_KIND};
use serde::Serialize;

use crate::access_rules::{Reference, Selector};
use crate::gate::{Answer, Applied, Gate, Guard, Judgment};
use crate::policies::{Decision, Directory, Listed, Policy};
use crate::strangers::{Located, Matched};

/// An answer, with its reasons.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Verdict {
    /// Whether the address is admitted.
    pub answer: Answer,
    /// Every way in. If the answer is yes, only the certain ones.
    pub through: Vec<Grant>,
    /// What else decides, if the answer depends on something.
    pub depends_on: Vec<String>,
}

/// A rule that lets somebody in.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Grant {
    /// The application.
    pub application: String,
    /// Its policy, or the annotation that the policy is written from.
    pub policy: String,
    /// The group that has the rule, unless the policy itself does.
    pub group: Option<String>,
    /// Whom the rule names, such as an address, `@example.com` or `everyone`.
    pub rule: String,
}

impl fmt::Display for Grant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.group {
            Some(group) => write!(f, "{group} in {}", self.policy),
            None => f.write_str(&self.policy),
        }
    }
}

impl Verdict {
    /// Notes something that decides too. A certain answer depends on nothing.
    pub(super) fn depend_on(&mut self, what: String) {
        if self.answer == Answer::Depends && !self.depends_on.contains(&what) {
            self.depends_on.push(what);
        }
    }
}

/// An application that covers a path, with the cluster's names for its parts.
#[derive(Clone, Debug)]
pub(super) struct Deciding {
    /// The application as it judges visitors.
    pub(super) gate: Arc<Gate>,
    /// The same as its resource declares it. `None` if it was made in the dashboard.
    pub(super) declared: Option<Arc<Gate>>,
    /// The policies and groups that are resources.
    pub(super) cluster: Arc<Directory>,
}

impl Deciding {
    /// Adds to a verdict the reasons of this application's judgment.
    pub(super) fn explain(&self, judgment: &Judgment<'_>, verdict: &mut Verdict) {
        if self.gate.guard == Guard::NotInSync {
            verdict.depend_on(format!("{}, which is not in sync", self.application_name()));
        }
        // A yes is explained by the policies that certainly apply, and any other answer by those that may.
        let is_yes = judgment.answer == Answer::Yes;
        for applied in judgment.applied.iter().filter(|applied| applied.is_certain == is_yes) {
            match applied.policy {
                Some(policy) => self.explain_policy(judgment, applied, policy, verdict),
                None => verdict.depend_on(self.policy_name(applied)),
            }
        }
    }

    fn explain_policy(
        &self,
        judgment: &Judgment<'_>,
        applied: &Applied<'_>,
        policy: &Policy,
        verdict: &mut Verdict,
    ) {
        let visitors = judgment.visitors(policy);
        if policy.decision != Decision::Deny {
            let at_least = if applied.matched == Matched::All { Matched::All } else { Matched::Unknown };
            for way_in in visitors.ways_in(&policy.rules, at_least) {
                verdict.through.push(Grant {
                    application: self.application_name(),
                    policy: self.policy_name(applied),
                    group: way_in.group.map(|group| self.group_name(group)),
                    rule: self.rule_name(&way_in),
                });
            }
        }
        for undecided in visitors.undecided(&policy.rules) {
            verdict.depend_on(self.rule_name(&undecided));
        }
        if policy.decision == Decision::Allow {
            if policy.needs_approval {
                verdict.depend_on("an approval".to_owned());
            }
            if self.gate.needs_account(policy) {
                verdict.depend_on("an account at the identity provider".to_owned());
            }
        }
    }

    fn application_name(&self) -> String {
        match &self.declared {
            Some(declared) => format!("{APPLICATION_KIND} {}", declared.application),
            None => format!("application {:?} in the dashboard", &*self.gate.application.name),
        }
    }

    fn policy_name(&self, applied: &Applied<'_>) -> String {
        match applied.listed {
            Listed::Own(policy) if self.is_from_annotation(policy) => format!("annotation {}", names::LOGIN),
            Listed::Own(policy) => policy.title.clone(),
            Listed::Reusable(reference) => {
                let title = self.cluster.policy(reference).or(applied.policy).map(|policy| &policy.title);
                name(POLICY_KIND, reference, title, applied.policy.is_some())
            }
        }
    }

    /// Whether kflare wrote this policy of the application from a route's annotation.
    fn is_from_annotation(&self, policy: &Policy) -> bool {
        let Some(declared) = &self.declared else { return false };
        let is_same = |listed: &Listed| matches!(listed, Listed::Own(own) if own.title == policy.title);
        declared.policies.are_from_route && declared.policies.listed.iter().any(is_same)
    }

    fn group_name(&self, reference: &Reference) -> String {
        let judged = self.gate.directory.groups.get(reference);
        let title = self.cluster.groups.get(reference).or(judged).map(|group| &group.value.title);
        name(GROUP_KIND, reference, title, judged.is_some_and(|group| group.is_in_sync))
    }

    fn rule_name(&self, located: &Located<'_>) -> String {
        match located.rule {
            Selector::Group(group) => self.group_name(group),
            other => other.to_string(),
        }
    }
}

/// Names a policy or a group, and says so if its rules are not known.
fn name(kind: &str, reference: &Reference, title: Option<&String>, is_read: bool) -> String {
    match (title, reference) {
        (Some(title), _) if is_read => title.clone(),
        (Some(title), _) => format!("{title}, which is not in sync or was not read"),
        (None, Reference::Resource(key)) => format!("{kind} {key}, which was not found"),
        (None, Reference::Id(id)) => format!("the {kind} with ID {id}, which was not read"),
    }
}
