//! Remembers this process's latest writes, to tell whether an earlier response may miss one of them.

use std::collections::VecDeque;

use cf_api::request::Request;

use crate::limits::RECENT_WRITES_MAX;

/// The paths of the latest writes that have ended, whatever their outcome.
#[derive(Debug, Default)]
pub(crate) struct RecentWrites {
    count: u64,
    paths: VecDeque<String>,
}

impl RecentWrites {
    /// The number of writes so far, including those that are forgotten.
    pub(crate) const fn count(&self) -> u64 {
        self.count
    }

    pub(crate) fn add(&mut self, write: &Request) {
        if self.paths.len() == RECENT_WRITES_MAX {
            self.paths.pop_front();
        }
        self.paths.push_back(write.path.clone());
        self.count += 1;
    }

    /// Whether a write after the first `known` ones may have changed what a read returns.
    pub(crate) fn may_have_changed(&self, read: &Request, known: u64) -> bool {
        let later = usize::try_from(self.count - known).unwrap_or(usize::MAX);
        later > self.paths.len() || self.paths.iter().rev().take(later).any(|write| may_change(write, read))
    }
}

/// Whether a write to a path may change what a read returns. Paths have the form `/zones/ID/PRODUCT/...` or
/// `/accounts/ID/PRODUCT/...`.
fn may_change(write: &str, read: &Request) -> bool {
    let (written, wanted) = (segments(write), segments(&read.path));
    match (written.as_slice(), wanted.as_slice()) {
        (["zones"] | ["zones", _], ["zones"]) => true,
        (_, ["zones"]) => false,
        // One product of a zone can create the objects of another, as Email Routing creates records.
        (["zones", zone, ..], ["zones", other, ..]) => zone == other,
        // A custom domain brings a record with it, in a zone that its path does not name.
        (["accounts", _, rest @ ..], ["zones", ..]) if rest.contains(&"domains") => true,
        // An account's list of a product can include the objects of its zones.
        ([scope, _, product, ..], [other_scope, _, other, ..]) if scope != other_scope => product == other,
        ([_, _, product, ..], [_, _, other, ..]) => {
            product == other && !names_other_object(&written, &wanted, read.route)
        }
        _ => false,
    }
}

fn segments(path: &str) -> Vec<&str> {
    path.split('/').skip(1).collect()
}

/// Whether two paths first differ where the template of the second has an ID, as those of two Workers do.
fn names_other_object(one: &[&str], other: &[&str], template: &str) -> bool {
    let difference = one.iter().zip(other).position(|(one, other)| one != other);
    difference.and_then(|at| template.split('/').nth(at + 1)).is_some_and(|part| part.starts_with('{'))
}

#[cfg(test)]
mod tests {
    use cf_api::request::Method;

    use super::*;

    fn get(route: &'static str, ids: &[&str]) -> Request {
        Request::new(Method::Get, route, ids).unwrap()
    }

    #[test]
    fn a_write_outdates_only_the_reads_that_can_show_it() {
        let zones = get("/zones", &[]);
        let records = get("/zones/{zone_id}/dns_records", &["z"]);
        let applications = get("/accounts/{account_id}/access/apps", &["a"]);
        let workers = get("/accounts/{account_id}/workers/scripts", &["a"]);
        let settings = get("/accounts/{account_id}/workers/scripts/{name}/settings", &["a", "w"]);
        for (write, expected) in [
            ("/zones", &[&zones][..]),
            ("/zones/z", &[&zones, &records]),
            ("/zones/z/dns_records/batch", &[&records]),
            ("/zones/z/email/routing/dns", &[&records]),
            ("/zones/y/dns_records/batch", &[]),
            ("/zones/y/access/apps", &[&applications]),
            ("/accounts/a/cfd_tunnel/t", &[]),
            ("/accounts/a/access/policies/p", &[&applications]),
            ("/accounts/b/access/apps", &[]),
            ("/accounts/a/workers/scripts/w", &[&workers, &settings]),
            ("/accounts/a/workers/scripts/w/secrets", &[&workers, &settings]),
            ("/accounts/a/workers/scripts/v", &[&workers]),
            ("/accounts/a/workers/domains", &[&records, &workers, &settings]),
            ("/accounts/a/r2/buckets/b/domains/custom", &[&records]),
        ] {
            let mut outdated = vec![&zones, &records, &applications, &workers, &settings];
            outdated.retain(|read| may_change(write, read));
            assert_eq!(outdated, expected, "{write}");
        }
    }

    #[test]
    fn a_forgotten_write_may_have_changed_anything() {
        let (mut writes, records) = (RecentWrites::default(), get("/zones/{zone_id}/dns_records", &["z"]));
        for _ in 0..=RECENT_WRITES_MAX {
            writes.add(&get("/zones/{zone_id}/dns_records", &["y"]));
        }
        assert!(writes.may_have_changed(&records, 0) && !writes.may_have_changed(&records, 1));
    }
}
