// kflare leaves a Worker that Wrangler deployed alone until it is told to adopt it, and then keeps its secret.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ask, withWorkers } from './runtime.js';
import { account, control, createToken, eventually, fixture, kubectl, reports, storedWorker } from './sandbox.js';
import { wranglerIn } from './wrangler.js';

const wrangler = wranglerIn('wrangler', account, await createToken('wrangler'));

// Otherwise the secret would survive whatever kflare uploads.
await control('PATCH', 'switches', { upload_keeps_secrets: false });

const apply = () => kubectl('apply', '--filename', fixture('manifests/legacy.yaml'));
const answer = async () => JSON.parse(await withWorkers(['legacy'], ask));

test('Wrangler deploys a Worker with a secret', async () => {
  await wrangler(['deploy']);
  await wrangler(['secret', 'put', 'TOKEN'], 'set-with-wrangler');
  assert.deepEqual(await answer(), { code: 'Wrangler', TOKEN: 'set-with-wrangler', STAGE: 'old', UNNAMED: 'old' });
});

test('a WorkerScript of the same name reports AlreadyExists, and neither changes nor deletes the Worker', async () => {
  const deployed = await storedWorker('legacy');
  apply();
  await reports('workerscript/legacy', 'AlreadyExists');
  kubectl('delete', 'workerscript/legacy', '--timeout=120s');
  assert.deepEqual(await storedWorker('legacy'), deployed);
});

test('adoption replaces what the spec names, and keeps the other variable, secret, cron trigger and logging', async () => {
  apply();
  await reports('workerscript/legacy', 'AlreadyExists');
  kubectl('annotate', 'workerscript/legacy', 'kflare.dev/adoption-policy=adopt');
  await reports('workerscript/legacy', 'Synced');
  assert.deepEqual(await answer(), { code: 'kflare', TOKEN: 'set-with-wrangler', STAGE: 'new', UNNAMED: 'old' });
  const { schedules, observability } = await storedWorker('legacy');
  assert.deepEqual([schedules, observability?.enabled], [['0 3 * * *'], true]);
  assert.deepEqual(JSON.parse(await wrangler(['secret', 'list'])), [{ name: 'TOKEN', type: 'secret_text' }]);
});

test('the next reconcile reverts a later deploy with Wrangler, and the secret survives both', async () => {
  await wrangler(['deploy']);
  // An edit that leaves the upload as it is, in place of waiting for a drift check.
  kubectl('patch', 'workerscript/legacy', '--type=merge', '--patch', '{"spec": {"crons": []}}');
  await eventually(async () => assert.deepEqual((await storedWorker('legacy')).schedules, []));
  await reports('workerscript/legacy', 'Synced');
  assert.deepEqual(await answer(), { code: 'kflare', TOKEN: 'set-with-wrangler', STAGE: 'new', UNNAMED: 'old' });
});
