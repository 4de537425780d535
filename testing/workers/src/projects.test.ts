// Wrangler deploys the projects in ../projects. kflare exports and adopts them, and then changes only their code.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import Cloudflare from 'cloudflare';
import { apiURL, applySynced, control, createToken, eventually, fixture, kubectl, reports, setting, storedWorker } from './sandbox.js';
import { temporaryFolder, wranglerIn } from './wrangler.js';

// An account of their own, so that the export has nothing that the other tests manage.
const account_id = 'abcdefabcdefabcdefabcdefabcdefab';
await control('POST', 'accounts', { id: account_id, name: 'Projects' });
const { id: zone_id } = await control<{ id: string }>('POST', 'zones', { account_id, name: 'example.org' });
await control('POST', `zones/${zone_id}/activate`);
const apiToken = await createToken('projects', account_id);
const { workers, queues, durableObjects, dns } = new Cloudflare({ baseURL: apiURL, apiToken, maxRetries: 0 });
const inAccount = { account_id };

const projects = {
  chat: wranglerIn('projects/chat', account_id, apiToken),
  site: wranglerIn('projects/site', account_id, apiToken),
  orders: wranglerIn('projects/orders', account_id, apiToken),
};

/** What the SDK reads of a Worker and its surroundings, except for the members that every upload changes. */
async function readBack(name: string) {
  const { scripts } = workers;
  const entry = (await scripts.list(inAccount)).result.find(({ id }) => id === name);
  const latest = (await scripts.versions.list(name, inAccount)).result.items?.[0]?.id ?? '';
  const download = await scripts.content.get(name, inAccount);
  const files: Record<string, { type: string; text: string }> = {};
  for (const [file, part] of await download.formData()) {
    assert.ok(typeof part !== 'string');
    files[file] = { type: part.type, text: await part.text() };
  }
  return {
    files,
    mainModule: download.headers.get('cf-entrypoint'),
    entry: { ...entry, etag: '', modified_on: '', last_deployed_from: '' },
    settings: await scripts.scriptAndVersionSettings.get(name, inAccount),
    runtime: (await scripts.versions.get(latest, { account_id, script_name: name })).resources.script_runtime,
    schedules: await scripts.schedules.get(name, inAccount),
    subdomain: await scripts.subdomain.get(name, inAccount),
    namespaces: (await durableObjects.namespaces.list(inAccount)).result,
    queues: (await queues.list(inAccount)).result,
    domains: (await workers.domains.list(inAccount)).result,
    records: (await dns.records.list({ zone_id })).result,
    // The API has no call that lists the files.
    assets: (await storedWorker(name)).assets,
  };
}

/** The writes to this account and zone since the last call. */
async function takeWrites(): Promise<string[]> {
  const log = await control<{ method: string; path: string; route: string }[]>('GET', 'log');
  await control('DELETE', 'log');
  const ours = log.filter(({ path }) => path.includes(account_id) || path.includes(zone_id));
  return ours.filter(({ method }) => method !== 'GET').map(({ method, route }) => `${method} ${route}`);
}

test('Wrangler deploys each project twice', async () => {
  await projects.orders(['queues', 'create', 'orders']);
  for (const wrangler of Object.values(projects)) {
    await wrangler(['deploy']);
    // This one uploads a version and deploys it.
    await wrangler(['deploy']);
  }
  const { assets, namespaces, queues, domains } = await readBack('site');
  assert.deepEqual(Object.keys(assets?.files ?? {}), ['/index.html']);
  assert.deepEqual(namespaces.map(({ name }) => name), ['chat_Presence', 'chat_Room']);
  assert.deepEqual(queues.flatMap(({ consumers }) => consumers).map((each) => each?.settings?.batch_size), [25]);
  assert.deepEqual(domains.map(({ service }) => service), ['orders']);
});

test('the export is adopted without a write', async () => {
  await takeWrites();
  kubectl('apply', '--filename', fixture('manifests/projects.yaml'));
  const folder = temporaryFolder();
  const env = { CLOUDFLARE_API_URL: apiURL, CLOUDFLARE_API_TOKEN: apiToken, CLOUDFLARE_ACCOUNT_ID: account_id };
  execFileSync(setting('KFLARE'), ['export', '--account-ref=projects', '--output', folder], { env });
  const applied = kubectl('create', '--output=name', '--kustomize', folder).split('\n');
  const resources = applied.filter((name) => name.includes('.kflare.dev/'));
  assert.deepEqual(
    resources.map((name) => name.split('.')[0]).sort(),
    ['queue', 'queue', 'workercustomdomain', 'workerroute', 'workerscript', 'workerscript', 'workerscript', 'zone'],
  );
  for (const name of resources) await reports(name, 'Synced');
  assert.deepEqual(await takeWrites(), []);
});

for (const name of Object.keys(projects)) {
  test(`a change to the code of ${name} leaves everything else as it was`, async () => {
    const expected = await readBack(name);
    const main = expected.files['index.js'];
    assert.ok(main);
    main.text = main.text.replace('first edition', 'second edition');
    kubectl('patch', `configmap/${name}-code`, '--patch', JSON.stringify({ data: { 'index.js': main.text } }));
    await eventually(async () => assert.match(JSON.stringify((await storedWorker(name)).modules), /second edition/));
    await reports(`workerscript/${name}`, 'Synced');
    assert.deepEqual(await readBack(name), expected);
    assert.deepEqual(await takeWrites(), ['PUT /accounts/{account_id}/workers/scripts/{script_name}']);
  });
}

test('a route and a custom domain name a Worker that only Wrangler deploys, and outlast its next deploy', async () => {
  await projects.chat(['deploy', '--name=unmanaged']);
  const deployed = await storedWorker('unmanaged');
  await applySynced('unmanaged.yaml');
  assert.deepEqual(await storedWorker('unmanaged'), deployed);
  await projects.chat(['deploy', '--name=unmanaged']);
  const { entry, domains } = await readBack('unmanaged');
  assert.deepEqual(entry.routes?.map(({ pattern }) => pattern), ['example.org/chat/*']);
  assert.equal(domains.find(({ hostname }) => hostname === 'chat.example.org')?.service, 'unmanaged');
});
