//! Follows CNAME records to their end.

/// Real chains have one or two aliases, and common resolvers give up before this many.
pub(super) const ALIASES_MAX: usize = 16;

/// Why CNAME records lead to no address.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Endless<'n> {
    /// Has the names on the way, up to the one that repeats.
    Circle(Vec<&'n str>),
    /// There are more than [`ALIASES_MAX`], so their end is not known.
    TooMany,
}

impl<'n> Endless<'n> {
    /// Returns `None` if the records that start at this name have an end. `target` returns that of a name's CNAME.
    pub(super) fn of(name: &'n str, target: impl Fn(&'n str) -> Option<&'n str>) -> Option<Self> {
        let mut next = target(name)?;
        let mut names = vec![name];
        while !names.contains(&next) {
            if names.len() > ALIASES_MAX {
                return Some(Self::TooMany);
            }
            names.push(next);
            next = target(next)?;
        }
        names.push(next);
        Some(Self::Circle(names))
    }

    /// The cause and its fix.
    pub(super) fn message(&self) -> String {
        match self {
            Self::Circle(names) => format!(
                "the CNAME records form a circle, {}, and so lead to no address; point one of them elsewhere",
                names.join(" to ")
            ),
            Self::TooMany => format!(
                "it leads through more than {ALIASES_MAX} CNAME records, which resolvers may not follow; point it at the last one"
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn records_end_unless_a_name_repeats_or_there_are_too_many() {
        // Each name is one letter, and points at the one after its first place in the chain.
        for (chain, expected) in [
            ("a", None),
            ("abc", None),
            ("abcdefghijklmnopq", None),
            ("abcdefghijklmnopqr", Some(Endless::TooMany)),
            ("aa", Some(Endless::Circle(vec!["a", "a"]))),
            ("abcb", Some(Endless::Circle(vec!["a", "b", "c", "b"]))),
        ] {
            let target = |name: &str| chain.find(name).and_then(|place| chain.get(place + 1..place + 2));
            assert_eq!(Endless::of("a", target), expected, "{chain}");
        }
    }
}
