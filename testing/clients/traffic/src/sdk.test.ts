// Cloudflare's TypeScript SDK reads back the samples of load balancers, notifications, Logpush and Hyperdrive.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import Cloudflare from 'cloudflare';
import { account, apiURL, applySynced, createToken, eventually, fixture, has, kubectl, reports, shown } from './sandbox.js';

const client = new Cloudflare({ baseURL: apiURL, apiToken: await createToken('sdk'), maxRetries: 0 });
const inAccount = { account_id: account };
const inZone = { zone_id: '' };

const tunnelID = () => kubectl('get', 'tunnel/edge', '--output=jsonpath={.status.tunnelID}');
const reconcile = (name: string) => kubectl('annotate', '--overwrite', name, `kflare.dev/reconcile-at=${Date.now()}`);

before(async () => {
  // The sandbox serves requests before it has applied every sample.
  await eventually(() => kubectl('get', '--filename', fixture('../../../deploy/samples')));
  const kinds = 'loadbalancermonitors,loadbalancerpools,loadbalancers,healthchecks,notificationpolicies,notificationwebhooks,logpushjobs,hyperdrives';
  for (const name of kubectl('get', kinds, '--output=name').trim().split('\n')) await reports(name, 'Synced');
  inZone.zone_id = shown('zone/example-com', 'zoneID');
});

test('a load balancer with its pools and their monitor', async () => {
  const { monitors, pools } = client.loadBalancers;
  const monitor = shown('loadbalancermonitor/app', 'monitorID');
  has(await monitors.get(monitor, inAccount), {
    description: 'app', type: 'https', path: '/healthz', header: { Host: ['app.example.com'] }, expected_codes: '200', interval: 60,
  });
  const edge = await pools.get(shown('loadbalancerpool/edge', 'poolID'), inAccount);
  has(edge, { name: 'edge', monitor, check_regions: ['WEU'], enabled: true });
  assert.deepEqual(edge.origins?.map(({ address }) => address), [`${tunnelID()}.cfargotunnel.com`]);
  const servers = shown('loadbalancerpool/servers', 'poolID');
  has(await client.loadBalancers.get(shown('loadbalancer/balanced', 'loadBalancerID'), inZone), {
    name: 'balanced.example.com', default_pools: [servers], fallback_pool: servers, proxied: true, steering_policy: 'off',
  });
});

test('kflare undoes an edit of a pool, but keeps a drain and what has no field', async () => {
  const [{ pools }, id] = [client.loadBalancers, shown('loadbalancerpool/servers', 'poolID')];
  const kept = { enabled: false, latitude: 50, longitude: 8 };
  await pools.edit(id, { ...inAccount, ...kept, check_regions: ['ENAM'] });
  reconcile('loadbalancerpool/servers');
  await eventually(async () => has(await pools.get(id, inAccount), { ...kept, check_regions: ['WEU'] }));
});

test('a health check', async () => {
  const check = await client.healthchecks.get(shown('healthcheck/www', 'healthCheckID'), inZone);
  has(check, { name: 'www', address: 'www.example.com', type: 'HTTPS', suspended: false });
  has(check.http_config ?? {}, { path: '/healthz', port: 443 });
});

test('a notification and a webhook', async () => {
  has(await client.alerting.policies.get(shown('notificationpolicy/tunnel-down', 'policyID'), inAccount), {
    alert_type: 'tunnel_health_event',
    enabled: true,
    mechanisms: { email: [{ id: 'ops@example.com' }] },
    filters: { new_status: ['TUNNEL_STATUS_TYPE_DOWN'], tunnel_id: [tunnelID()] },
  });
  const webhook = await client.alerting.destinations.webhooks.get(shown('notificationwebhook/on-call', 'webhookID'), inAccount);
  has(webhook, { name: 'On call', url: 'https://alerts.example.com/cloudflare', type: 'generic' });
});

test('a Logpush job', async () => {
  const job = await client.logpush.jobs.get(Number(shown('logpushjob/audit', 'jobID')), inAccount);
  has(job ?? {}, { name: 'audit', dataset: 'audit_logs', enabled: true });
  assert.match(job?.destination_conf ?? '', /^r2:\/\/logs\/\{DATE\}\?.*secret-access-key=replace-key$/);
  assert.deepEqual(job?.output_options?.field_names, ['When', 'ActorEmail', 'ActionType']);
});

test('a Hyperdrive and its binding', async () => {
  const id = shown('hyperdrive/shop', 'hyperdriveID');
  const { name, origin } = await client.hyperdrive.configs.get(id, inAccount);
  assert.deepEqual({ name, ...origin }, { name: 'shop', scheme: 'postgres', host: 'db.example.com', port: 5432, database: 'shop', user: 'worker' });
  await applySynced('worker.yaml');
  const { bindings } = await client.workers.scripts.scriptAndVersionSettings.get('shop', inAccount);
  assert.deepEqual(bindings, [{ type: 'hyperdrive', name: 'SHOP', id }]);
});

test('tiered cache and Argo', async () => {
  await applySynced('settings.yaml');
  for (const setting of [client.argo.tieredCaching, client.cache.smartTieredCache, client.argo.smartRouting]) {
    assert.equal((await setting.get(inZone)).value, 'on');
  }
});
