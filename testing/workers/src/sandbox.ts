// Access to the sandbox that testing/workers/run started: kubectl, the stored Cloudflare objects, and a token for other clients.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

/** Every state is reached within seconds. The deadline only ends a run that would otherwise hang. */
const DEADLINE_MS = 120_000;
const POLL_MS = 200;

export function setting(name: string): string {
  const value = process.env[name];
  assert.ok(value, `${name} is not set; run .ci/full workers`);
  return value;
}

export const apiURL = setting('SANDBOX_API_URL');
export const fixture = (path: string): string => join(setting('FIXTURES'), path);

export function kubectl(...words: string[]): string {
  return execFileSync(setting('KUBECTL'), words, { encoding: 'utf8' });
}

interface Resource {
  metadata: { generation: number };
  status?: {
    observedGeneration?: number;
    conditions?: { type: string; reason: string }[];
    cloudflareMetadata?: Record<string, string>;
  };
}

const get = (name: string): Resource => JSON.parse(kubectl('get', name, '--output=json'));

/** A field of the resource's `status.cloudflareMetadata`. */
export function shown(name: string, field: string): string {
  const value = get(name).status?.cloudflareMetadata?.[field];
  assert.ok(value, `${name} shows no ${field}`);
  return value;
}

/** Compares the expected members, whose names the compiler checks against the SDK's type. */
export function has<Found extends object>(found: Found, expected: NoInfer<Partial<Found>>): void {
  assert.deepEqual(found, { ...found, ...expected });
}

/** Repeats the check until it throws nothing. */
export async function eventually(check: () => unknown): Promise<void> {
  const deadline = Date.now() + DEADLINE_MS;
  for (;;) {
    try {
      await check();
      return;
    } catch (error) {
      if (Date.now() > deadline) throw error;
      await sleep(POLL_MS);
    }
  }
}

/** Waits until the Ready condition of the resource's current generation has this reason. */
export function reports(name: string, reason: string): Promise<void> {
  return eventually(() => {
    const { metadata, status } = get(name);
    const ready = status?.conditions?.find(({ type }) => type === 'Ready');
    assert.equal(status?.observedGeneration, metadata.generation, `${name} is not reconciled`);
    assert.equal(ready?.reason, reason, `${name}: ${JSON.stringify(ready)}`);
  });
}

/** Applies a file of the manifests folder, and waits until its kflare resources are in sync. */
export async function applySynced(file: string): Promise<void> {
  const names = kubectl('apply', '--output=name', '--filename', fixture(`manifests/${file}`)).split('\n');
  for (const name of names.filter((each) => each.includes('.kflare.dev/'))) await reports(name, 'Synced');
}

export async function control<Result>(method: string, path: string, body?: object): Promise<Result> {
  const response = await fetch(new URL(`/_sandbox/${path}`, apiURL), { method, body: JSON.stringify(body) });
  const text = await response.text();
  assert.equal(response.status, 200, text);
  return JSON.parse(text);
}

export const account = kubectl('get', 'cloudflareaccount/main', '--output=jsonpath={.spec.accountID}');

/** Creates an API token with its own user, and therefore its own rate limit. */
export async function createToken(user: string, account_id = account): Promise<string> {
  const secret = `token-of-${user}`;
  await control('POST', 'tokens', { secret, user, account_id });
  return secret;
}

export type Binding = { name: string } & (
  | { type: 'plain_text' | 'secret_text'; text: string }
  | { type: 'json'; json: Record<string, string> }
  | { type: 'kv_namespace'; namespace_id: string }
  | { type: 'r2_bucket'; bucket_name: string; jurisdiction?: string }
  | { type: 'd1'; database_id: string }
  | { type: 'queue'; queue_name: string }
  | { type: 'service'; service: string; entrypoint?: string }
);

/** A Worker as the sandbox stored it, with the values of its secrets. */
export interface StoredWorker {
  id: string;
  main_module?: string;
  body_part?: string;
  modules: Record<string, { type: string; content?: string; base64?: string }>;
  bindings: Binding[];
  compatibility_date?: string;
  compatibility_flags: string[];
  schedules: string[];
  assets?: { files: Record<string, string> };
  observability?: { enabled: boolean };
}

export async function storedWorker(name: string): Promise<StoredWorker> {
  const workers = await control<{ json: StoredWorker }[]>('GET', 'objects/worker');
  const worker = workers.find(({ json }) => json.id === name);
  assert.ok(worker, `Cloudflare has no Worker ${name}`);
  return worker.json;
}
