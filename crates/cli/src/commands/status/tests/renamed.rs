//! Tests the trace of a host whose default tunnel was renamed in the dashboard.

use super::*;
use crate::commands::plan::tests::clusters::{RENAMED, beside_serving_cluster};

#[test]
fn a_renamed_default_tunnel_is_a_warning() {
    beside_serving_cluster(&format!("{RENAMED}\nstart\nadvance 1m"), async |world| {
        let text = traced(&read(world, world.ways().0).await, "web.example.com").unwrap();
        assert!(
            text.lines().any(|line| line.starts_with("warn") && line.contains("TunnelRenamed")),
            "{text}"
        );
    });
}
