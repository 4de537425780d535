// Cloudflare's TypeScript SDK reads back the tokens and private routes that kflare made, and uses the tokens.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { before, test } from 'node:test';
import Cloudflare from 'cloudflare';
import { account, apiURL, applySynced, createToken, eventually, fixture, has, kubectl, reports, shown } from './sandbox.js';

const client = (apiToken: string) => new Cloudflare({ baseURL: apiURL, apiToken, maxRetries: 0 });
const owner = client(await createToken('sdk'));
const { routes, hostnameRoutes, virtualNetworks } = owner.zeroTrust.networks;
const inAccount = { account_id: account };
const zones: Record<string, string> = {};

const entry = (secret: string, key: string) =>
  Buffer.from(kubectl('get', `secret/${secret}`, `--output=jsonpath={.data.${key}}`), 'base64').toString();

/** The actions that a token is allowed, out of the same list for every token. */
async function allowed(secret: string): Promise<string[]> {
  const user = client(entry(secret, 'CF_API_TOKEN'));
  const actions: Record<string, () => PromiseLike<unknown>> = {
    'list databases': () => user.d1.database.list(inAccount),
    'create a database': () => user.d1.database.create({ ...inAccount, name: secret }),
    'list buckets': () => user.r2.buckets.list(inAccount),
    'list tokens': () => user.accounts.tokens.list(inAccount),
  };
  for (const [name, zone_id] of Object.entries(zones)) {
    actions[`get ${name}`] = () => user.zones.get({ zone_id });
    actions[`read DNS of ${name}`] = () => user.dns.records.list({ zone_id });
    actions[`write DNS of ${name}`] = () => user.dns.records.create({ zone_id, type: 'A', name: secret, content: '192.0.2.1', ttl: 1 });
  }
  const done = [];
  for (const [name, action] of Object.entries(actions)) {
    try {
      await action();
      done.push(name);
    } catch (error) {
      assert.ok(error instanceof Cloudflare.APIError && [401, 403].includes(error.status), `${name}: ${error}`);
    }
  }
  return done;
}

before(async () => {
  // The sandbox serves requests before it has applied every sample.
  await eventually(() => kubectl('get', '--filename', fixture('../../../deploy/samples')));
  for (const name of ['apitoken/cert-manager', 'tunnelroute/services', 'tunnelhostnameroute/wiki']) await reports(name, 'Synced');
  zones['example.com'] = shown('zone/example-com', 'zoneID');
  zones['example.net'] = (await owner.zones.create({ account: { id: account }, name: 'example.net' })).id;
});

test('the private routes and their virtual network are read back', async () => {
  const tunnel_id = shown('tunnel/edge', 'tunnelID');
  const virtual_network_id = shown('virtualnetwork/staging', 'virtualNetworkID');
  has(await virtualNetworks.get(virtual_network_id, inAccount), { name: 'staging', is_default_network: false });
  const route = await routes.get(shown('tunnelroute/services', 'routeID'), inAccount);
  has(route, { network: '10.96.0.0/12', tunnel_id, virtual_network_id, comment: 'Services' });
  has(await hostnameRoutes.get(shown('tunnelhostnameroute/wiki', 'routeID'), inAccount), { hostname: 'wiki.internal', tunnel_id });
});

test("cert-manager's token can do what it names and nothing else", async () => {
  const token = await owner.accounts.tokens.get(shown('apitoken/cert-manager', 'tokenID'), inAccount);
  has(token, { status: 'active', expires_on: shown('apitoken/cert-manager', 'expiresAt') });
  assert.deepEqual(await allowed('cert-manager'), ['get example.com', 'read DNS of example.com', 'write DNS of example.com']);
});

test('each permission of a token applies only to its own zone, and none survives the grant', async () => {
  const grant = { zones: Object.keys(zones), permissions: ['DNS Read', 'DNS Write'], buckets: ['*'], accountPermissions: ['D1 Read'] };
  const grants = (tokenGrants: object[]) =>
    kubectl('patch', 'cloudflareaccount/tokens', '--type=merge', '--patch', JSON.stringify({ spec: { tokenGrants } }));
  grants([{ ...grant, namespaces: { names: ['default'] } }]);
  await applySynced('tokens.yaml');
  assert.deepEqual(await allowed('mixed'), ['list databases', 'read DNS of example.com', 'read DNS of example.net', 'write DNS of example.net']);

  const token = await owner.accounts.tokens.get(entry('mixed', 'AWS_ACCESS_KEY_ID'), inAccount);
  has(token, { condition: { request_ip: { in: ['127.0.0.0/8'] } } });
  const policy = token.policies?.find(({ resources }) => `com.cloudflare.edge.r2.bucket.${account}_default_media` in resources);
  assert.deepEqual(policy?.permission_groups.map(({ name }) => name), ['Workers R2 Storage Bucket Item Read']);
  assert.equal(entry('mixed', 'AWS_SECRET_ACCESS_KEY'), createHash('sha256').update(entry('mixed', 'CF_API_TOKEN')).digest('hex'));

  grants([]);
  await reports('apitoken/mixed', 'TokenNotGranted');
  assert.deepEqual(await allowed('mixed'), []);
});
