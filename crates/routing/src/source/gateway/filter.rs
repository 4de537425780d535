//! Reads which routes a published Gateway selects.

use kinds::Resource;
use kinds::names::gateway::{ROUTE_ANNOTATION_FILTER, ROUTE_LABEL_FILTER};
use model::namespace_lists::selects;
use model::selector;
use serde_json::Value;

/// Returns the selectors for the labels and the annotations of routes. Fails if one is malformed.
pub(super) fn of(gateway: &Resource) -> Result<[Value; 2], String> {
    let parse = |key| match gateway.metadata.raw_annotation(key) {
        Some(text) if text.trim().is_empty() => {
            Err(format!("annotation {key} is empty; give it a selector, or remove it to publish every route"))
        }
        text => selector::parse(text.unwrap_or_default()).map_err(|why| format!("annotation {key}: {why}")),
    };
    Ok([parse(ROUTE_LABEL_FILTER)?, parse(ROUTE_ANNOTATION_FILTER)?])
}

/// Whether a Gateway's filters admit a route. A malformed one admits all, and holds the Gateway, so its rules stay.
pub(super) fn admits(gateway: &Resource, route: &Resource) -> bool {
    of(gateway).map_or(true, |[labels, annotations]| {
        selects(&labels, &route.metadata.labels) && selects(&annotations, &route.metadata.annotations)
    })
}
