//! Reads all logins of a cluster's accounts, for `kflare status --user`.

use cf_api::budget::Class;
use cf_api::token::Secret;
use kube::Client;
use trace::Facts;
use trace::live::Live;

use super::read_only::{self, Count};
use super::{World, context, shared};
use crate::cloudflare::transport::Transport;
use crate::config::Config;
use crate::hosts::reader::{HostReader, View};
use crate::reconcile::overlay::SimulatedWrites;

/// The user's own token.
pub struct GivenToken {
    /// Its value.
    pub token: Secret,
    /// The ID of an account to read beside those of the cluster.
    pub account: Option<String>,
}

/// Reads the logins and the records of their hosts, with the `given` token or else with those of a world's accounts.
pub async fn read_logins(
    (cluster, cloudflare): (Client, Transport),
    world: World,
    config: &Config,
    facts: &Facts,
    given: Option<&GivenToken>,
) -> Live {
    let (overlay, shared) = (SimulatedWrites::default(), shared(world, config));
    let kubernetes = read_only::client(Some(cluster), read_only::Secrets::default(), overlay.clone());
    let transport = read_only::transport(cloudflare, Count::default(), false);
    let context = context(kubernetes, transport, config, &shared, overlay);
    let (mut reader, routing) = (HostReader::new(&context), config.routing.as_ref());
    reader.add_hosts(facts);
    reader.add_all_logins();
    match given {
        Some(GivenToken { token, account }) => {
            reader.add_given_token(&shared, routing, token, account.as_deref())
        }
        None => reader.add_tokens(&shared, routing).await,
    }
    reader.read(View::Present(Class::User)).await
}
