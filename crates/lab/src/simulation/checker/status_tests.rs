//! Tests that the checkers of status and Events detect a violation.

use harness::checker::history::History;
use sandbox::kubernetes::{Author, Version};
use serde_json::json;

use super::status;
use super::tests::{record, version};

pub(super) fn told(seconds: i64, author: Author, generation: i64, reason: &str) -> Version {
    let condition = json!([{ "type": "Ready", "status": "True", "reason": reason }]);
    let status = json!({ "observedGeneration": generation, "conditions": condition });
    record(seconds, author, json!({ "metadata": { "generation": 2 }, "status": status }))
}

#[test]
fn a_status_that_looks_back_is_seen_unless_a_person_wiped_it() {
    let broken = |versions| status::regressed(&History::new(versions, vec![])).len();
    assert_eq!(broken(vec![told(1, Author::Client, 2, "Synced"), told(2, Author::Client, 1, "Synced")]), 1);
    assert_eq!(broken(vec![told(1, Author::Client, 3, "Synced")]), 1, "there is no such generation");
    let wiped = record(2, Author::Scene, json!({ "metadata": { "generation": 2 } }));
    assert_eq!(
        broken(vec![told(1, Author::Client, 2, "Synced"), wiped, told(3, Author::Client, 1, "Synced")]),
        0
    );
}

#[test]
fn an_event_without_a_change_is_seen() {
    let event = |name: &str| {
        let object =
            json!({ "metadata": { "namespace": "default", "name": name }, "regarding": { "uid": "u1" } });
        version(3, Author::Client, "Event", object)
    };
    let told = || vec![record(1, Author::Scene, json!({})), told(2, Author::Client, 1, "Synced")];
    let broken = |events: Vec<Version>| {
        status::repeated_events(&History::new(told().into_iter().chain(events).collect(), vec![])).len()
    };
    assert_eq!(broken(vec![event("a")]), 0);
    assert_eq!(broken(vec![event("a"), event("b")]), 1);
    let typed = |name: &str, type_: &str, reason: &str| {
        let metadata = json!({ "namespace": "default", "name": name });
        let object =
            json!({ "metadata": metadata, "regarding": { "uid": "u1" }, "type": type_, "reason": reason });
        version(3, Author::Client, "Event", object)
    };
    let pair = |reason| vec![typed("a", "Normal", reason), typed("b", "Warning", reason)];
    assert_eq!(broken(pair("ZoneNotFound")), 0);
    assert_eq!(broken(pair("APIError")), 1);
    assert_eq!(broken([pair("ZoneNotFound"), vec![typed("c", "Warning", "ZoneNotFound")]].concat()), 1);
    let of_connector = || {
        let metadata = json!({ "namespace": "default", "name": "c" });
        let object = json!({ "metadata": metadata, "regarding": { "uid": "u1" }, "reason": "ConfigurationNotApplied" });
        version(3, Author::Client, "Event", object)
    };
    assert_eq!(broken(vec![event("a"), of_connector()]), 0);
    assert_eq!(broken(vec![event("a"), event("b"), of_connector()]), 1);
    for message in [
        "x is misspelled or misplaced",
        "x does not belong on account main",
        "shows them only once",
        "it expired at",
        "in sync; no policy admits anyone",
    ] {
        let warned = |seconds| {
            let ready = json!({ "type": "Ready", "status": "True", "message": message });
            record(seconds, Author::Client, json!({ "status": { "conditions": [ready] } }))
        };
        let versions = [record(0, Author::Scene, json!({})), warned(1), warned(2)].into_iter();
        let repeated = History::new(versions.chain(["a", "b", "c"].map(event)).collect(), vec![]);
        assert_eq!(status::repeated_events(&repeated).len(), 1, "a warning excuses only one Event");
    }
}
