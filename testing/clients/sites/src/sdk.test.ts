// Cloudflare's TypeScript SDK reads back settings, email, R2, Pages and bulk redirects, and changes some. The tests run in order.
import assert from 'node:assert/strict';
import { before, test } from 'node:test';
import Cloudflare from 'cloudflare';
import type { SubscriptionConfiguration } from 'cloudflare/resources/bot-management/bot-management';
import { account, apiURL, applySynced, control, createToken, eventually, fixture, has, kubectl, reports, shown } from './sandbox.js';
import { SETTINGS, type Setting } from './settings.js';

const cloudflare = new Cloudflare({ baseURL: apiURL, apiToken: await createToken('sdk'), maxRetries: 0 });
const { botManagement, dns, emailRouting, pages, r2, rules, rulesets, ssl, zones } = cloudflare;
const inAccount = { account_id: account };
const inEU = { ...inAccount, 'cf-r2-jurisdiction': 'eu' } as const;
const zone = await control<{ id: string }>('POST', 'zones', { ...inAccount, name: 'site.example', plan: 'enterprise' });
const inZone = { zone_id: zone.id };
const TO_OWNER = [{ type: 'forward' as const, value: ['owner@example.net'] }];

const setting = async (id: string) => ((await zones.settings.get(id, inZone)) as Setting).value;
const addresses = async () => (await emailRouting.addresses.list(inAccount)).result;
const redirectList = async () => (await rules.lists.list(inAccount)).result.find(({ name }) => name === 'site');

async function redirectRule() {
  const entryPoint = await rulesets.phases.get('http_request_redirect', inAccount);
  assert.equal(entryPoint.kind, 'root');
  return entryPoint.rules.find(({ description }) => description === 'Site');
}

async function checkSettings(): Promise<void> {
  for (const [id, value] of Object.entries(SETTINGS)) {
    assert.deepEqual(await setting(id), id === 'proxy_read_timeout' ? String(value) : value, id);
  }
  has(await zones.settings.get('ssl_recommender', inZone), { enabled: true });
  const ds = kubectl('get', 'zonesettings/site', '--output=jsonpath={.status.dnssec.ds}');
  has(await dns.dnssec.get(inZone), { status: 'pending', ds, dnssec_multi_signer: true, dnssec_use_nsec3: true });
  const found = await dns.settings.zone.get(inZone);
  has(found, { flatten_all_cnames: true, ns_ttl: 300, nameservers: { type: 'custom.account', ns_set: 2 } });
  has(found.soa, { min_ttl: 60, ttl: 3600 });
  has(await ssl.universal.settings.get(inZone), { enabled: false });
}

async function checkBots(): Promise<void> {
  const found = (await botManagement.get(inZone)) as SubscriptionConfiguration;
  has(found, { enable_js: true, ai_training: 'disallow', jsd_api_results_enabled: true, bm_cookie_enabled: false });
}

async function checkRouting(): Promise<void> {
  has(await emailRouting.get(inZone), { enabled: true, status: 'ready', support_subaddress: true });
  has(await emailRouting.rules.catchAlls.get(inZone), { enabled: true, name: 'Rest', actions: TO_OWNER });
}

async function checkBucket(): Promise<void> {
  has(await r2.buckets.cors.get('site', inEU), {
    rules: [{ id: 'web', allowed: { methods: ['GET'], origins: ['https://site.example'] }, exposeHeaders: ['etag'], maxAgeSeconds: 60 }],
  });
  const lifecycle = (await r2.buckets.lifecycle.get('site', inEU)).rules ?? [];
  assert.deepEqual(lifecycle.map(({ id }) => id).sort(), ['Default Multipart Abort Rule', 'tmp']);
  const rule = lifecycle.find(({ id }) => id === 'tmp');
  assert.ok(rule);
  has(rule, { enabled: true, conditions: { prefix: 'tmp/' }, deleteObjectsTransition: { condition: { type: 'Age', maxAge: 86400 } } });
  const domain = await r2.buckets.domains.custom.get('files.site.example', { ...inEU, bucket_name: 'site' });
  has(domain, { enabled: true, minTLS: '1.3', zoneId: zone.id });
}

