// Opens the page of `kflare status -o html` in headless Chromium. testing/status/run starts the sandbox with sites.yaml.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { after, test } from "node:test";
import { chromium } from "playwright-core";

const { CHROMIUM, KFLARE, KUBECTL, SCREENSHOT } = process.env;
const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--disable-gpu", "--disable-quic"] });
after(() => browser.close());

// Runs `check` on the current page, which must cause no request, dialog or error.
async function withPage(check) {
  const { status, stdout, stderr } = spawnSync(KFLARE, ["status", "-o", "html"], { encoding: "utf8", maxBuffer: Infinity });
  assert.equal(status, 2, stderr);
  assert.doesNotMatch(stdout, /sandbox-token|hunter2/);
  const file = new URL("status.html", import.meta.url);
  writeFileSync(file, stdout);
  const page = await browser.newPage({ viewport: { width: 1200, height: 600 }, deviceScaleFactor: 1.5, offline: true });
  const seen = [];
  page.on("request", (request) => seen.push(request.url()));
  // The console also reports whatever the page's policy blocks.
  for (const event of ["console", "pageerror", "dialog"]) page.on(event, (it) => seen.push(`${event}: ${it.text?.() ?? it}`));
  await page.goto(file.href);
  await check(page, (selector) => page.locator(selector).allTextContents());
  assert.deepEqual(seen, [file.href]);
  await page.close();
}

function createRules(name, ingress) {
  const spec = { tunnelRef: { name }, ingress };
  const input = JSON.stringify({ apiVersion: "kflare.dev/v1alpha1", kind: "TunnelConfiguration", metadata: { name }, spec });
  execFileSync(KUBECTL, ["create", "-f", "-"], { input });
}

test("the page marks protection and the first broken link, and filters hosts", () =>
  withPage(async (page, texts) => {
    assert.deepEqual(await texts("h3"), ["shop.example.com", "grafana.example.com", "www.example.com"]);
    assert.match((await texts("h1"))[0], /status of \S*sandbox/);
    assert.doesNotMatch(await page.locator("main").innerText(), /`/);
    assert.deepEqual(await texts("summary .badge"), ["Public", "Behind Access", "Partly public"]);
    assert.deepEqual(await texts(".first .name"), ["default/shop:80"]);
    assert.match((await texts(".problem")).join(), /^First broken link: Service no ready endpoints/);
    assert.match((await texts("#verdict")).join(), /1 of 3 hosts broken/);
    assert.match((await texts(".cause")).join(), /shop\.example\.com.*no ready endpoints/);
    assert.deepEqual(await texts(".host[open] h3"), ["shop.example.com"]);
    if (SCREENSHOT) await page.screenshot({ path: SCREENSHOT, fullPage: true });
    await page.getByRole("heading", { name: "grafana.example.com" }).click();
    await page.getByText("default/grafana:80").waitFor();
    for (const [words, hosts] of [["https://WWW.example.com/a", ["www.example.com"]], ["ingress probes", ["shop.example.com"]], [".*", []]]) {
      await page.fill("#filter", words);
      assert.deepEqual(await texts("h3"), hosts);
    }
    await page.fill("#filter", "");
    await page.getByRole("button", { name: "Behind Access" }).click();
    assert.deepEqual(await texts("h3"), ["grafana.example.com"]);
  }));

test("hostile text stays text, and fits a narrow screen", async () => {
  const hostile = `<!--<script></script><img src=x onerror=alert(1)>"'&amp;{script}${"w".repeat(80)}`;
  createRules("hostile", [
    { hostname: "a.example.com", path: hostile, service: `unix:/${hostile}` },
    { hostname: "b.example.com", service: "http://me:hunter2@origin.example.com" },
  ]);
  await withPage(async (page, texts) => {
    await page.fill("#filter", "a.example.com unix:");
    assert.ok((await texts("h4 code")).includes(`${hostile} (regex)`));
    assert.ok((await texts(".name")).includes(`unix:/${hostile}`));
    assert.equal(await page.locator("img, main script").count(), 0);
    await page.setViewportSize({ width: 360, height: 700 });
    await page.click("#tree summary");
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  });
});

test("5,000 hosts are drawn a page at a time, and the filter finds any", async () => {
  createRules("many", Array.from({ length: 5000 }, (_, at) => ({ hostname: `many-${at}.example.com`, service: "http://grafana.default.svc" })));
  await withPage(async (page, texts) => {
    assert.equal((await texts("h3")).length, 300);
    await page.setViewportSize({ width: 360, height: 700 });
    const summary = await page.locator("#summary").boundingBox();
    assert.ok(summary.y + summary.height <= 700, "the verdict and the causes fit a phone's first screen");
    await page.fill("#filter", "many-");
    await page.click("#more");
    assert.deepEqual(await texts("#count"), ["Showing 600 of 5000"]);
    await page.fill("#filter", "many-4999");
    assert.deepEqual(await texts("h3"), ["many-4999.example.com"]);
  });
});
