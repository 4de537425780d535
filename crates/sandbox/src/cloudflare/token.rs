//! The model of a Cloudflare API token: its owner, status, permissions and the accounts and zones in its scope.
//!
//! Requests are authenticated and authorised in [`super::access`].

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use jiff::Timestamp;

use super::products;
use super::products::logpush::{OF_ACCOUNTS, OF_ZONES};

/// A permission group of a token. An `Edit` group includes reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Permission {
    /// Read accounts.
    AccountSettingsRead,
    /// Rename accounts and change their settings.
    AccountSettingsEdit,
    /// Read the account's own tokens.
    AccountTokensRead,
    /// Manage the account's own tokens.
    AccountTokensEdit,
    /// Read a user's tokens.
    UserTokensRead,
    /// Manage a user's tokens.
    UserTokensEdit,
    /// Read the user's details.
    UserDetailsRead,
    /// Read the user's memberships.
    MembershipsRead,
    /// Read plans and subscriptions.
    BillingRead,
    /// Change plans.
    BillingEdit,
    /// Read zones.
    ZoneRead,
    /// Create, change and delete zones.
    ZoneEdit,
    /// Read records.
    DnsRead,
    /// Change records.
    DnsEdit,
    /// Purge the cache.
    CachePurge,
    /// Read tunnels and their configurations.
    TunnelRead,
    /// Create, configure and delete tunnels, and read their tokens.
    TunnelEdit,
    /// Read the objects in a bucket through the S3 API, which is not simulated.
    BucketItemRead,
    /// Also write them.
    BucketItemEdit,
    /// See personal data in the logs of Access, Gateway and DEX.
    PersonalDataRead,
    /// Read the objects of a product. Parse its name to get one, as in `"D1 Read".parse()`.
    Read(&'static PermissionGroup),
    /// Create, change and delete the objects of a product.
    Edit(&'static PermissionGroup),
}

/// The Read and Edit permissions that a product registers.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PermissionGroup {
    pub(super) read: &'static str,
    /// The name of the permission to write.
    pub edit: &'static str,
    /// The product's objects belong to zones, not to accounts.
    pub(super) is_zone_scoped: bool,
    /// Where the dashboard lists it.
    pub(super) category: &'static str,
}

impl PermissionGroup {
    pub(super) const fn account(read: &'static str, edit: &'static str, category: &'static str) -> Self {
        Self { read, edit, is_zone_scoped: false, category }
    }

    pub(super) const fn zone(read: &'static str, edit: &'static str, category: &'static str) -> Self {
        Self { read, edit, is_zone_scoped: true, category }
    }
}

const PERMISSION_COUNT: usize = {
    let (mut count, mut product) = (Permission::BUILT_IN.len(), 0);
    while product < products::ALL.len() {
        count += 2 * products::ALL[product].permissions.len();
        product += 1;
    }
    count
};

impl Permission {
    /// Every permission that this world knows.
    pub const ALL: [Self; PERMISSION_COUNT] = {
        let mut all = [Self::ZoneRead; PERMISSION_COUNT];
        let (mut at, mut product) = (0, 0);
        while at < Self::BUILT_IN.len() {
            all[at] = Self::BUILT_IN[at];
            at += 1;
        }
        while product < products::ALL.len() {
            let mut groups = products::ALL[product].permissions;
            while let [group, rest @ ..] = groups {
                (all[at], all[at + 1]) = (Self::Read(group), Self::Edit(group));
                (at, groups) = (at + 2, rest);
            }
            product += 1;
        }
        all
    };

    const BUILT_IN: [Self; 20] = [
        Self::AccountSettingsRead,
        Self::AccountSettingsEdit,
        Self::AccountTokensRead,
        Self::AccountTokensEdit,
        Self::UserTokensRead,
        Self::UserTokensEdit,
        Self::UserDetailsRead,
        Self::MembershipsRead,
        Self::BillingRead,
        Self::BillingEdit,
        Self::ZoneRead,
        Self::ZoneEdit,
        Self::DnsRead,
        Self::DnsEdit,
        Self::CachePurge,
        Self::TunnelRead,
        Self::TunnelEdit,
        Self::BucketItemRead,
        Self::BucketItemEdit,
        Self::PersonalDataRead,
    ];

