// Cloudflare's TypeScript SDK reads back what kflare made from the manifests.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import Cloudflare from 'cloudflare';
import { account, apiURL, applySynced, createToken, kubectl, reports, shown } from './sandbox.js';

const cloudflare = new Cloudflare({ baseURL: apiURL, apiToken: await createToken('sdk'), maxRetries: 0 });
const inAccount = { account_id: account };

before(async () => {
  await applySynced('storage.yaml');
  await applySynced('workers.yaml');
});

/** Asserts that each field of `expected` has that value in `actual`. */
function assertFields<Actual extends object>(actual: Actual | undefined, expected: Partial<Actual>): void {
  assert.deepEqual(actual, { ...actual, ...expected });
}

async function all<Item>(pages: AsyncIterable<Item>): Promise<Item[]> {
  const items: Item[] = [];
  for await (const item of pages) items.push(item);
  return items;
}

test('KVNamespace', async () => {
  const id = shown('kvnamespace/cache', 'namespaceID');
  assertFields(await cloudflare.kv.namespaces.get(id, inAccount), { id, title: 'App cache' });
  const listed = await all(cloudflare.kv.namespaces.list(inAccount));
  assertFields(listed.find(({ title }) => title === 'App cache'), { id });
});

test('R2Bucket', async () => {
  const bucket = await cloudflare.r2.buckets.get('app-files', { ...inAccount, 'cf-r2-jurisdiction': 'eu' });
  assertFields(bucket, { name: 'app-files', jurisdiction: 'eu', storage_class: 'InfrequentAccess' });
  await assert.rejects(cloudflare.r2.buckets.get('app-files', inAccount), Cloudflare.NotFoundError);
  await reports('r2bucket/media', 'Synced');
  const { buckets } = await cloudflare.r2.buckets.list(inAccount);
  assert.deepEqual(buckets?.map(({ name }) => name), ['media']);
});

test('D1Database', async () => {
  const uuid = shown('d1database/users', 'databaseID');
  const database = await cloudflare.d1.database.get(uuid, inAccount);
  assertFields(database, { uuid, name: 'app-users', jurisdiction: 'eu', read_replication: { mode: 'auto' } });
  const listed = await all(cloudflare.d1.database.list({ ...inAccount, name: 'app-users' }));
  assert.deepEqual(listed.map((each) => each.uuid), [uuid]);
});

test('Queue', async () => {
  const id = shown('queue/events', 'queueID');
  const queue = await cloudflare.queues.get(id, inAccount);
  assertFields(queue, { queue_name: 'app-events', producers: [{ type: 'worker', script: 'app' }] });
  assertFields(queue.settings, { delivery_delay: 7, message_retention_period: 3600 });
  const listed = await all(cloudflare.queues.list(inAccount));
  assertFields(listed.find(({ queue_name }) => queue_name === 'app-events'), { queue_id: id });
});

test('WorkerScript', async () => {
  const { scripts } = cloudflare.workers;
  const listed = await all(scripts.list(inAccount));
  assertFields(listed.find(({ id }) => id === 'app'), { etag: shown('workerscript/app', 'etag'), has_modules: true });
  const settings = await scripts.scriptAndVersionSettings.get('app', inAccount);
  assertFields(settings, { compatibility_date: '2025-09-01', compatibility_flags: ['nodejs_compat'] });
  assertFields(settings.observability ?? undefined, { enabled: true, head_sampling_rate: 0.25 });
  const binding = (name: string) => settings.bindings?.find((each) => each.name === name);
  assertFields(binding('KV'), { type: 'kv_namespace', namespace_id: shown('kvnamespace/cache', 'namespaceID') });
  assertFields(binding('R2'), { type: 'r2_bucket', bucket_name: 'app-files', jurisdiction: 'eu' });
  assertFields(binding('D1'), { type: 'd1', database_id: shown('d1database/users', 'databaseID') });
  assertFields(binding('QUEUE'), { type: 'queue', queue_name: 'app-events' });
  assertFields(binding('ADMIN'), { type: 'service', service: 'backend', entrypoint: 'Admin' });
  assert.deepEqual(await all(scripts.secrets.list('app', inAccount)), [{ name: 'SECRET', type: 'secret_text' }]);
  const { schedules } = await scripts.schedules.get('app', inAccount);
  assert.deepEqual(schedules.map(({ cron }) => cron), ['*/5 * * * *']);
});

test('the code of a WorkerScript', async () => {
  const { scripts } = cloudflare.workers;
  const form = await (await scripts.content.get('app', inAccount)).formData();
  const wasm = Buffer.from(await (form.get('add.wasm') as File).arrayBuffer());
  assert.equal(wasm.toString('base64'), kubectl('get', 'configmap/app', '--output=jsonpath={.binaryData.add\\.wasm}'));
  const script = kubectl('get', 'workerscript/classic', '--output=jsonpath={.spec.script}');
  assert.equal(await scripts.get('classic', inAccount), script);
});

test('WorkerRoute', async () => {
  const inZone = { zone_id: shown('zone/example-com', 'zoneID') };
  const id = shown('workerroute/app', 'routeID');
  assertFields(await cloudflare.workers.routes.get(id, inZone), { pattern: 'app.example.com/*', script: 'app' });
  const listed = await all(cloudflare.workers.routes.list(inZone));
  const exempt = listed.find(({ pattern }) => pattern === 'app.example.com/static/*');
  assert.deepEqual([exempt?.id, exempt?.script ?? null], [shown('workerroute/static', 'routeID'), null]);
});

test('IPList', async () => {
  // More than the 25 items of one page.
  const hosts = Array.from({ length: 60 }, (_, index) => ({ ip: `192.0.2.${index}`, comment: `host ${index}` }));
  const items = [...hosts, { ip: '2001:DB8:0::/48', comment: 'range' }];
  kubectl('patch', 'iplist/office', '--type=merge', '--patch', JSON.stringify({ spec: { items } }));
  await reports('iplist/office', 'Synced');
  const id = shown('iplist/office', 'listID');
  const list = await cloudflare.rules.lists.get(id, inAccount);
  assertFields(list, { name: 'office', kind: 'ip', description: 'Office networks' });
  const stored = await all(cloudflare.rules.lists.items.list(id, inAccount));
  assert.deepEqual(
    stored.map((item) => `${'ip' in item && item.ip} ${item.comment}`).sort(),
    [...hosts.map(({ ip, comment }) => `${ip} ${comment}`), '2001:db8::/48 range'].sort(),
  );
});
