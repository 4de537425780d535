//! Parses flags whose value is a name, an ID, a token or an address.

use std::convert::Infallible;

/// Removes surrounding white space, such as the newline at the end of a Secret that was made with `echo`.
pub(crate) fn trimmed(text: &str) -> Result<String, Infallible> {
    Ok(text.trim().to_owned())
}
