//! The entry point of `kflare-lab`.

use std::process::ExitCode;

fn main() -> ExitCode {
    lab::commands::main()
}
