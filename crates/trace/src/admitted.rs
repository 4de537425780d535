//! Sums up in one line whom the login of a path admits.

use kinds::listing::abridged;
use serde::Serializer;

use crate::gate::Answer;
use crate::people::People;

/// The names that are shown of each list.
const NAMES_SHOWN: usize = 8;

impl People {
    /// Says who is admitted, unless the path is public or its login is not known.
    #[must_use]
    pub fn summary(&self) -> Option<String> {
        if self.is_public() || !self.is_known() {
            return None;
        }
        // The label of the path already says if visitors may not pass the login.
        let login = self.clone().if_proxied();
        let (names, stranger) = (login.names(), login.admits(""));
        let domains = Vec::from_iter(names.domains.iter().map(|domain| format!("@{domain}")));
        let (mut certain, mut conditional, mut excluded) = (Vec::new(), Vec::new(), Vec::new());
        certain.extend((stranger.answer == Answer::Yes).then_some("anybody"));
        for name in domains.iter().map(String::as_str).chain(names.addresses) {
            // Somebody who stays out is worth naming only if others like them get in.
            let others = || match name.rfind('@') {
                Some(at) if at > 0 => login.answer(&name[at..]),
                _ => stranger.answer,
            };
            match login.answer(name) {
                Answer::Yes => certain.push(name),
                Answer::Depends => conditional.push(name),
                Answer::No if others() > Answer::No => excluded.push(name),
                Answer::No => {}
            }
        }
        let conditions = Vec::from_iter(stranger.depends_on.iter().map(String::as_str));
        let others =
            if certain.is_empty() && conditional.is_empty() { "depends on " } else { "others depend on " };
        let lists =
            [("", certain), ("with conditions ", conditional), (others, conditions), ("but not ", excluded)];
        let parts = lists.into_iter().filter(|(_, list)| !list.is_empty());
        let parts = parts.map(|(label, list)| format!("{label}{}", abridged(list.iter(), NAMES_SHOWN, ", ")));
        Some(parts.reduce(|all, next| format!("{all}; {next}")).unwrap_or_else(|| "no person".to_owned()))
    }
}

/// Only the commands serialize a trace, so the operator never pays for the summary.
pub(super) fn serialize<S: Serializer>(people: &People, serializer: S) -> Result<S::Ok, S::Error> {
    match people.summary() {
        Some(summary) => serializer.serialize_some(&summary),
        None => serializer.serialize_none(),
    }
}
