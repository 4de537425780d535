// Cloudflare's TypeScript SDK reads back the Access objects that kflare made, and changes some. The tests run in order.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import Cloudflare from 'cloudflare';
import type { ApplicationGetResponse } from 'cloudflare/resources/zero-trust/access/applications/applications';
import type { AccessRule } from 'cloudflare/resources/zero-trust/access/applications/policies';
import { account, apiURL, applySynced, control, createToken, eventually, fixture, has, kubectl, reports, shown } from './sandbox.js';

/** One rule of each of the SDK's types, so that the compiler notices a new one. */
type EveryRule = { [Rule in AccessRule as keyof Rule]: Rule[keyof Rule] };

const cloudflare = new Cloudflare({ baseURL: apiURL, apiToken: await createToken('sdk'), maxRetries: 0 });
const { access, identityProviders, organizations } = cloudflare.zeroTrust;
const inAccount = { account_id: account };
const UNMANAGED = '0a1b2c3d-0a1b-4c2d-8a1b-0a1b2c3d4e5f';
const APPLICATION = 'accessapplication/billing';
const POLICY = 'accesspolicy/approved';
const GROUP = 'accessgroup/every-rule';
const PROVIDER = 'accessidentityprovider/sso';
const TOKEN = 'accessservicetoken/ci';

/** An object with the secrets that no read returns. */
async function stored(product: string, wanted: string) {
  type Secrets = { client_secret?: string; config?: { client_secret?: string }; accepted_versions?: number[] };
  return (await control<{ id: string; json: Secrets }[]>('GET', `objects/${product}`)).find(({ id }) => id === wanted)?.json;
}

async function checkApplication(): Promise<void> {
  const found = await access.applications.get(shown(APPLICATION, 'applicationID'), inAccount);
  const application = found as ApplicationGetResponse.SelfHostedApplication;
  has(application, {
    type: 'self_hosted',
    name: 'Billing',
    aud: shown(APPLICATION, 'aud'),
    domain: 'billing.example.com',
    destinations: ['billing.example.com', 'example.com/billing'].map((uri) => ({ type: 'public', uri })),
    allowed_idps: [shown(PROVIDER, 'identityProviderID')],
    auto_redirect_to_identity: true,
    app_launcher_visible: false,
    cors_headers: { allowed_origins: ['https://example.com'], allowed_methods: ['GET'], max_age: 60 },
  });
  assert.deepEqual(application.policies?.map(({ name }) => name), ['Staff', 'Approved']);
}

before(async () => {
  // The sandbox serves requests before it has applied every sample.
  await eventually(() => kubectl('get', '--filename', fixture('../../../deploy/samples')));
  await applySynced('access.yaml');
  await reports('accessapplication/grafana', 'Synced');
});

test('a group with every type of rule', async () => {
  const identity_provider_id = shown(PROVIDER, 'identityProviderID');
  const expected: EveryRule = {
    any_valid_service_token: {},
    auth_context: { id: 'context', ac_id: 'c1', identity_provider_id },
    auth_method: { auth_method: 'mfa' },
    azureAD: { id: 'engineers', identity_provider_id },
    certificate: {},
    cloudflare_account_member: { account_id: account },
    common_name: { common_name: 'ci' },
    device_posture: { integration_uid: UNMANAGED },
    email: { email: 'ada@example.com' },
    email_domain: { domain: 'example.com' },
    email_list: { id: UNMANAGED },
    everyone: {},
    external_evaluation: { evaluate_url: 'https://example.com/check', keys_url: 'https://example.com/keys' },
    geo: { country_code: 'DE' },
    'github-organization': { name: 'acme', team: 'ops', identity_provider_id },
    group: { id: shown('accessgroup/admins', 'groupID') },
    gsuite: { email: 'ops@example.com', identity_provider_id },
    ip: { ip: '192.0.2.0/24' },
    ip_list: { id: UNMANAGED },
    linked_app_token: { app_uid: shown('accessapplication/grafana', 'applicationID') },
    login_method: { id: identity_provider_id },
    oidc: { claim_name: 'role', claim_value: 'admin', identity_provider_id },
    okta: { name: 'ops', identity_provider_id },
    saml: { attribute_name: 'role', attribute_value: 'admin', identity_provider_id },
    service_token: { token_id: shown(TOKEN, 'tokenID') },
    user_risk_score: { user_risk_score: ['low'] },
  };
  const value = { linkedAppToken: { appUID: expected.linked_app_token.app_uid } };
  kubectl('patch', GROUP, '--type=json', '--patch', JSON.stringify([{ op: 'add', path: '/spec/include/-', value }]));
  await reports(GROUP, 'Synced');
  const { include = [] } = await access.groups.get(shown(GROUP, 'groupID'), inAccount);
  const found = Object.assign({}, ...include);
  // Cloudflare adds the organization's ID, which the SDK's type lacks.
  delete found['github-organization'].id;
  assert.deepEqual(found, expected);
});

