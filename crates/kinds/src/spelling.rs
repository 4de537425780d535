//! Finds the known word closest to a misspelled one, for "did you mean" hints. Suggests nothing unless the match is
//! close.

/// Letters that may be wrong in a word for another to count as what was meant: a slip or two, not another word.
const EDIT_DISTANCE_MAX: usize = 2;

/// Letters of a word that another may merely begin with, to count as what was meant.
const PREFIX_MIN: usize = 3;

/// The nearest of some names, if it is near enough to have been meant.
pub fn nearest<'n>(word: &str, names: impl IntoIterator<Item = &'n str>) -> Option<&'n str> {
    let names: Vec<&str> = names.into_iter().collect();
    let slips = |name: &&str| strsim::osa_distance(&word.to_lowercase(), &name.to_lowercase());
    let nearest = names.iter().copied().min_by_key(slips)?;
    if slips(&nearest) <= EDIT_DISTANCE_MAX.min(word.len() / 2) {
        return Some(nearest);
    }
    let mut begun = names.into_iter().filter(|name| word.len() >= PREFIX_MIN && name.starts_with(word));
    begun.next().filter(|_| begun.next().is_none())
}

/// Names a character that looks like one of the syntax, or like nothing. Chat programs and word processors insert them.
#[must_use]
pub const fn lookalike(character: char) -> Option<&'static str> {
    match character {
        '\u{a0}' | '\u{202f}' => Some("a no-break space; replace it with a normal space"),
        '\u{2000}'..='\u{200a}' | '\u{3000}' => Some("a typographic space; replace it with a normal space"),
        '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}' => {
            Some("an invisible character; remove it")
        }
        '\u{2018}'..='\u{201f}' => Some("a typographic quote; replace it with a straight one"),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slip_is_seen_and_another_word_is_not() {
        let names = ["content", "comment", "ttl", "zoneRef"];
        assert_eq!(nearest("contnet", names), Some("content"));
        assert_eq!(nearest("tll", names), Some("ttl"));
        assert_eq!(nearest("zoneref", names), Some("zoneRef"));
        assert_eq!(nearest("weight", names), None);
        assert_eq!(nearest("x", names), None);
    }

    #[test]
    fn a_word_that_was_only_begun_is_meant_when_there_is_one() {
        assert_eq!(nearest("timeout-after", ["timeout-after-commit", "500"]), Some("timeout-after-commit"));
        assert_eq!(nearest("timeout", ["timeout-after-commit", "timeout-before-commit"]), None);
        assert_eq!(nearest("apiVersion:", ["apply", "point"]), None);
    }
}
