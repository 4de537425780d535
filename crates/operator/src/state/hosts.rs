//! Collects the hosts that are down, from routes, publishers and resources.

use plan::model::DownHost;

use super::State;

impl State {
    /// Returns the hosts that are down, sorted by their object.
    #[must_use]
    pub fn down_hosts(&self) -> Vec<DownHost> {
        // An observer serves nothing, so it cannot tell what visitors get.
        if self.cache.settings.observes_only {
            return Vec::new();
        }
        let mut all = self.cache.down_hosts();
        all.extend(self.routing.iter().flat_map(|index| index.down_hosts()));
        let published = self.unpublished.iter().filter(|(publisher, _)| self.cache.contains(publisher));
        // A publisher that is paused or fails does not update its list.
        let exists = |host: &&DownHost| self.cache.sources.has_seen(host.object.kind, &host.object.key, "");
        all.extend(published.flat_map(|(_, hosts)| hosts).filter(exists).cloned());
        all.sort();
        all.dedup_by(|next, first| (&next.object, &next.host) == (&first.object, &first.host));
        all
    }
}
