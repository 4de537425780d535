//! Prepares the hosts of a zone that several tunnels or several writers ask for, so that none of them is left unserved.

use std::collections::BTreeMap;

use model::NextCheck;
use model::dns::LiveRecord;
use model::former_holders::Leaving;

use super::Records;
use crate::dns::desired::DesiredHost;
use crate::reconcile::Answers;
use crate::reconcile::step::{Flow, end};
use crate::reconcile::unit::UnitContext;
use crate::types::Notice;

impl Records {
    /// Notes where the hosts point whose routes name different tunnels. Begins again if that changes which tunnel they get.
    pub(super) fn note_present_tunnels(
        &self,
        live: &[LiveRecord],
        seen: &Answers,
        cx: &mut UnitContext<'_>,
    ) -> Flow<()> {
        let mut present = BTreeMap::new();
        for (_, notice) in &self.desired.beaten {
            let Notice::HostElsewhere { host, .. } = notice else { continue };
            let tunnel = live.iter().filter(|record| record.name == *host).find_map(LiveRecord::tunnel);
            present.extend(tunnel.map(|tunnel| (host.clone(), tunnel)));
        }
        if self.last(cx.index).present_tunnels == present {
            return Ok(());
        }
        self.last(cx.index).present_tunnels = present;
        let desired = cx.index.desired_hosts(&self.view, &self.account).unwrap_or_default();
        if cx.index.digest(&desired, &self.account, &self.facts.zone) == self.digest {
            return Ok(());
        }
        cx.index.wake_rules(cx.wakes);
        end(NextCheck::Now(seen.class))
    }

    /// Leaves the hosts that deleted routes have offered as they are, and sets aside the records that deleted DNSRecords have.
    pub(super) fn exchange_hosts(&mut self, live: &mut Vec<LiveRecord>, cx: &UnitContext<'_>) {
        for host in cx.index.offered_hosts().keys() {
            self.desired.hosts.entry(host.clone()).and_modify(|desired| *desired = DesiredHost::Freeze);
        }
        let leaving = Leaving { records: cx.resources.offered_records(), ..Leaving::default() };
        let is_served = |host: &str| matches!(self.desired.hosts.get(host), Some(DesiredHost::Serve { .. }));
        self.former = leaving.take_out(&self.facts.zone.name, live, is_served, is_served);
    }
}
