//! CRDs that are validated once and then served by many servers. Installing them is otherwise a fifth of a scenario.

use jiff::Timestamp;
use serde_json::Value;

use super::{ApiServer, Status, crd};
use crate::clock::Clock;

/// CRDs without `managedFields`, or the reason why they are invalid.
#[derive(Debug)]
pub struct SharedCrds(Result<ApiServer, Status>);

impl SharedCrds {
    /// Validates and compiles the CRDs.
    #[must_use]
    pub fn new(crds: impl Iterator<Item = Value>) -> Self {
        let server = ApiServer::new(Clock::starting_at(Timestamp::UNIX_EPOCH), 0);
        server.forget_owners();
        Self(server.install_crds(&Vec::from_iter(crds)).map(|()| server))
    }

    /// Installs them in a server to which nothing has been written yet.
    pub fn install_in(&self, new: &ApiServer) -> Result<(), Status> {
        let shared = self.0.as_ref().map_err(Status::clone)?.state();
        let crds =
            shared.registry.for_object(crd::API_VERSION, crd::KIND).ok_or_else(Status::no_such_resource)?;
        new.state().share_crds(&shared, crds.resource.id);
        Ok(())
    }
}
