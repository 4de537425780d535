//! Tests that the committed generated files are up to date with the committed kind tables.

use super::{FILES, REAL, root};
use crate::table::Evidence;
use crate::tree;

#[test]
fn generated_files_are_fresh() {
    let stale = tree::stale(&root(), &FILES).expect("the generated files can be read");
    assert!(stale.is_empty(), "stale; run `cargo xtask codegen` and commit: {stale:#?}");
}

#[test]
fn every_generated_file_says_so_at_its_top() {
    for file in FILES.iter() {
        assert!(file.text.lines().take(8).any(|line| line.contains(crate::MARK)), "{}", file.path);
    }
}

#[test]
fn a_kind_is_checked_against_the_schema_only_if_that_has_its_routes() {
    let document = std::fs::read_to_string(root().join("crates/sandbox/schemas/document.json")).unwrap();
    for table in REAL.kinds.iter().map(|kind| &kind.table) {
        let has_route = [&table.routes.collection, &table.routes.item].iter().any(|route| {
            let segments =
                route.split('/').map(|segment| if segment.starts_with('{') { "{}" } else { segment });
            !route.is_empty() && document.contains(&format!(" {}\"", Vec::from_iter(segments).join("/")))
        });
        assert_eq!(table.checked_against.contains(&Evidence::Schema), has_route, "{}", table.kind);
        assert!(!table.checked_against.is_empty(), "{}", table.kind);
    }
}
