//! Notes the hosts whose routes ask for HTTPS, and whether they answer plain HTTP. Only the operator reads the zone's setting.

use kinds::Reason;
use model::finding::Step;
use routing::types::Exposed;

use crate::facts::Facts;
use crate::state::{Health, State};

pub(super) fn add(facts: &mut Facts, route: &Exposed) {
    for host in route.https.iter().flat_map(|request| &request.hosts) {
        let reports = facts.reports(&route.route.key.member(), host);
        let report = reports
            .iter()
            .find(|report| report.reason == Reason::TLSIgnored && report.finding.step == Step::Zone);
        let health = match report {
            Some(report) if report.finding.reason == Reason::PlainHTTP => {
                State::Warning.because(&report.message)
            }
            Some(advice) => State::Ok.because(&advice.message),
            None => Health::OK,
        };
        if let Some(named) = facts.hosts.get_mut(host) {
            let before = named.https.take().map(|before| *before);
            named.https = Some(Box::new(health.or_worse(before)));
        }
    }
}
