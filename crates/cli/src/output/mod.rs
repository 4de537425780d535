//! Output for terminals and scripts: tables, progress, help, JSON and YAML.

pub(crate) mod dialogue;
pub mod format;
pub(crate) mod help;
pub(crate) mod page;
pub mod progress;
pub(crate) mod prompt;
pub(crate) mod shell;
pub(crate) mod style;
pub mod table;
pub mod terminal;
pub(crate) mod title;

pub(crate) use self::format::Format;
pub(crate) use self::page::{OTHERS_IN_JSON, Page, counted, reason};
pub use self::progress::Progress;
pub(crate) use self::progress::ProgressHandle;
pub(crate) use self::prompt::{confirmed, print, tell};
pub(crate) use self::style::{Style, is_in_context};
pub(crate) use self::table::{Cell, TableStyle, lines};
pub use self::terminal::Tone;
pub(crate) use self::terminal::{Region, escaped, harmless};