    /// The name that the dashboard shows.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::AccountSettingsRead => "Account Settings Read",
            Self::AccountSettingsEdit => "Account Settings Edit",
            Self::AccountTokensRead => "Account API Tokens Read",
            Self::AccountTokensEdit => "Account API Tokens Edit",
            Self::UserTokensRead => "API Tokens Read",
            Self::UserTokensEdit => "API Tokens Edit",
            Self::UserDetailsRead => "User Details Read",
            Self::MembershipsRead => "Memberships Read",
            Self::BillingRead => "Billing Read",
            Self::BillingEdit => "Billing Edit",
            Self::ZoneRead => "Zone Read",
            Self::ZoneEdit => "Zone Edit",
            Self::DnsRead => "DNS Read",
            Self::DnsEdit => "DNS Edit",
            Self::CachePurge => "Cache Purge",
            Self::TunnelRead => "Cloudflare Tunnel Read",
            Self::TunnelEdit => "Cloudflare Tunnel Edit",
            Self::BucketItemRead => "Workers R2 Storage Bucket Item Read",
            Self::BucketItemEdit => "Workers R2 Storage Bucket Item Edit",
            Self::PersonalDataRead => "Zero Trust: PII Read",
            Self::Read(group) => group.read,
            Self::Edit(group) => group.edit,
        }
    }

    /// The name in the API's list of permission groups.
    pub(super) fn api_name(self) -> String {
        let (group, access) = self.name().rsplit_once(' ').unwrap_or_default();
        let group = API_NAMES.iter().find(|(_, shown)| *shown == group).map_or(group, |(api, _)| api);
        format!("{group} {}", if access == "Edit" { "Write" } else { access })
    }

    /// What tells it apart from an earlier group of the same name, if there is one.
    pub(super) fn qualifier(self) -> &'static str {
        match self {
            Self::Read(group) | Self::Edit(group) if *group == OF_ACCOUNTS => self.scope(),
            _ => "",
        }
    }

    /// What the permission is granted on, as permission groups say it.
    #[must_use]
    pub const fn scope(self) -> &'static str {
        match self {
            Self::Read(group) | Self::Edit(group) if group.is_zone_scoped => {
                "com.cloudflare.api.account.zone"
            }
            Self::Read(_)
            | Self::Edit(_)
            | Self::AccountSettingsRead
            | Self::AccountSettingsEdit
            | Self::AccountTokensRead
            | Self::AccountTokensEdit
            | Self::BillingRead
            | Self::BillingEdit
            | Self::PersonalDataRead
            | Self::TunnelRead
            | Self::TunnelEdit => "com.cloudflare.api.account",
            Self::BucketItemRead | Self::BucketItemEdit => "com.cloudflare.edge.r2.bucket",
            Self::UserTokensRead | Self::UserTokensEdit | Self::UserDetailsRead | Self::MembershipsRead => {
                "com.cloudflare.api.user"
            }
            Self::ZoneRead | Self::ZoneEdit | Self::DnsRead | Self::DnsEdit | Self::CachePurge => {
                "com.cloudflare.api.account.zone"
            }
        }
    }

    /// Where the dashboard lists it.
    pub(super) const fn category(self) -> &'static str {
        match self {
            Self::ZoneRead | Self::ZoneEdit | Self::DnsRead | Self::DnsEdit => "dns_and_zones",
            Self::CachePurge => "cache_and_performance",
            Self::TunnelRead | Self::TunnelEdit | Self::PersonalDataRead => "cloudflare_one_and_zero_trust",
            Self::Read(group) | Self::Edit(group) => group.category,
            _ => "account_and_billing",
        }
    }

    /// The group that includes this one: reading is part of editing.
    const fn within(self) -> Option<Self> {
        match self {
            Self::AccountSettingsRead => Some(Self::AccountSettingsEdit),
            Self::AccountTokensRead => Some(Self::AccountTokensEdit),
            Self::UserTokensRead => Some(Self::UserTokensEdit),
            Self::BillingRead => Some(Self::BillingEdit),
            Self::ZoneRead => Some(Self::ZoneEdit),
            Self::DnsRead => Some(Self::DnsEdit),
            Self::TunnelRead => Some(Self::TunnelEdit),
            Self::Read(group) => Some(Self::Edit(group)),
            _ => None,
        }
    }
}

impl fmt::Display for Permission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

/// A permission's name that is not one of [`Permission::ALL`].
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("unknown permission {name:?}; valid permissions: {}", Permission::ALL.map(Permission::name).join(", "))]
pub struct UnknownPermission {
    name: String,
}

/// The groups that the API and the dashboard name differently, in that order.
const API_NAMES: [(&str, &str); 9] = [
    ("Pages", "Cloudflare Pages"),
    ("Custom Errors", "Custom Error Rules"),
    ("Managed headers", "Managed Headers"),
    ("Zone Transform Rules", "Transform Rules"),
    ("Dynamic URL Redirects", "Single Redirect"),
    ("Cache Settings", "Cache Rules"),
    ("Config Settings", "Config Rules"),
    ("Origin", "Origin Rules"),
    ("Account Rule Lists", "Account Filter Lists"),
];

impl FromStr for Permission {
    type Err = UnknownPermission;

