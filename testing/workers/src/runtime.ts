// Runs Workers in workerd, from the modules and metadata that the sandbox stored.
import assert from 'node:assert/strict';
import { Miniflare, type ModuleDefinition, type WorkerOptions } from 'miniflare';
import { type Binding, type StoredWorker, storedWorker } from './sandbox.js';

/** How Cloudflare reads the content type of an uploaded part. */
const MODULE_TYPES: Record<string, ModuleDefinition['type']> = {
  'application/javascript+module': 'ESModule',
  'application/javascript': 'CommonJS',
  'application/wasm': 'CompiledWasm',
  'application/octet-stream': 'Data',
  'text/plain': 'Text',
};

/** Miniflare has no jurisdictions, so a bucket's is made part of its ID. */
export const bucketID = (name: string, jurisdiction = 'default'): string => `${jurisdiction}-${name}`;

function moduleOf(worker: StoredWorker, name: string): ModuleDefinition {
  const part = worker.modules[name];
  const type = MODULE_TYPES[part?.type ?? ''];
  assert.ok(part && type, `${worker.id} has no module ${name} of a known type`);
  return { type, path: `/${name}`, contents: part.content ?? Buffer.from(part.base64 ?? '', 'base64') };
}

function codeOf(worker: StoredWorker) {
  const main = worker.main_module;
  if (main === undefined) return { script: String(moduleOf(worker, worker.body_part ?? '').contents) };
  // Miniflare runs the first module.
  const names = [main, ...Object.keys(worker.modules).filter((name) => name !== main)];
  return { modulesRoot: '/', modules: names.map((name) => moduleOf(worker, name)) };
}

function optionsOf(worker: StoredWorker): WorkerOptions {
  const byName = <Type extends Binding['type'], Value>(type: Type, value: (binding: Binding & { type: Type }) => Value) => {
    const bindings = worker.bindings.filter((binding): binding is Binding & { type: Type } => binding.type === type);
    return Object.fromEntries(bindings.map((binding) => [binding.name, value(binding)]));
  };
  return {
    name: worker.id,
    ...codeOf(worker),
    compatibilityDate: worker.compatibility_date,
    compatibilityFlags: worker.compatibility_flags,
    bindings: {
      ...byName('plain_text', ({ text }) => text),
      ...byName('secret_text', ({ text }) => text),
      ...byName('json', ({ json }) => json),
    },
    kvNamespaces: byName('kv_namespace', ({ namespace_id }) => namespace_id),
    r2Buckets: byName('r2_bucket', ({ bucket_name, jurisdiction }) => bucketID(bucket_name, jurisdiction)),
    d1Databases: byName('d1', ({ database_id }) => database_id),
    queueProducers: byName('queue', ({ queue_name }) => queue_name),
    serviceBindings: byName('service', ({ service, entrypoint }) => ({ name: service, entrypoint })),
  };
}

/** Runs the named Workers and the test's own while `use` lasts. Requests go to the first of them. */
export async function withWorkers<Result>(
  names: string[],
  use: (runtime: Miniflare) => Promise<Result>,
  own: WorkerOptions[] = [],
): Promise<Result> {
  const stored = await Promise.all(names.map(storedWorker));
  // Without `cf: false`, Miniflare would download the properties of a request from Cloudflare.
  const runtime = new Miniflare({ host: '127.0.0.1', cf: false, workers: [...stored.map(optionsOf), ...own] });
  try {
    return await use(runtime);
  } finally {
    await runtime.dispose();
  }
}

/** The body of the first Worker's response, which must have status 200. */
export async function ask(runtime: Miniflare, headers: Record<string, string> = {}): Promise<string> {
  const response = await runtime.dispatchFetch('http://localhost/', { headers });
  const body = await response.text();
  assert.equal(response.status, 200, body);
  return body;
}
