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
    #[error("A Hyperdrive binding references config '{0}' which was not found.")]
    NoHyperdrive(String),
    #[error("Queue '{0}' not found.")]
    NoQueue(String),
    #[error("This Worker has no versions, which means this Worker has no content or versioned settings.")]
    NoVersions,
    #[error("This account has no workers.dev subdomain.")]
    NoSubdomain,
    #[error("You need a workers.dev subdomain in order to proceed.")]
    SubdomainRequired,
    #[error("Cannot delete this Worker as it is a consumer for a Queue.")]
    Consumer,
    #[error("Queue handler is missing.")]
    NoQueueHandler,
    #[error("Actor migration tag precondition failed, got tag '{0}' when expected tag is '{1}'.")]
    MigrationTag(String, String),
    #[error(
        "Cannot apply a migration to class '{0}' that is already depended on by existing Durable Objects."
    )]
    ClassExists(String),
    #[error("Cannot apply a migration to class '{0}', which was not exported in the previous version.")]
    NoClass(String),
    #[error("A binding references the class '{0}', which is not configured to implement Durable Objects.")]
    ClassBinding(String),
    #[error("Cannot apply a migration to class '{0}' that is not exported by the script.")]
    NewClassNotExported(String),
    #[error(
        "New version of script does not export class '{0}' which is depended on by existing Durable Objects."
    )]
    ClassNotExported(String),
    #[error("The class '{0}' has a provisioned Durable Object namespace but is not in `exports`.")]
    Undeclared(String),
    #[error("A version with a Durable Object migration cannot be uploaded without being deployed.")]
    VersionWithMigration,
}

impl Coded for WorkerError {
    fn code(&self) -> u32 {
        match self {
            Self::ContentType(_) => 10001,
            Self::NotFound | Self::NoSubdomain => 10007,
            Self::Name => 10016,
            Self::Invalid(_) => 10021,
            Self::TooLarge(_) => 10027,
            Self::NoNamespace(_) => 10041,
            Self::VariableTooLarge(_) => 10054,
            Self::TooManyVariables => 10055,
            Self::NoSecret => 10056,
            Self::Inherit(_) => 10057,
            Self::NoVersion => 100_146,
            Self::NoBucket(_) => 10085,
            Self::NoService => 10090,
            Self::Cron(_) => 10100,
            Self::Referenced(_) => 10142,
            Self::NoBoundService(_) => 10144,
            Self::NoDatabase(_) => 10181,
            Self::NoHyperdrive(_) => 10157,
            Self::NoQueue(_) => 11000,
            Self::NoVersions => 10222,
            Self::SubdomainRequired => 10063,
            Self::Consumer | Self::ClassNotExported(_) => 10064,
            Self::NoQueueHandler => 11001,
            Self::MigrationTag(..) => 10079,
            Self::ClassExists(_) | Self::NoClass(_) => 10074,
            Self::ClassBinding(_) => 10061,
            Self::NewClassNotExported(_) => 10070,
            Self::Undeclared(_) => 100_402,
            Self::VersionWithMigration => 10211,
        }
    }

    fn status(&self) -> u16 {
        match self {
            Self::NotFound
            | Self::NoService
            | Self::NoSecret
            | Self::NoVersion
            | Self::NoVersions
            | Self::NoSubdomain => 404,
            Self::SubdomainRequired | Self::Consumer => 403,
            Self::MigrationTag(..) => 412,
            Self::TooLarge(_) => 413,
            _ => 400,
        }
    }
}

/// Error 10021, which covers everything that fails validation or startup.
pub(super) fn invalid(message: impl Into<String>) -> WorkerError {
    WorkerError::Invalid(message.into())
}
