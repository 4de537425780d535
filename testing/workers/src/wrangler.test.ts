// kflare leaves a Worker that Wrangler deployed alone until it is told to adopt it, and then keeps its secret.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { ask, withWorkers } from './runtime.js';
import { account, apiURL, control, createToken, eventually, fixture, kubectl, reports, storedWorker } from './sandbox.js';

const WRANGLER = fileURLToPath(new URL('../node_modules/wrangler/bin/wrangler.js', import.meta.url));
/** A command takes a few seconds. This only ends a hang. */
const COMMAND_MS_MAX = 300_000;

const project = mkdtempSync(join(tmpdir(), 'kflare-wrangler-'));
cpSync(fixture('wrangler'), project, { recursive: true });
after(() => rmSync(project, { recursive: true }));

// Nothing is inherited, so Wrangler cannot find a real login or reach any host but the sandbox.
const env = {
  HOME: project,
  CI: 'true',
  CLOUDFLARE_API_BASE_URL: apiURL,
  CLOUDFLARE_API_TOKEN: await createToken('wrangler'),
  CLOUDFLARE_ACCOUNT_ID: account,
  CLOUDFLARE_CF_FETCH_ENABLED: 'false',
  WRANGLER_SEND_METRICS: 'false',
  WRANGLER_SEND_ERROR_REPORTS: 'false',
  // The banner includes a check for a newer version.
  WRANGLER_HIDE_BANNER: 'true',
};

function wrangler(words: string[], input = ''): string {
  const options = { cwd: project, env, input, encoding: 'utf8', timeout: COMMAND_MS_MAX } as const;
  return execFileSync(process.execPath, [WRANGLER, ...words], options);
}

// Otherwise the secret would survive whatever kflare uploads.
await control('PATCH', 'switches', { upload_keeps_secrets: false });

const apply = () => kubectl('apply', '--filename', fixture('manifests/legacy.yaml'));
const answer = async () => JSON.parse(await withWorkers(['legacy'], ask));

test('Wrangler deploys a Worker with a secret', async () => {
  wrangler(['deploy']);
  wrangler(['secret', 'put', 'TOKEN'], 'set-with-wrangler');
  assert.deepEqual(await answer(), { code: 'Wrangler', TOKEN: 'set-with-wrangler', STAGE: 'old', DROPPED: 'old' });
});

test('a WorkerScript of the same name reports AlreadyExists, and neither changes nor deletes the Worker', async () => {
  const deployed = await storedWorker('legacy');
  apply();
  await reports('workerscript/legacy', 'AlreadyExists');
  kubectl('delete', 'workerscript/legacy', '--timeout=120s');
  assert.deepEqual(await storedWorker('legacy'), deployed);
});

test('adoption replaces the code and variables, and keeps the secret, cron trigger and logging', async () => {
  apply();
  await reports('workerscript/legacy', 'AlreadyExists');
  kubectl('annotate', 'workerscript/legacy', 'kflare.dev/adoption-policy=adopt');
  await reports('workerscript/legacy', 'Synced');
  assert.deepEqual(await answer(), { code: 'kflare', TOKEN: 'set-with-wrangler', STAGE: 'new' });
  const { schedules, observability } = await storedWorker('legacy');
  assert.deepEqual([schedules, observability?.enabled], [['0 3 * * *'], true]);
  assert.deepEqual(JSON.parse(wrangler(['secret', 'list'])), [{ name: 'TOKEN', type: 'secret_text' }]);
});

test('the next reconcile reverts a later deploy with Wrangler, and the secret survives both', async () => {
  wrangler(['deploy']);
  // An edit that leaves the upload as it is, in place of waiting for a drift check.
  kubectl('patch', 'workerscript/legacy', '--type=merge', '--patch', '{"spec": {"crons": []}}');
  await eventually(async () => assert.deepEqual((await storedWorker('legacy')).schedules, []));
  await reports('workerscript/legacy', 'Synced');
  assert.deepEqual(await answer(), { code: 'kflare', TOKEN: 'set-with-wrangler', STAGE: 'new' });
});
