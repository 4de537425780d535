// Runs Wrangler against the sandbox.
import { execFile } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { apiURL, fixture } from './sandbox.js';

const WRANGLER = fileURLToPath(new URL('../node_modules/wrangler/bin/wrangler.js', import.meta.url));
/** A command takes a few seconds. This only ends a hang. */
const COMMAND_MS_MAX = 300_000;

export function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'kflare-wrangler-'));
  process.on('exit', () => rmSync(folder, { recursive: true }));
  return folder;
}

/** Returns a function that runs Wrangler in a copy of a project, and returns its output. */
export function wranglerIn(folder: string, account: string, token: string) {
  const project = temporaryFolder();
  cpSync(fixture(folder), project, { recursive: true });
  // Nothing is inherited, so Wrangler cannot find a real login or reach any host but the sandbox.
  const env = {
    HOME: project,
    CI: 'true',
    CLOUDFLARE_API_BASE_URL: apiURL,
    CLOUDFLARE_API_TOKEN: token,
    CLOUDFLARE_ACCOUNT_ID: account,
    CLOUDFLARE_CF_FETCH_ENABLED: 'false',
    WRANGLER_SEND_METRICS: 'false',
    WRANGLER_SEND_ERROR_REPORTS: 'false',
    // The banner includes a check for a newer version.
    WRANGLER_HIDE_BANNER: 'true',
  };
  // A blocking call would hide that the sandbox has closed an idle connection, and the next request would fail.
  return async (words: string[], input = ''): Promise<string> => {
    const run = promisify(execFile)(process.execPath, [WRANGLER, ...words], { cwd: project, env, timeout: COMMAND_MS_MAX });
    run.child.stdin?.end(input);
    return (await run).stdout;
  };
}
