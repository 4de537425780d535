# Applied on top of deploy/samples.
apiVersion: v1
kind: Secret
metadata: {name: sso}
stringData: {secret: the-client-secret}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessIdentityProvider
metadata: {name: sso}
spec:
  accountRef: {name: main}
  name: SSO
  type: oidc
  clientSecretRef: {name: sso, key: secret}
  config:
    clientID: kflare
    authURL: https://sso.example.com/auth
    tokenURL: https://sso.example.com/token
    certsURL: https://sso.example.com/keys
    scopes: [openid, email]
    pkceEnabled: true
---
apiVersion: kflare.dev/v1alpha1
kind: AccessGroup
metadata: {name: every-rule}
spec:
  accountRef: {name: main}
  name: Every rule
  # The test adds linkedAppToken, which needs an application's ID.
  include:
    - anyValidServiceToken: {}
    - authContext: {id: context, acID: c1, identityProviderRef: {name: sso}}
    - authMethod: {authMethod: mfa}
    - azureAD: {id: engineers, identityProviderRef: {name: sso}}
    - certificate: {}
    - cloudflareAccountMember: {accountID: 0123456789abcdef0123456789abcdef}
    - commonName: {commonName: ci}
    - devicePosture: {integrationUID: 0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f}
    - email: {email: ada@example.com}
    - emailDomain: {domain: example.com}
    - emailList: {id: 0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f}
    - everyone: {}
    - externalEvaluation: {evaluateURL: "https://example.com/check", keysURL: "https://example.com/keys"}
    - geo: {countryCode: DE}
    - githubOrganization: {name: acme, team: ops, identityProviderRef: {name: sso}}
    - group: {groupRef: {name: admins}}
    - gsuite: {email: ops@example.com, identityProviderRef: {name: sso}}
    - ip: {ip: 192.0.2.0/24}
    - ipList: {id: 0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f}
    - loginMethod: {identityProviderRef: {name: sso}}
    - oidc: {claimName: role, claimValue: admin, identityProviderRef: {name: sso}}
    - okta: {name: ops, identityProviderRef: {name: sso}}
    - saml: {attributeName: role, attributeValue: admin, identityProviderRef: {name: sso}}
    - serviceToken: {tokenRef: {name: ci}}
    - userRiskScore: {userRiskScore: [low]}
---
apiVersion: kflare.dev/v1alpha1
kind: AccessPolicy
metadata: {name: approved}
spec:
  accountRef: {name: main}
  name: Approved
  decision: allow
  include: [{group: {groupRef: {name: every-rule}}}]
  require: [{geo: {countryCode: DE}}]
  exclude: [{email: {email: eve@example.com}}]
  sessionDuration: 30m
  approvalRequired: true
  approvalGroups: [{approvalsNeeded: 1, emailAddresses: [root@example.com]}]
  purposeJustificationRequired: true
---
apiVersion: kflare.dev/v1alpha1
kind: AccessApplication
metadata: {name: billing}
spec:
  accountRef: {name: main}
  name: Billing
  domain: billing.example.com
  destinations: [{uri: example.com/billing}]
  policies: [{policyRef: {name: staff}}, {policyRef: {name: approved}}]
  allowedIdps: [{identityProviderRef: {name: sso}}]
  autoRedirectToIdentity: true
  appLauncherVisible: false
  corsHeaders: {allowedOrigins: ["https://example.com"], allowedMethods: [GET], maxAge: 60}
