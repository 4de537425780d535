//! Minimises a failing scenario by removing steps for as long as it still fails in the same way.

use harness::checker::problems::Problems;

use super::generate::GeneratedWorld;

/// Runs that a failure may cost; what is left then is small enough to read.
const ATTEMPTS_MAX: usize = 300;

/// A word with more digits is an ID or a time. The addresses in scenarios have fewer.
const DIGITS_MAX: usize = 10;

/// Drops steps greedily, halves first, and gives what is left with its problems. A safety failure stays one.
pub(super) fn shrink(
    mut drawn: GeneratedWorld,
    fails: impl Fn(&GeneratedWorld) -> Option<Problems>,
) -> (GeneratedWorld, Problems) {
    let mut problems = fails(&drawn).unwrap_or_default();
    let symptom = problems.clone().all().first().map(|problem| words(problem)).unwrap_or_default();
    let has_symptom =
        |found: &Problems| found.safety.iter().chain(&found.other).any(|problem| words(problem) == symptom);
    let mut attempts = 0;
    let mut size = drawn.lines.len().div_ceil(2);
    while size > 0 {
        let mut at = 0;
        let before = drawn.lines.len();
        while at < drawn.lines.len() && attempts < ATTEMPTS_MAX {
            let end = (at + size).min(drawn.lines.len());
            let mut smaller = drawn.clone();
            smaller.lines.drain(at..end);
            attempts += 1;
            match fails(&smaller).filter(has_symptom) {
                Some(found) => (drawn, problems) = (smaller, found),
                None => at = end,
            }
        }
        let shrank = drawn.lines.len() < before;
        size = match size {
            1 if shrank && attempts < ATTEMPTS_MAX => 1,
            size => size / 2,
        };
    }
    (drawn, problems)
}

/// The words of a problem without its IDs and times, which change when steps are removed.
fn words(problem: &str) -> Vec<String> {
    let plain = problem.split(' ').filter(|word| word.matches(char::is_numeric).count() <= DIGITS_MAX);
    plain.map(str::to_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::simulation::generate::draw;

    #[test]
    fn only_what_is_needed_is_left() {
        let mut drawn = draw(1);
        drawn.lines = (0..40).map(|n| n.to_string()).collect();
        let fails = |drawn: &GeneratedWorld| {
            let has = |line: &str| drawn.lines.iter().any(|other| other == line);
            has("7").then(|| match has("31") {
                true => {
                    Problems { safety: vec!["both".to_owned()], other: vec!["another problem".to_owned()] }
                }
                false => Problems::other("another problem"),
            })
        };
        let (small, problems) = shrink(drawn, fails);
        assert_eq!(
            (small.lines, problems.safety),
            (vec!["7".to_owned(), "31".to_owned()], vec!["both".to_owned()])
        );
    }
}
