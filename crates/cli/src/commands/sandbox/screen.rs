//! Lays out the sandbox's terminal screen: connection commands, the table of objects and a summary line.
//!
//! The table shrinks to fit the terminal, so the commands, the objects that are not Ready and the summary stay visible.

use super::row::{self, Row};
use crate::output::{TableStyle, terminal};

/// The blank line above the summary, the summary, and the line that holds the cursor.
const LINES_BELOW_TABLE: usize = 3;

/// A heading, one object and the count of omitted objects. A terminal too small for these loses the header's last lines,
/// so that no command is shown without the variables that point it at the sandbox.
const TABLE_LINES_MIN: usize = 3;

/// The content of one screen.
pub(super) struct Screen<'a> {
    /// The connection commands. They wrap instead of being truncated, so that they can be copied.
    pub(super) header: &'a [String],
    pub(super) rows: &'a [Row],
    /// Tables of the simulated Cloudflare's objects, shown only if they fit.
    pub(super) inventory: Vec<String>,
    pub(super) summary: String,
}

impl Screen<'_> {
    /// Returns the lines to draw in a terminal of this size.
    pub(super) fn lines(self, (columns, height): (usize, usize), style: TableStyle) -> Vec<String> {
        let room = height.saturating_sub(LINES_BELOW_TABLE);
        let mut header = self.header;
        while !header.is_empty() && terminal::height(header, columns) + TABLE_LINES_MIN > room {
            header = &header[..header.len() - 1];
        }
        let mut lines = header.to_vec();
        let left = room - terminal::height(header, columns);
        let failures = failures(self.rows, columns, left.saturating_sub(TABLE_LINES_MIN).min(left / 2));
        lines.extend(row::short_table(self.rows, left - terminal::height(&failures, columns), style));
        lines.extend(failures);
        let with_inventory =
            terminal::height(&lines, columns) + 1 + terminal::height(&self.inventory, columns);
        if !self.inventory.is_empty() && with_inventory <= room {
            lines.push(String::new());
            lines.extend(self.inventory);
        }
        lines.extend([String::new(), self.summary]);
        lines
    }
}

/// Returns the full messages of the objects that failed, which the table truncates, in at most `room` terminal rows.
fn failures(rows: &[Row], columns: usize, room: usize) -> Vec<String> {
    let mut lines = vec![String::new()];
    for row in rows.iter().filter(|row| row.ready == "False" && !row.awaits_operation()) {
        lines.push(row.sentence());
        if terminal::height(&lines, columns) > room {
            lines.pop();
            break;
        }
    }
    if lines.len() > 1 { lines } else { Vec::new() }
}

#[cfg(test)]
mod tests {
    use std::net::SocketAddr;

    use super::*;
    use crate::commands::sandbox::welcome::Welcome;

    fn screen(size: (usize, usize), objects: usize, has_operator: bool) -> Vec<String> {
        let address = |port| SocketAddr::from(([127, 0, 0, 1], port));
        let welcome = Welcome {
            kubernetes: address(40001),
            cloudflare: address(40002),
            edge: address(40003),
            kubeconfig: format!("/{}/kflare-sandbox.kubeconfig", "long".repeat(20)).into(),
            token: None,
            program: "kflare".to_owned(),
            has_operator,
        };
        let row = |n: usize| Row {
            kind: "DNSRecord",
            namespace: "default".to_owned(),
            name: format!("record-{n}"),
            ready: if n + 1 == objects { "False" } else { "True" }.to_owned(),
            reason: if n + 1 == objects { "ZoneNotFound" } else { "Synced" }.to_owned(),
            message: "a long message ".repeat(10),
            is_deleting: false,
        };
        let rows: Vec<_> = (0..objects).map(row).collect();
        let header = welcome.lines(false);
        let inventory = vec!["inventory".to_owned(); 20];
        let screen = Screen { header: &header, rows: &rows, inventory, summary: "summary".to_owned() };
        screen.lines(size, TableStyle { columns: Some(size.0 - 1), colour: false })
    }

    #[test]
    fn commands_failures_and_summary_fit_in_80_by_24() {
        for (objects, has_operator) in [(1, true), (9, true), (500, true), (500, false)] {
            let lines = screen((80, 24), objects, has_operator);
            let text = lines.join("\n");
            assert!(terminal::height(&lines, 80) < 24, "{text}");
            for part in ["export KUBECONFIG=", "export CLOUDFLARE_API_URL=", "ZoneNotFound", "summary"] {
                assert!(text.contains(part), "{part} is missing:\n{text}");
            }
            assert!(!text.contains("inventory"), "{text}");
        }
    }

    #[test]
    fn the_message_of_a_failure_is_shown_in_full() {
        let lines = screen((80, 24), 500, true);
        assert!(lines.iter().any(|line| line.ends_with(&"a long message ".repeat(10))), "{lines:#?}");
    }

    #[test]
    fn a_tall_terminal_also_shows_the_inventory() {
        assert!(screen((120, 60), 9, true).contains(&"inventory".to_owned()));
    }

    #[test]
    fn a_tiny_terminal_keeps_the_failure_and_the_summary() {
        let lines = screen((80, 8), 9, true);
        assert!(terminal::height(&lines, 80) < 8, "{lines:#?}");
        assert!(lines.iter().any(|line| line.contains("ZoneNotFound")), "{lines:#?}");
    }
}
