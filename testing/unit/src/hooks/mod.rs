//! Tests of the hooks in `kinds`.

mod dns_record;
mod rule;
