//! Keeps a route from counting as in sync while its login still admits other people than its annotation names.

use super::Index;
use crate::types::login::{LoginEdit, LoginRequest};
use crate::types::{Exposed, Notice};

impl Index {
    /// Whether an edit of one of a route's logins has yet to reach Cloudflare, and no blocking Warning says so.
    pub(crate) fn awaits_login_edit(&self, exposed: &Exposed) -> bool {
        let requests = exposed.access.iter().flat_map(|access| &access.logins);
        let has_host = |request: &&LoginRequest| {
            exposed.hosts.as_ref().is_none_or(|hosts| hosts.contains(request.application.name.as_str()))
        };
        requests.filter(has_host).any(|request| self.is_unapplied(request))
    }

    fn is_unapplied(&self, request: &LoginRequest) -> bool {
        let application = self.topology().applications.as_ref().and_then(|all| all.get(&request.application));
        let working = application.filter(|application| application.check.is_ok());
        let Some(created) = working.and_then(|application| application.created.as_deref()) else {
            return false;
        };
        let notices = || self.login_notices(&request.route.key);
        if created.is_deleting || notices().any(Notice::blocks_sync) {
            return false;
        }
        // An item with a Warning is left out of the application, so the two lists then differ for good.
        created.edit != LoginEdit::Applied
            || notices().next().is_none() && created.people != request.admitted.people()
    }
}
