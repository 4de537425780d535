// workerd runs Workers exactly as kflare uploaded them.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import { type Miniflare, type Request, Response, type WorkerOptions } from 'miniflare';
import { ask, bucketID, withWorkers } from './runtime.js';
import { applySynced, eventually, kubectl, reports, shown, storedWorker } from './sandbox.js';

before(async () => {
  await applySynced('storage.yaml');
  await applySynced('workers.yaml');
});

/** A Worker that finds the storage by the IDs in the resources' status, so a binding to other storage finds no data. */
function storageWorker(consumed: unknown[]): WorkerOptions {
  const report = async (request: Request) => {
    consumed.push(await request.json());
    return new Response();
  };
  return {
    name: 'storage',
    routes: ['localhost/fill'],
    modules: true,
    script: `export default {
      async fetch(request, env) {
        await env.KV.put("key", "from KV");
        await env.R2.put("key", "from R2");
        await env.D1.exec("CREATE TABLE notes AS SELECT 'from D1' AS text");
        return new Response("filled");
      },
      queue: (batch, env) => env.REPORT.fetch("http://localhost/", { method: "POST", body: JSON.stringify(batch.messages[0].body) }),
    };`,
    kvNamespaces: { KV: shown('kvnamespace/cache', 'namespaceID') },
    r2Buckets: { R2: bucketID(shown('r2bucket/files', 'bucketName'), 'eu') },
    d1Databases: { D1: shown('d1database/users', 'databaseID') },
    queueConsumers: { 'app-events': { maxBatchSize: 1 } },
    serviceBindings: { REPORT: report },
  };
}

async function fillStorage(runtime: Miniflare): Promise<void> {
  const response = await runtime.dispatchFetch('http://localhost/fill');
  assert.equal(await response.text(), 'filled');
}

test('a Worker with modules of every type answers with the values of its bindings', async () => {
  const consumed: unknown[] = [];
  const use = async (runtime: Miniflare) => {
    await fillStorage(runtime);
    assert.deepEqual(JSON.parse(await ask(runtime)), {
      modules: { esm: 'FROM ESM', commonjs: 'from CommonJS', wasm: 42, text: 'Grüße\r\n--\r\n', data: [0, 255, 13, 10] },
      nodejsCompat: 'a/b',
      plainText: 'a "quoted" \\ text',
      json: { retries: 3, regions: ['eu', 'us'], nested: { enabled: true } },
      secret: 'pässword\n',
      kv: 'from KV',
      r2: 'from R2',
      d1: 'from D1',
      service: 'from the default export',
      entrypoint: 'from the Admin entrypoint',
    });
    await eventually(() => assert.deepEqual(consumed, ['to the queue']));
  };
  await withWorkers(['app', 'backend'], use, [storageWorker(consumed)]);
});

test('a service worker answers with the values of its bindings, also after its Secret changes', async () => {
  const answer = () =>
    withWorkers(
      ['classic'],
      async (runtime) => {
        await fillStorage(runtime);
        return JSON.parse(await ask(runtime));
      },
      [storageWorker([])],
    );
  assert.deepEqual(await answer(), ['hello', 'first', 'from KV']);
  const previous = await storedWorker('classic');
  kubectl('patch', 'secret/classic', '--type=merge', '--patch', '{"stringData": {"token": "second"}}');
  await eventually(async () => assert.notDeepEqual(await storedWorker('classic'), previous));
  assert.deepEqual(await answer(), ['hello', 'second', 'from KV']);
});

test('the Workers in deploy/samples run', async () => {
  await reports('workerscript/hello', 'Synced');
  assert.equal(await withWorkers(['hello'], ask), 'Hello from kflare');
  await reports('workerscript/counter', 'Synced');
  await withWorkers(['counter'], async (runtime) => {
    const key = { 'x-api-key': 'replace-with-a-random-key' };
    assert.deepEqual([await ask(runtime, key), await ask(runtime, key)], ['Visits today: 1', 'Visits today: 2']);
    await assert.rejects(ask(runtime), /Forbidden/);
  });
});
