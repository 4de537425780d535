//! Caps the number of runs in a sweep, so that `cargo test` does not get slower with every kind and scenario.

/// Set to 1 to lift the caps, as `.ci/full tests` does.
const FULL: &str = "FULL";

/// Whether the tests run at their full size.
#[must_use]
pub fn is_lifted() -> bool {
    std::env::var(FULL).is_ok_and(|value| value == "1")
}

/// At most `budget` of the items, evenly spaced; all of them if the caps are lifted.
#[must_use]
pub fn sample<T>(items: &[T], budget: usize) -> Vec<&T> {
    spread(items, if is_lifted() { usize::MAX } else { budget })
}

/// The number of runs: `full` if the caps are lifted, and otherwise `budget`.
#[must_use]
pub fn runs(budget: u64, full: u64) -> u64 {
    if is_lifted() { full } else { budget }
}

fn spread<T>(items: &[T], most: usize) -> Vec<&T> {
    let count = items.len().min(most);
    (0..count).map(|nth| &items[nth * items.len() / count]).collect()
}

#[test]
fn a_sample_covers_the_whole_range() {
    let items: Vec<u8> = (0..10).collect();
    assert_eq!(spread(&items, 3), [&0, &3, &6]);
    assert_eq!(spread(&items, usize::MAX), items.iter().collect::<Vec<_>>());
}