async function checkProject(): Promise<void> {
  const project = await pages.projects.get('site', inAccount);
  assert.equal(project.production_branch, 'live');
  assert.ok(project.build_config);
  has(project.build_config, { build_command: 'make', destination_dir: 'public' });
  has(project.deployment_configs.production, {
    compatibility_flags: ['nodejs_compat'],
    env_vars: { STAGE: { type: 'plain_text', value: 'live' } },
    kv_namespaces: { SESSIONS: { namespace_id: shown('kvnamespace/sessions', 'namespaceID') } },
    r2_buckets: { FILES: { name: 'site', jurisdiction: 'eu' } },
  });
  assert.deepEqual((await pages.projects.domains.list('site', inAccount)).result.map(({ name }) => name), ['www.site.example']);
}

before(async () => {
  await reports('emailroutingaddress/owner', 'Synced');
  await applySynced('settings.yaml');
  await applySynced('site.yaml');
});

test('every zone setting, DNSSEC, the DNS settings and Universal SSL', checkSettings);
test('bot management', checkBots);
test('Email Routing with its catch-all rule', checkRouting);
test('a bucket with CORS, a lifecycle and a custom domain', checkBucket);
test('a Pages project with a domain', checkProject);

test('an email rule, and an address that awaits its confirmation', async () => {
  const [rule] = (await emailRouting.rules.list(inZone)).result;
  assert.ok(rule);
  has(rule, { name: 'Sales', priority: 3, actions: TO_OWNER, matchers: [{ type: 'literal', field: 'to', value: 'sales@site.example' }] });
  assert.equal((await addresses()).find(({ email }) => email === 'ada@example.net')?.verified, null);
});

test('a redirect list and its rule', async () => {
  const [list, rule] = [await redirectList(), await redirectRule()];
  assert.ok(list && rule?.action === 'redirect');
  assert.equal(list.kind, 'redirect');
  const [item] = (await rules.lists.items.list(list.id, inAccount)).result;
  assert.ok(item && 'redirect' in item);
  has(item.redirect, { source_url: 'site.example/old', target_url: 'https://site.example/new', status_code: 308 });
  has(item.redirect, { subpath_matching: true, preserve_query_string: true });
  has(rule, { expression: 'http.request.full_uri in $site', action_parameters: { from_list: { name: 'site', key: 'http.request.full_uri' } } });
});

test("kflare undoes the SDK's edits, except of what no spec names", async () => {
  await zones.settings.edit('tls_1_3', { ...inZone, value: 'off' });
  await botManagement.update({ ...inZone, ai_bots_protection: 'block' });
  await emailRouting.dns.delete(inZone);
  await r2.buckets.cors.delete('site', inEU);
  await pages.projects.edit('site', { ...inAccount, production_branch: 'other', build_config: { root_dir: 'web' } });
  kubectl('annotate', '--filename', fixture('manifests'), 'kflare.dev/reconcile-at=now');
  await eventually(async () => assert.equal(await setting('tls_1_3'), 'zrt'));
  for (const check of [checkBots, checkRouting, checkBucket, checkProject]) await eventually(check);
  has(await botManagement.get(inZone), { ai_bots_protection: 'block' });
  assert.equal((await pages.projects.get('site', inAccount)).build_config?.root_dir, 'web');
});

test('deleting the resources leaves the settings and nothing else', async () => {
  // Waiting in kubectl would block Node, which would then miss that its idle connection was closed.
  kubectl('delete', '--filename', fixture('manifests'), '--wait=false');
  await eventually(() => assert.equal(kubectl('get', '--filename', fixture('manifests'), '--ignore-not-found', '--output=name'), ''));
  assert.equal(await setting('ssl'), 'strict');
  await checkBots();
  await checkRouting();
  await assert.rejects(pages.projects.get('site', inAccount), Cloudflare.NotFoundError);
  await assert.rejects(r2.buckets.get('site', inEU), Cloudflare.NotFoundError);
  assert.deepEqual((await emailRouting.rules.list(inZone)).result.map(({ name }) => name), ['Rest']);
  assert.deepEqual((await addresses()).map(({ email }) => email), ['owner@example.net']);
  assert.deepEqual([await redirectList(), await redirectRule()], [undefined, undefined]);
});
