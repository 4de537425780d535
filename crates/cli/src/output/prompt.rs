//! Prints what a command is about to remove, and asks for confirmation.

use std::io::{self, IsTerminal, Write};

use anyhow::{Context, bail};

pub(crate) fn print(text: &str) -> anyhow::Result<()> {
    let mut out = io::stdout().lock();
    out.write_all(text.as_bytes()).and_then(|()| out.flush()).context("cannot write to standard output")
}

/// Asks for confirmation on the terminal. Fails if standard input is not a terminal.
pub(crate) fn confirmed(question: &str) -> anyhow::Result<bool> {
    if !io::stdin().is_terminal() {
        bail!(
            "nothing was removed: cannot ask for confirmation without a terminal; review the list above and pass --yes"
        );
    }
    print(&format!("{question} Enter 'yes' to confirm: "))?;
    let mut answer = String::new();
    io::stdin().read_line(&mut answer).context("cannot read the answer")?;
    Ok(answer.trim() == "yes")
}

/// Writes to standard error. `eprint!` would panic once that is closed, as in `kflare export 2>&1 | head`.
pub(crate) fn tell(text: &str) {
    drop(io::stderr().write_all(text.as_bytes()));
}
