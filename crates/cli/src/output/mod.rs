//! Output for terminals and scripts: tables, progress, help, JSON and YAML.

pub(crate) mod format;
pub(crate) mod help;
pub(crate) mod page;
pub mod progress;
pub(crate) mod prompt;
pub(crate) mod style;
pub mod table;
pub mod terminal;
pub(crate) mod title;
