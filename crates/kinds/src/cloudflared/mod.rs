//! A model of how cloudflared validates a tunnel configuration and matches requests to rules. If one rule is invalid,
//! cloudflared rejects the whole configuration and keeps the previous one, which blocks updates for every host of the
//! tunnel. kflare therefore checks each configuration with this model before writing it.
//!
//! If the model cannot tell what cloudflared would do, it rejects the configuration ([`ValidationError::is_unsure`]).

mod address;
mod configuration;
mod expression;
mod hidden;
mod hostname;
mod json_object;
mod origin;
#[cfg(test)]
mod properties;
mod rule;
mod service;
mod validation;

#[cfg(test)]
mod tests;

pub use address::AddressError;
pub use configuration::Configuration;
pub(crate) use expression::unicode::is_printable;
pub use expression::{EXPRESSION_BYTES_MAX, ExpressionError, PathExpression};
pub use hidden::{HiddenRule, hidden_rules};
pub use hostname::{check_hostname, host_header_problem};
pub use rule::{LiveRule, RequiredToken};
pub use service::{check_service, error_status, fixed_status, forwards, is_beside_connector};
pub use validation::{Cause, Expected, FieldPath, RULES_MAX, ValidationError};
