//! The annotations for a credential that Cloudflare issues, such as a tunnel token or a service token's secret.

/// Annotation on a Secret that kflare has created, with its resource as `Kind/name`. Unlike an owner reference, it
/// survives a restore from backup.
pub const GENERATED_FOR: &str = "kflare.dev/generated-for";
/// Annotation on a renamed resource, with the name of the Secret in which its predecessor kept the credential.
pub const PREVIOUS_SECRET: &str = "kflare.dev/previous-secret";
/// Annotation on the Secret of an API token, with JSON that describes the token and the one that it replaced.
pub const TOKEN: &str = "kflare.dev/token";
/// Annotation on the Secret, with the UID of its resource.
pub const OWNER: &str = "kflare.dev/owner-uid";
/// Annotation on the Secret, with Cloudflare's version number of the credential.
pub const VERSION: &str = "kflare.dev/secret-version";
/// Annotation on the Secret, with the `spec.rotation.request` that the credential satisfies.
pub const REQUEST: &str = "kflare.dev/rotation-request";
/// Status field with the highest `spec.rotation.request` that needs no further rotation.
pub const LAST_REQUEST: &str = "lastRotationRequest";
