//! Tells the records that something in this cluster still asks for from those that it has given up or left behind.

use std::sync::Arc;

use kinds::Resource;
use kinds::names::MANAGEMENT_POLICY;
use kinds::names::connector::PREDECESSOR;

use super::leaving::FormerRecord;
use super::permit::Writer;
use super::publishers::Publishers;
use super::record::LiveRecord;
use super::zone_records::ZoneRecords;
use crate::former_holders::FormerHolders;
use crate::published::PublishedHost;
use crate::{MemberId, RouteKey, policy};

impl FormerHolders {
    /// Whether a DNSRecord can find nothing to replace.
    pub fn is_empty(&self) -> bool {
        self.leaving.is_empty() && self.publishers.is_empty()
    }

    /// Returns the route or the published object that a host's requests go to.
    pub fn server(&self, host: &str) -> Option<MemberId> {
        let mut published =
            self.publishers.iter().flat_map(|(_, asked)| asked.as_deref().unwrap_or_default());
        let object = || {
            published
                .find(|entry| entry.host == host && entry.has_targets())
                .map(|entry| entry.object.clone())
        };
        self.routes.get(host).map(RouteKey::member).or_else(object)
    }

    /// Returns a DNSPublisher's record if it gives way to a DNSRecord of this type, which comes before it. While the
    /// publisher asks for a record of the same type, the DNSRecord must adopt that instead.
    ///
    /// `namespace` is the DNSRecord's, if each host belongs to one.
    pub fn of_publisher(
        &self,
        zone: &ZoneRecords<'_>,
        record: &LiveRecord,
        (kind, namespace): (&str, Option<&str>),
    ) -> Option<FormerRecord> {
        let gives_way = |(publisher, asked): &(Resource, Option<Arc<[PublishedHost]>>)| {
            let Some(txt) = Publishers::txt_of(publisher, zone, record) else { return false };
            let Some(asked) = asked else { return false };
            let mut asking = asked.iter().filter(|entry| entry.host == record.name).peekable();
            let is_unwanted = asking.peek().is_none() && publisher.spec["policy"] == "Sync";
            (record.kind != kind || is_unwanted)
                && asking.all(|entry| entry.kept.is_none())
                && namespace.is_none_or(|namespace| namespace == txt.namespace())
                && !policy::is_paused(publisher)
                && !policy::forbids_writes(publisher.annotation(MANAGEMENT_POLICY))
        };
        let former =
            || FormerRecord { host: record.name.clone(), holder: Writer::Publisher, record: record.clone() };
        (record.holder().is_none() && self.publishers.iter().any(gives_way)).then(former)
    }

    /// Whether this cluster has written a record, and no longer asks for it. A route that still asks for its CNAME holds
    /// its Tunnel by itself.
    pub fn is_left_behind(&self, zone: &ZoneRecords<'_>, record: &LiveRecord) -> bool {
        // The settings of a deleted publisher are gone, but the name of each of its TXT records has the host's first label.
        let label = record.name.split(['*', '.']).next().unwrap_or_default();
        let is_of_publisher = || zone.publisher_txts().any(|txt| txt.record.name.contains(label));
        let mut is_left = self.left_behind.contains(&record.id)
            || self.left_behind.contains(&record.name) && is_of_publisher()
            || zone.is_routed(&record.name)
            || record.comment.contains(PREDECESSOR);
        for (publisher, asked) in &self.publishers {
            if Publishers::txt_of(publisher, zone, record).is_some() {
                if asked.as_ref().is_none_or(|asked| asked.iter().any(|entry| entry.host == record.name)) {
                    return false;
                }
                is_left = true;
            }
        }
        is_left && !record.is_claimed
    }
}
