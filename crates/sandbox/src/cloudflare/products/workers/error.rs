//! The errors of the Workers scripts API, with their codes and HTTP statuses.

use crate::cloudflare::envelope::Coded;

/// No message holds the value of a binding.
#[derive(Debug, thiserror::Error)]
pub(super) enum WorkerError {
    #[error("Unsupported content type: {0}")]
    ContentType(String),
    #[error("This Worker does not exist on your account.")]
    NotFound,
    #[error("This Worker does not exist on your account.")]
    NoService,
    #[error("The Worker's name is not valid: use lower-case letters, digits, underscores and hyphens.")]
    Name,
    #[error("{0}")]
    Invalid(String),
    #[error("Your Worker exceeded the size limit of {0} bytes.")]
    TooLarge(usize),
    #[error("KV namespace '{0}' not found.")]
    NoNamespace(String),
    #[error("The text of binding '{0}' exceeds the size limit.")]
    VariableTooLarge(String),
    #[error("The Worker has too many variables and secrets.")]
    TooManyVariables,
    #[error("Secret not found.")]
    NoSecret,
    #[error("inherit binding '{0}' is invalid: the previous version has no such binding.")]
    Inherit(String),
    #[error("Version not found.")]
    NoVersion,
    #[error("R2 bucket '{0}' not found.")]
    NoBucket(String),
    #[error("invalid cron string: {0}")]
    Cron(String),
    #[error("Cannot delete this Worker, because the Worker '{0}' has a service binding to it.")]
    Referenced(String),
    #[error("The Worker '{0}' of a service binding was not found.")]
    NoBoundService(String),
    #[error("D1 database '{0}' not found.")]
    NoDatabase(String),
    #[error("Queue '{0}' not found.")]
    NoQueue(String),
}

impl Coded for WorkerError {
    fn code(&self) -> u32 {
        match self {
            Self::ContentType(_) => 10001,
            Self::NotFound => 10007,
            Self::Name => 10016,
            Self::Invalid(_) => 10021,
            Self::TooLarge(_) => 10027,
            Self::NoNamespace(_) => 10041,
            Self::VariableTooLarge(_) => 10054,
            Self::TooManyVariables => 10055,
            Self::NoSecret => 10056,
            Self::Inherit(_) => 10057,
            Self::NoVersion => 10071,
            Self::NoBucket(_) => 10085,
            Self::NoService => 10090,
            Self::Cron(_) => 10100,
            Self::Referenced(_) => 10142,
            Self::NoBoundService(_) => 10144,
            Self::NoDatabase(_) => 10181,
            // Not verified: this is the code with which the Queues API reports a missing queue.
            Self::NoQueue(_) => 11000,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::NotFound | Self::NoService | Self::NoSecret | Self::NoVersion => 404,
            Self::TooLarge(_) => 413,
            _ => 400,
        }
    }
}

/// Error 10021, which covers everything that fails validation or startup.
pub(super) fn invalid(message: impl Into<String>) -> WorkerError {
    WorkerError::Invalid(message.into())
}
