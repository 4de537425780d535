//! Resolves a hostname to the addresses of one family.

use std::net::SocketAddr;

use reqwest::dns::{Addrs, Name, Resolve, Resolving};

#[derive(Clone, Copy)]
pub(super) struct OneFamily {
    pub(super) is_ipv6: bool,
}

impl OneFamily {
    /// A name without an address of the family keeps the others. It may be that of a proxy.
    fn select(self, all: impl Iterator<Item = SocketAddr>) -> Vec<SocketAddr> {
        let (fitting, others): (Vec<_>, Vec<_>) = all.partition(|address| address.is_ipv6() == self.is_ipv6);
        if fitting.is_empty() { others } else { fitting }
    }
}

impl Resolve for OneFamily {
    fn resolve(&self, name: Name) -> Resolving {
        let family = *self;
        Box::pin(async move {
            let all = tokio::net::lookup_host((name.as_str(), 0)).await?;
            Ok(Box::new(family.select(all).into_iter()) as Addrs)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_with_both_families_is_asked_over_that_of_the_record() {
        let [v4, v6]: [SocketAddr; 2] = ["192.0.2.1:0", "[2001:db8::1]:0"].map(|it| it.parse().unwrap());
        assert_eq!(OneFamily { is_ipv6: false }.select([v6, v4].into_iter()), [v4]);
        assert_eq!(OneFamily { is_ipv6: true }.select([v4, v6].into_iter()), [v6]);
        assert_eq!(OneFamily { is_ipv6: true }.select([v4].into_iter()), [v4]);
    }
}
