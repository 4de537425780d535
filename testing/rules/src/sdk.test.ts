// Cloudflare's TypeScript SDK reads back what kflare made from deploy/samples, and adds a rule of its own.
// The tests run in order, and the last one deletes the sample rules.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { before, test } from 'node:test';
import Cloudflare from 'cloudflare';
import type * as Rules from 'cloudflare/resources/rulesets/rules';
import type { Phase, RulesetGetResponse } from 'cloudflare/resources/rulesets/rulesets';
import { apiURL, createToken, eventually, fixture, kubectl, reports, shown } from './sandbox.js';

/** The SDK's response types leave `action` open, so only these reject a misspelled parameter. */
type Rule =
  | Rules.BlockRule
  | Rules.CompressResponseRule
  | Rules.ExecuteRule
  | Rules.RedirectRule
  | Rules.RewriteRule
  | Rules.RouteRule
  | Rules.SetCacheSettingsRule
  | Rules.SetConfigRule
  | Rules.SkipRule
  | RulesetGetResponse.SetCacheControlRule;

const cloudflare = new Cloudflare({ baseURL: apiURL, apiToken: await createToken('sdk'), maxRetries: 0 });
const inZone = { zone_id: '' };
const SAMPLES = fixture('../../deploy/samples');
const CUSTOM = 'http_request_firewall_custom';
const MANAGED = 'http_request_firewall_managed';

const ref = (kind: string, name: string): string =>
  `kflare-${createHash('sha256').update(`${kind}/default/${name}`).digest('hex').slice(0, 32)}`;

/** The samples in the SDK's types, so that the compiler checks each field name against Cloudflare's. */
const EXPECTED = {
  [CUSTOM]: [
    {
      ref: ref('WAFCustomRule', 'exempt-office'),
      description: 'Do not rate limit the office',
      expression: 'ip.src in $office',
      action: 'skip',
      action_parameters: { phases: ['http_ratelimit'] },
      logging: { enabled: true },
    },
    {
      ref: ref('WAFCustomRule', 'block-secret-files'),
      description: 'Block scans for leaked secrets',
      expression: 'http.request.uri.path in {"/.env" "/.git/config"}',
      action: 'block',
    },
  ],
  http_ratelimit: [
    {
      ref: ref('RateLimitRule', 'login'),
      description: 'Slow down password guessing',
      expression: 'http.request.uri.path eq "/login"',
      action: 'block',
      ratelimit: { characteristics: ['cf.colo.id', 'ip.src'], period: 10, requests_per_period: 50, mitigation_timeout: 10 },
    },
  ],
  http_response_cache_settings: [
    {
      ref: ref('CacheResponseRule', 'stale-on-error'),
      description: 'Serve the last good copy while the origin fails',
      expression: 'http.host eq "static.example.com"',
      action: 'set_cache_control',
      action_parameters: { 'stale-if-error': { operation: 'set', value: 3600, cloudflare_only: true } },
    },
  ],
  [MANAGED]: [
    {
      ref: ref('ManagedRulesetException', 'security-scanner'),
      description: 'Let our scanner through',
      expression: 'ip.src eq 192.0.2.44',
      action: 'skip',
      action_parameters: { rulesets: ['77454fe2d30c4220b5701f6fdfb893ba'] },
      logging: { enabled: true },
    },
    {
      ref: ref('ManagedRuleset', 'free-managed-ruleset'),
      description: 'Cloudflare Free Managed Ruleset',
      expression: 'true',
      action: 'execute',
      // Cloudflare adds the version, which the SDK's type lacks.
      action_parameters: { id: '77454fe2d30c4220b5701f6fdfb893ba', ...{ version: 'latest' } },
    },
  ],
  http_request_transform: [
    {
      ref: ref('TransformRule', 'security-txt'),
      description: 'Serve security.txt at its older path too',
      expression: 'http.request.uri.path eq "/security.txt"',
      action: 'rewrite',
      action_parameters: { uri: { path: { value: '/.well-known/security.txt' } } },
    },
  ],
  http_request_late_transform: [
    {
      ref: ref('TransformRule', 'visitor-country'),
      description: "Tell the app the visitor's country",
      expression: 'http.host eq "app.example.com"',
      action: 'rewrite',
      action_parameters: { headers: { 'X-Visitor-Country': { operation: 'set', expression: 'ip.src.country' } } },
    },
  ],
  http_response_headers_transform: [
    {
      ref: ref('TransformRule', 'noindex-staging'),
      description: 'Keep staging out of search engines',
      expression: 'http.host eq "staging.example.com"',
      action: 'rewrite',
      action_parameters: { headers: { 'X-Robots-Tag': { operation: 'set', value: 'noindex' } } },
    },
  ],
  http_request_dynamic_redirect: [
    {
      ref: ref('RedirectRule', 'old-blog'),
      description: 'The blog has moved',
      expression: 'http.request.uri.path eq "/old-blog"',
      action: 'redirect',
      action_parameters: {
        from_value: { target_url: { value: 'https://example.com/blog' }, status_code: 302, preserve_query_string: true },
      },
    },
  ],
  http_request_cache_settings: [
    {
      ref: ref('CacheRule', 'static-files'),
      description: 'Cache static files for an hour',
      expression: 'http.host eq "static.example.com"',
      action: 'set_cache_settings',
      action_parameters: {
        cache: true,
        edge_ttl: { mode: 'override_origin', default: 3600 },
        browser_ttl: { mode: 'respect_origin' },
      },
    },
  ],
  http_config_settings: [
    {
      ref: ref('ConfigurationRule', 'plain-docs'),
      description: 'Serve the documentation unchanged',
      expression: 'http.host eq "docs.example.com"',
      action: 'set_config',
      action_parameters: { email_obfuscation: false, rocket_loader: false },
    },
  ],
  http_request_origin: [
    {
      ref: ref('OriginRule', 'preview-port'),
      description: 'The preview server listens on port 8443',
      expression: 'http.host eq "preview.example.com"',
      action: 'route',
      action_parameters: { origin: { port: 8443 } },
    },
  ],
  http_response_compression: [
    {
      ref: ref('CompressionRule', 'prefer-zstd'),
      description: 'Prefer Zstandard for data files',
      expression: 'http.request.uri.path.extension in {"csv" "json"}',
      action: 'compress_response',
      action_parameters: { algorithms: [{ name: 'zstd' }, { name: 'auto' }] },
    },
  ],
} satisfies Partial<Record<Phase, Partial<Rule>[]>>;
const PHASES = Object.keys(EXPECTED) as (keyof typeof EXPECTED)[];

