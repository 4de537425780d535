// Generated from kinds/access_group.toml (sha256 a76b81e2b0d30ab1a2227d9c56161bcfcfcad2220ca4aef80fb3e26902abfcfb) by kindgen, do not edit.
//! The metadata of AccessGroup.

use crate::Reason;
use crate::table::*;

/// A set of Access rules that policies share.
pub(crate) static KIND: Kind = Kind {
    name: "AccessGroup",
    plural: "accessgroups",
    singular: "accessgroup",
    short_names: &["cfaccessgroup"],
    scope: Scope::Namespaced,
    lifecycle: Lifecycle::Managed,
    grouping: Grouping::ParentList,
    references: &[
        Reference {
            field: "accountRef",
            kind: "CloudflareAccount",
            parent: true,
            optional: false,
            same_account: false,
            blocks_deletion: true,
            grants: None,
            by_name: None,
            by_id: None,
            not_found: Reason::AccountNotFound,
            not_ready: Reason::AccountNotReady,
        },
        Reference {
            field: "include[].group.groupRef",
            kind: "AccessGroup",
            parent: false,
            optional: true,
            same_account: true,
            blocks_deletion: true,
            grants: Some("allowedNamespaces"),
            by_name: None,
            by_id: Some("id"),
            not_found: Reason::AccessGroupNotFound,
            not_ready: Reason::AccessGroupNotReady,
        },
        Reference {
            field: "require[].group.groupRef",
            kind: "AccessGroup",
            parent: false,
            optional: true,
            same_account: true,
            blocks_deletion: true,
            grants: Some("allowedNamespaces"),
            by_name: None,
            by_id: Some("id"),
            not_found: Reason::AccessGroupNotFound,
            not_ready: Reason::AccessGroupNotReady,
        },
        Reference {
            field: "exclude[].group.groupRef",
            kind: "AccessGroup",
            parent: false,
            optional: true,
            same_account: true,
            blocks_deletion: true,
            grants: Some("allowedNamespaces"),
            by_name: None,
            by_id: Some("id"),
            not_found: Reason::AccessGroupNotFound,
            not_ready: Reason::AccessGroupNotReady,
        },
    ],
    inputs: &[],
    secret: None,
    issued: None,
    shape: Shape::Object,
    routes: Routes {
        collection: "/accounts/{parent}/access/groups",
        item: "/accounts/{parent}/access/groups/{id}",
        update: Update::Put,
        upsert: false,
        batch: None,
        list: Some(Paging::Pages(1000)),
        read_by_list: false,
        headers: &[],
        lookup: &[],
        filter: &[],
        tombstone: None,
        generated: None,
        before_delete: None,
        parent_in_body: None,
        absent_is_forbidden: false,
        read_only: &["id", "uid", "account_id", "created_at", "updated_at"],
    },
    identity: Identity {
        wire: "/id",
        format: IdFormat::Uuid,
        key: &["name"],
        renames: true,
        created: "/created_at",
        status: "/cloudflareMetadata/groupID",
        spec: None,
        label: Some("kflare.dev/access-group-id"),
        claims: true,
        conflict: Reason::NameConflict,
        fixed_key: false,
        unique: false,
    },
    errors: &[
        ErrorRule {
            on: &[Call::Delete],
            status: Some(409),
            code: None,
            if_set: None,
            reason: Reason::InUse,
            advice: Some("remove it from the applications, policies and groups that use it, or annotate the resource with kflare.dev/deletion-policy: retain"),
            recheck: None,
        },
        ErrorRule {
            on: &[Call::Read, Call::Create, Call::Update, Call::Delete],
            status: Some(403),
            code: Some(9999),
            if_set: None,
            reason: Reason::ZeroTrustNotEnabled,
            advice: Some("open Zero Trust in the Cloudflare dashboard and choose a team name"),
            recheck: None,
        },
    ],
    deletion_warning: None,
    holds_data: false,
    must_be_read: false,
    list_name: None,
    permissions: Permissions {
        read: Permission {
            name: "Access: Organizations, Identity Providers, and Groups: Edit",
            on: GrantedOn::Account,
        },
        create: Some(Permission {
            name: "Access: Organizations, Identity Providers, and Groups: Edit",
            on: GrantedOn::Account,
        }),
        change: Some(Permission {
            name: "Access: Organizations, Identity Providers, and Groups: Edit",
            on: GrantedOn::Account,
        }),
    },
    hosts: None,
    parent_read: None,
    fields: &[
        Field {
            name: "name",
            wire: "/name",
            unset: WhenUnset::Required,
            initial: None,
            immutable: false,
            own_call: None,
            sent: Sent::Always,
            wire_in: None,
            update_header: None,
            write_only: false,
            listed: true,
            form: Form::Verbatim,
        },
        Field {
            name: "include",
            wire: "/include",
            unset: WhenUnset::Required,
            initial: None,
            immutable: false,
            own_call: None,
            sent: Sent::Always,
            wire_in: None,
            update_header: None,
            write_only: false,
            listed: true,
            form: Form::List(&[
                Member {
                    name: "email",
                    wire: "/email",
                    form: Form::Object(&[Member { name: "email", wire: "/email", form: Form::Verbatim }]),
                },
                Member {
                    name: "emailDomain",
                    wire: "/email_domain",
                    form: Form::Object(&[Member { name: "domain", wire: "/domain", form: Form::Verbatim }]),
                },
                Member {
                    name: "emailList",
                    wire: "/email_list",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member { name: "everyone", wire: "/everyone", form: Form::Verbatim },
                Member {
                    name: "group",
                    wire: "/group",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "serviceToken",
                    wire: "/service_token",
                    form: Form::Object(&[Member {
                        name: "tokenID",
                        wire: "/token_id",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "anyValidServiceToken",
                    wire: "/any_valid_service_token",
                    form: Form::Verbatim,
                },
                Member {
                    name: "linkedAppToken",
                    wire: "/linked_app_token",
                    form: Form::Object(&[Member { name: "appUID", wire: "/app_uid", form: Form::Verbatim }]),
                },
                Member {
                    name: "ip",
                    wire: "/ip",
                    form: Form::Object(&[Member { name: "ip", wire: "/ip", form: Form::Verbatim }]),
                },
                Member {
                    name: "ipList",
                    wire: "/ip_list",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "geo",
                    wire: "/geo",
                    form: Form::Object(&[Member {
                        name: "countryCode",
                        wire: "/country_code",
                        form: Form::Verbatim,
                    }]),
                },
                Member { name: "certificate", wire: "/certificate", form: Form::Verbatim },
                Member {
                    name: "commonName",
                    wire: "/common_name",
                    form: Form::Object(&[Member {
                        name: "commonName",
                        wire: "/common_name",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "loginMethod",
                    wire: "/login_method",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "authMethod",
                    wire: "/auth_method",
                    form: Form::Object(&[Member {
                        name: "authMethod",
                        wire: "/auth_method",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "azureAD",
                    wire: "/azureAD",
                    form: Form::Object(&[
                        Member { name: "id", wire: "/id", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "authContext",
                    wire: "/auth_context",
                    form: Form::Object(&[
                        Member { name: "id", wire: "/id", form: Form::Verbatim },
                        Member { name: "acID", wire: "/ac_id", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "githubOrganization",
                    wire: "/github-organization",
                    form: Form::Object(&[
                        Member { name: "name", wire: "/name", form: Form::Verbatim },
                        Member { name: "team", wire: "/team", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "gsuite",
                    wire: "/gsuite",
                    form: Form::Object(&[
                        Member { name: "email", wire: "/email", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "okta",
                    wire: "/okta",
                    form: Form::Object(&[
                        Member { name: "name", wire: "/name", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "oidc",
                    wire: "/oidc",
                    form: Form::Object(&[
                        Member { name: "claimName", wire: "/claim_name", form: Form::Verbatim },
                        Member { name: "claimValue", wire: "/claim_value", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "saml",
                    wire: "/saml",
                    form: Form::Object(&[
                        Member { name: "attributeName", wire: "/attribute_name", form: Form::Verbatim },
                        Member { name: "attributeValue", wire: "/attribute_value", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "cloudflareAccountMember",
                    wire: "/cloudflare_account_member",
                    form: Form::Object(&[Member {
                        name: "accountID",
                        wire: "/account_id",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "devicePosture",
                    wire: "/device_posture",
                    form: Form::Object(&[
                        Member { name: "integrationUID", wire: "/integration_uid", form: Form::Verbatim },
                        Member { name: "accountID", wire: "/account_id", form: Form::Verbatim },
                    ]),
                },
                Member {
                    name: "userRiskScore",
                    wire: "/user_risk_score",
                    form: Form::Object(&[Member {
                        name: "userRiskScore",
                        wire: "/user_risk_score",
                        form: Form::Set { keep_order: false },
                    }]),
                },
                Member {
                    name: "externalEvaluation",
                    wire: "/external_evaluation",
                    form: Form::Object(&[
                        Member { name: "evaluateURL", wire: "/evaluate_url", form: Form::Verbatim },
                        Member { name: "keysURL", wire: "/keys_url", form: Form::Verbatim },
                    ]),
                },
            ]),
        },
        Field {
            name: "require",
            wire: "/require",
            unset: WhenUnset::Required,
            initial: None,
            immutable: false,
            own_call: None,
            sent: Sent::Always,
            wire_in: None,
            update_header: None,
            write_only: false,
            listed: true,
            form: Form::List(&[
                Member {
                    name: "email",
                    wire: "/email",
                    form: Form::Object(&[Member { name: "email", wire: "/email", form: Form::Verbatim }]),
                },
                Member {
                    name: "emailDomain",
                    wire: "/email_domain",
                    form: Form::Object(&[Member { name: "domain", wire: "/domain", form: Form::Verbatim }]),
                },
                Member {
                    name: "emailList",
                    wire: "/email_list",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member { name: "everyone", wire: "/everyone", form: Form::Verbatim },
                Member {
                    name: "group",
                    wire: "/group",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "serviceToken",
                    wire: "/service_token",
                    form: Form::Object(&[Member {
                        name: "tokenID",
                        wire: "/token_id",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "anyValidServiceToken",
                    wire: "/any_valid_service_token",
                    form: Form::Verbatim,
                },
                Member {
                    name: "linkedAppToken",
                    wire: "/linked_app_token",
                    form: Form::Object(&[Member { name: "appUID", wire: "/app_uid", form: Form::Verbatim }]),
                },
                Member {
                    name: "ip",
                    wire: "/ip",
                    form: Form::Object(&[Member { name: "ip", wire: "/ip", form: Form::Verbatim }]),
                },
                Member {
                    name: "ipList",
                    wire: "/ip_list",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "geo",
                    wire: "/geo",
                    form: Form::Object(&[Member {
                        name: "countryCode",
                        wire: "/country_code",
                        form: Form::Verbatim,
                    }]),
                },
                Member { name: "certificate", wire: "/certificate", form: Form::Verbatim },
                Member {
                    name: "commonName",
                    wire: "/common_name",
                    form: Form::Object(&[Member {
                        name: "commonName",
                        wire: "/common_name",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "loginMethod",
                    wire: "/login_method",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "authMethod",
                    wire: "/auth_method",
                    form: Form::Object(&[Member {
                        name: "authMethod",
                        wire: "/auth_method",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "azureAD",
                    wire: "/azureAD",
                    form: Form::Object(&[
                        Member { name: "id", wire: "/id", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "authContext",
                    wire: "/auth_context",
                    form: Form::Object(&[
                        Member { name: "id", wire: "/id", form: Form::Verbatim },
                        Member { name: "acID", wire: "/ac_id", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "githubOrganization",
                    wire: "/github-organization",
                    form: Form::Object(&[
                        Member { name: "name", wire: "/name", form: Form::Verbatim },
                        Member { name: "team", wire: "/team", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "gsuite",
                    wire: "/gsuite",
                    form: Form::Object(&[
                        Member { name: "email", wire: "/email", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "okta",
                    wire: "/okta",
                    form: Form::Object(&[
                        Member { name: "name", wire: "/name", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "oidc",
                    wire: "/oidc",
                    form: Form::Object(&[
                        Member { name: "claimName", wire: "/claim_name", form: Form::Verbatim },
                        Member { name: "claimValue", wire: "/claim_value", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "saml",
                    wire: "/saml",
                    form: Form::Object(&[
                        Member { name: "attributeName", wire: "/attribute_name", form: Form::Verbatim },
                        Member { name: "attributeValue", wire: "/attribute_value", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "cloudflareAccountMember",
                    wire: "/cloudflare_account_member",
                    form: Form::Object(&[Member {
                        name: "accountID",
                        wire: "/account_id",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "devicePosture",
                    wire: "/device_posture",
                    form: Form::Object(&[
                        Member { name: "integrationUID", wire: "/integration_uid", form: Form::Verbatim },
                        Member { name: "accountID", wire: "/account_id", form: Form::Verbatim },
                    ]),
                },
                Member {
                    name: "userRiskScore",
                    wire: "/user_risk_score",
                    form: Form::Object(&[Member {
                        name: "userRiskScore",
                        wire: "/user_risk_score",
                        form: Form::Set { keep_order: false },
                    }]),
                },
                Member {
                    name: "externalEvaluation",
                    wire: "/external_evaluation",
                    form: Form::Object(&[
                        Member { name: "evaluateURL", wire: "/evaluate_url", form: Form::Verbatim },
                        Member { name: "keysURL", wire: "/keys_url", form: Form::Verbatim },
                    ]),
                },
            ]),
        },
        Field {
            name: "exclude",
            wire: "/exclude",
            unset: WhenUnset::Required,
            initial: None,
            immutable: false,
            own_call: None,
            sent: Sent::Always,
            wire_in: None,
            update_header: None,
            write_only: false,
            listed: true,
            form: Form::List(&[
                Member {
                    name: "email",
                    wire: "/email",
                    form: Form::Object(&[Member { name: "email", wire: "/email", form: Form::Verbatim }]),
                },
                Member {
                    name: "emailDomain",
                    wire: "/email_domain",
                    form: Form::Object(&[Member { name: "domain", wire: "/domain", form: Form::Verbatim }]),
                },
                Member {
                    name: "emailList",
                    wire: "/email_list",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member { name: "everyone", wire: "/everyone", form: Form::Verbatim },
                Member {
                    name: "group",
                    wire: "/group",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "serviceToken",
                    wire: "/service_token",
                    form: Form::Object(&[Member {
                        name: "tokenID",
                        wire: "/token_id",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "anyValidServiceToken",
                    wire: "/any_valid_service_token",
                    form: Form::Verbatim,
                },
                Member {
                    name: "linkedAppToken",
                    wire: "/linked_app_token",
                    form: Form::Object(&[Member { name: "appUID", wire: "/app_uid", form: Form::Verbatim }]),
                },
                Member {
                    name: "ip",
                    wire: "/ip",
                    form: Form::Object(&[Member { name: "ip", wire: "/ip", form: Form::Verbatim }]),
                },
                Member {
                    name: "ipList",
                    wire: "/ip_list",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "geo",
                    wire: "/geo",
                    form: Form::Object(&[Member {
                        name: "countryCode",
                        wire: "/country_code",
                        form: Form::Verbatim,
                    }]),
                },
                Member { name: "certificate", wire: "/certificate", form: Form::Verbatim },
                Member {
                    name: "commonName",
                    wire: "/common_name",
                    form: Form::Object(&[Member {
                        name: "commonName",
                        wire: "/common_name",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "loginMethod",
                    wire: "/login_method",
                    form: Form::Object(&[Member { name: "id", wire: "/id", form: Form::Verbatim }]),
                },
                Member {
                    name: "authMethod",
                    wire: "/auth_method",
                    form: Form::Object(&[Member {
                        name: "authMethod",
                        wire: "/auth_method",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "azureAD",
                    wire: "/azureAD",
                    form: Form::Object(&[
                        Member { name: "id", wire: "/id", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "authContext",
                    wire: "/auth_context",
                    form: Form::Object(&[
                        Member { name: "id", wire: "/id", form: Form::Verbatim },
                        Member { name: "acID", wire: "/ac_id", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "githubOrganization",
                    wire: "/github-organization",
                    form: Form::Object(&[
                        Member { name: "name", wire: "/name", form: Form::Verbatim },
                        Member { name: "team", wire: "/team", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "gsuite",
                    wire: "/gsuite",
                    form: Form::Object(&[
                        Member { name: "email", wire: "/email", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "okta",
                    wire: "/okta",
                    form: Form::Object(&[
                        Member { name: "name", wire: "/name", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "oidc",
                    wire: "/oidc",
                    form: Form::Object(&[
                        Member { name: "claimName", wire: "/claim_name", form: Form::Verbatim },
                        Member { name: "claimValue", wire: "/claim_value", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "saml",
                    wire: "/saml",
                    form: Form::Object(&[
                        Member { name: "attributeName", wire: "/attribute_name", form: Form::Verbatim },
                        Member { name: "attributeValue", wire: "/attribute_value", form: Form::Verbatim },
                        Member {
                            name: "identityProviderID",
                            wire: "/identity_provider_id",
                            form: Form::Verbatim,
                        },
                    ]),
                },
                Member {
                    name: "cloudflareAccountMember",
                    wire: "/cloudflare_account_member",
                    form: Form::Object(&[Member {
                        name: "accountID",
                        wire: "/account_id",
                        form: Form::Verbatim,
                    }]),
                },
                Member {
                    name: "devicePosture",
                    wire: "/device_posture",
                    form: Form::Object(&[
                        Member { name: "integrationUID", wire: "/integration_uid", form: Form::Verbatim },
                        Member { name: "accountID", wire: "/account_id", form: Form::Verbatim },
                    ]),
                },
                Member {
                    name: "userRiskScore",
                    wire: "/user_risk_score",
                    form: Form::Object(&[Member {
                        name: "userRiskScore",
                        wire: "/user_risk_score",
                        form: Form::Set { keep_order: false },
                    }]),
                },
                Member {
                    name: "externalEvaluation",
                    wire: "/external_evaluation",
                    form: Form::Object(&[
                        Member { name: "evaluateURL", wire: "/evaluate_url", form: Form::Verbatim },
                        Member { name: "keysURL", wire: "/keys_url", form: Form::Verbatim },
                    ]),
                },
            ]),
        },
    ],
    status: &[StatusField { status: "/cloudflareMetadata/groupID", wire: "/id", json_type: JsonType::Text }],
    ready: Reason::Synced,
    original_reasons: false,
    hooks: crate::hooks::access_group::HOOKS,
};