    /// Accepts the dashboard's name of a group, which ends in `Edit`, and the API's, which ends in `Write`.
    fn from_str(name: &str) -> Result<Self, Self::Err> {
        let mut wanted = name.replace(" Write", " Edit").replace("Argo Tunnel (Legacy)", "Cloudflare Tunnel");
        if let Some((group, access)) = wanted.rsplit_once(' ')
            && let Some((_, shown)) = API_NAMES.iter().find(|(api, _)| api.eq_ignore_ascii_case(group))
        {
            wanted = format!("{shown} {access}");
        }
        Self::ALL
            .into_iter()
            .find(|permission| permission.name().eq_ignore_ascii_case(&wanted))
            .ok_or_else(|| UnknownPermission { name: name.to_owned() })
    }
}

/// Whose token it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum TokenKind {
    /// A person's token; all tokens of one user share a rate limit.
    User {
        /// The user's id or any name for it.
        user: String,
    },
    /// An account-owned token. Its secret begins with `cfat_`, unless it was created before 2026.
    Account {
        /// The account that owns it.
        account_id: String,
    },
}

/// Which accounts or zones a token reaches.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Scope {
    /// All of them.
    #[default]
    All,
    /// Only these ids.
    Only(BTreeSet<String>),
}

impl Scope {
    pub(super) fn holds(&self, id: &str) -> bool {
        match self {
            Self::All => true,
            Self::Only(ids) => ids.contains(id),
        }
    }
}

/// What was last done to a token.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TokenStatus {
    /// Usable.
    #[default]
    Active,
    /// Switched off by its owner.
    Disabled,
    /// Past its end, whatever `expires_on` says.
    Expired,
}

impl TokenStatus {
    /// The word on the wire.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Active => "active",
            Self::Disabled => "disabled",
            Self::Expired => "expired",
        }
    }
}

/// A token without its secret.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Token {
    /// Whose it is.
    pub kind: TokenKind,
    /// What it may do.
    pub permissions: BTreeSet<Permission>,
    /// In which accounts.
    pub accounts: Scope,
    /// On which zones of these accounts.
    pub zones: Scope,
    /// What was last done to it.
    pub status: TokenStatus,
    /// When it ends.
    pub expires_on: Option<Timestamp>,
    /// When it begins.
    pub not_before: Option<Timestamp>,
}

impl Token {
    /// A user's token with every permission on one account and all its zones.
    #[must_use]
    pub fn all(account_id: &str) -> Self {
        Self {
            kind: TokenKind::User { user: "user-1".to_owned() },
            permissions: Permission::ALL.into(),
            accounts: Scope::Only([account_id.to_owned()].into()),
            zones: Scope::All,
            status: TokenStatus::Active,
            expires_on: None,
            not_before: None,
        }
    }

    /// An account-owned token with every permission on that account.
    #[must_use]
    pub fn account_owned(account_id: &str) -> Self {
        Self { kind: TokenKind::Account { account_id: account_id.to_owned() }, ..Self::all(account_id) }
    }

    /// The same with only these permissions.
    #[must_use]
    pub fn with_permissions(mut self, permissions: impl IntoIterator<Item = Permission>) -> Self {
        self.permissions = permissions.into_iter().collect();
        self
    }

    pub(super) fn grants(&self, permission: Permission) -> bool {
        let including = match permission {
            Permission::Read(group) if *group == products::networks::PERMISSION => {
                Some(Permission::TunnelRead)
            }
            Permission::Edit(group) if *group == products::networks::PERMISSION => {
                Some(Permission::TunnelEdit)
            }
            Permission::Read(group) | Permission::Edit(group)
                if *group == OF_ACCOUNTS && self.zones != Scope::All =>
            {
                None
            }
            Permission::Read(group) if *group == OF_ACCOUNTS => Some(Permission::Read(&OF_ZONES)),
            Permission::Edit(group) if *group == OF_ACCOUNTS => Some(Permission::Edit(&OF_ZONES)),
            _ => None,
        };
        self.permissions.contains(&permission)
            || including.is_some_and(|wider| self.grants(wider))
            || permission.within().is_some_and(|wider| self.permissions.contains(&wider))
    }

    pub(super) fn reaches_account(&self, account_id: &str) -> bool {
        let own = match &self.kind {
            TokenKind::User { .. } => true,
            TokenKind::Account { account_id: owner } => owner == account_id,
        };
        own && self.accounts.holds(account_id)
    }

    pub(super) fn status_at(&self, now: Timestamp) -> TokenStatus {
        match self.status {
            TokenStatus::Active if self.expires_on.is_some_and(|end| end <= now) => TokenStatus::Expired,
            status => status,
        }
    }

    pub(super) fn is_usable_at(&self, now: Timestamp) -> bool {
        self.status_at(now) == TokenStatus::Active && self.not_before.is_none_or(|begin| begin <= now)
    }
}