const rules = async (phase: Phase) => (await cloudflare.rulesets.phases.get(phase, inZone)).rules ?? [];
const refs = async (phase: Phase) => (await rules(phase)).map((rule) => rule.ref);

async function entryPoints(): Promise<Phase[]> {
  const phases: Phase[] = [];
  for await (const { kind, phase } of cloudflare.rulesets.list(inZone)) if (kind === 'zone') phases.push(phase);
  return phases.sort();
}

async function enabledTransforms(): Promise<string[][]> {
  const all = await cloudflare.managedTransforms.list(inZone);
  const lists = [all.managed_request_headers, all.managed_response_headers];
  return lists.map((list) => list.filter(({ enabled }) => enabled).map(({ id }) => id));
}

async function patch(name: string, spec: object): Promise<void> {
  kubectl('patch', name, '--type=merge', '--patch', JSON.stringify({ spec }));
  await reports(name, 'Synced');
}

before(async () => {
  // The sandbox serves requests before it has applied every sample.
  await eventually(() => kubectl('get', '--filename', SAMPLES));
  kubectl('wait', 'cloudflare', '--all', '--for=condition=Ready', '--timeout=120s');
  inZone.zone_id = shown('zone/example-com', 'zoneID');
});

for (const phase of PHASES) {
  test(`the rules of ${phase}`, async () => {
    const contents = (await rules(phase)).map(({ id, version, last_updated, ...content }) => content);
    assert.deepEqual(contents, EXPECTED[phase].map((rule) => ({ enabled: true, ...rule })));
  });
}

test('no other phase has an entry point', async () => {
  assert.deepEqual(await entryPoints(), [...PHASES].sort());
});

test('the status identifies the rule', async () => {
  const { id, rules: [rule] = [] } = await cloudflare.rulesets.phases.get('http_ratelimit', inZone);
  const status = ['rulesetID', 'ruleID', 'ref', 'version'].map((field) => shown('ratelimitrule/login', field));
  assert.deepEqual(status, [id, rule?.id, rule?.ref, rule?.version]);
});

test('managed transforms', async () => {
  assert.deepEqual(await enabledTransforms(), [['add_visitor_location_headers'], ['remove_x-powered-by_header']]);
});

test("the SDK's rule survives reordering, and is all that is left after the sample rules are deleted", async () => {
  const [skip, block] = await refs(CUSTOM);
  await cloudflare.rulesets.rules.create(shown('wafcustomrule/exempt-office', 'rulesetID'), {
    ...inZone,
    ref: 'from_sdk',
    expression: 'ip.src.country eq "T1"',
    action: 'managed_challenge',
    position: { index: 1 },
  });
  const [foreign] = await rules(CUSTOM);
  assert.equal(foreign?.ref, 'from_sdk');

  await patch('wafcustomrule/block-secret-files', { priority: 5 });
  await eventually(async () => assert.deepEqual(await refs(CUSTOM), ['from_sdk', block, skip]));
  await patch('wafcustomrule/exempt-office', { position: { before: 'from_sdk' } });
  await eventually(async () => assert.deepEqual(await refs(CUSTOM), [skip, 'from_sdk', block]));

  // The zone stays, or its rules would go with it. The list can be deleted only after the rule that uses it.
  const files = readdirSync(SAMPLES).filter((file) => /_rule|^managed_|^ip_list/.test(file));
  kubectl('delete', '--timeout=120s', ...files.map((file) => `--filename=${SAMPLES}/${file}`));
  const left = PHASES.filter((phase) => phase !== MANAGED).sort();
  assert.deepEqual(await entryPoints(), left, 'only the managed phase loses its entry point');
  assert.deepEqual((await Promise.all(left.map(rules))).flat(), [foreign]);
  assert.deepEqual(await enabledTransforms(), [[], []]);
});