test('a policy', async () => {
  has(await access.policies.get(shown(POLICY, 'policyID'), inAccount), {
    name: 'Approved',
    decision: 'allow',
    include: [{ group: { id: shown(GROUP, 'groupID') } }],
    require: [{ geo: { country_code: 'DE' } }],
    exclude: [{ email: { email: 'eve@example.com' } }],
    session_duration: '30m',
    approval_required: true,
    approval_groups: [{ approvals_needed: 1, email_addresses: ['root@example.com'] }],
    purpose_justification_required: true,
    app_count: 1,
  });
});

test('an application and its team', async () => {
  await checkApplication();
  has(await organizations.list(inAccount), { auth_domain: `${shown(APPLICATION, 'teamName')}.cloudflareaccess.com` });
});

test('an identity provider, whose secret is sent but not returned', async () => {
  const id = shown(PROVIDER, 'identityProviderID');
  has(await identityProviders.get(id, inAccount), {
    name: 'SSO',
    type: 'oidc',
    config: {
      client_id: 'kflare',
      auth_url: 'https://sso.example.com/auth',
      token_url: 'https://sso.example.com/token',
      certs_url: 'https://sso.example.com/keys',
      scopes: ['openid', 'email'],
      pkce_enabled: true,
      redirect_url: shown(PROVIDER, 'redirectURL'),
    },
  });
  assert.equal((await stored('access-identity-provider', id))?.config?.client_secret, 'the-client-secret');
});

test('a service token and its Secret', async () => {
  const id = shown(TOKEN, 'tokenID');
  const { data } = JSON.parse(kubectl('get', 'secret/ci', '--output=json'));
  const expires_at = shown(TOKEN, 'expiresAt');
  has(await access.serviceTokens.get(id, inAccount), { name: 'ci', client_id: atob(data.CF_ACCESS_CLIENT_ID), expires_at });
  assert.equal((await stored('access-service-token', id))?.client_secret, atob(data.CF_ACCESS_CLIENT_SECRET));
});

test('the SDK creates, rotates, refreshes, lists and deletes a token', async () => {
  const { id = '', client_secret } = await access.serviceTokens.create({ ...inAccount, name: 'sdk' });
  const overlap = { ...inAccount, previous_client_secret_expires_at: '2100-01-01T00:00:00Z' };
  assert.notEqual((await access.serviceTokens.rotate(id, overlap)).client_secret, client_secret);
  await access.serviceTokens.refresh(id, inAccount);
  assert.deepEqual((await stored('access-service-token', id))?.accepted_versions, [1, 2]);
  const names = [];
  for await (const { name } of access.serviceTokens.list({ ...inAccount, per_page: 1 })) names.push(name);
  assert.deepEqual(names.sort(), ['ci', 'sdk']);
  await access.serviceTokens.delete(id, inAccount);
  await assert.rejects(access.serviceTokens.get(id, inAccount), Cloudflare.NotFoundError);
});

test('the SDK cannot duplicate an application, or delete what is in use', async () => {
  const twin = access.applications.create({ ...inAccount, type: 'self_hosted', domain: 'billing.example.com' });
  await assert.rejects(twin, Cloudflare.ConflictError);
  await assert.rejects(access.policies.delete(shown(POLICY, 'policyID'), inAccount), Cloudflare.ConflictError);
  await assert.rejects(access.groups.delete(shown(GROUP, 'groupID'), inAccount), Cloudflare.ConflictError);
  await assert.rejects(access.serviceTokens.delete(shown(TOKEN, 'tokenID'), inAccount), Cloudflare.BadRequestError);
});

test('kflare closes an application that the SDK opened', async () => {
  const { id = '' } = await access.policies.create({ ...inAccount, name: 'Open', decision: 'bypass', include: [{ everyone: {} }] });
  await access.applications.update(shown(APPLICATION, 'applicationID'), {
    ...inAccount,
    type: 'self_hosted',
    domain: 'billing.example.com',
    destinations: [{ uri: 'billing.example.com', overrides: [{ behavior: 'public', path_pattern: '/*' }] }],
    policies: [id],
  });
  kubectl('annotate', APPLICATION, 'kflare.dev/reconcile-at=now');
  await eventually(checkApplication);
  assert.deepEqual(await access.policies.delete(id, inAccount), { id });
});

test('deleting the resources leaves no object', async () => {
  const kinds = 'accessidentityproviders,accessservicetokens,accessgroups,accesspolicies,accessapplications';
  kubectl('delete', kinds, '--all', '--timeout=120s');
  for (const api of [access.applications, access.policies, access.groups, access.serviceTokens, identityProviders]) {
    assert.deepEqual((await api.list(inAccount)).result, []);
  }
});
