// Headless Chromium, through the WebDriver protocol, and a server on the loopback interface that gives it the site.

import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import path from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';

const PATIENCE_MILLIS = 120_000;
const SCREENSHOTS = 'target/ci/site-screenshots';
const PREFIX = '/manual/'; // The site must work below any path of a host.
const TYPES = new Map([['.html', 'text/html'], ['.css', 'text/css'], ['.js', 'text/javascript'], ['.svg', 'image/svg+xml']]);
const FLAGS = [
  '--headless',
  '--disable-gpu',
  '--disable-quic',
  '--disable-dev-shm-usage',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []), // Chromium does not start as root otherwise.
];

/**
 * Returns the first result of the probe that is truthy.
 * @template T
 * @param {string} what
 * @param {() => T | Promise<T>} probe
 * @returns {Promise<NonNullable<T>>}
 */
export async function eventually(what, probe) {
  const deadline = performance.now() + PATIENCE_MILLIS;
  while (performance.now() < deadline) {
    const result = await probe();
    if (result) {
      return result;
    }
    await sleep(50);
  }
  throw new Error(`waited in vain for ${what}`);
}

export class Browser {
  #driver = spawn('chromedriver', ['--port=0'], { stdio: ['ignore', 'pipe', 'inherit'] });
  #server = createServer(async (request, response) => {
    const file = new URL(request.url ?? '', 'http://127.0.0.1').pathname.replace(PREFIX, '');
    const content = await readFile(path.join('target/site', file)).catch(() => undefined);
    response.writeHead(content ? 200 : 404, { 'Content-Type': TYPES.get(path.extname(file)) ?? 'application/octet-stream' });
    response.end(content);
  });
  #session = '';
  /** The address of the site's folder. */
  site = '';

  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
    const { port } = /** @type {import('node:net').AddressInfo} */ (this.#server.address());
    this.site = `http://127.0.0.1:${port}${PREFIX}`;

    let log = '';
    this.#driver.stdout.on('data', (text) => (log += text));
    const driverPort = await eventually('the driver', () => /started successfully on port (\d+)\./.exec(log)?.[1]);
    const binary = execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim();
    const alwaysMatch = { 'goog:chromeOptions': { binary, args: FLAGS }, 'goog:loggingPrefs': { browser: 'SEVERE' } };
    const sessions = `http://127.0.0.1:${driverPort}/session`;
    this.#session = `${sessions}/${(await post(sessions, { capabilities: { alwaysMatch } })).sessionId}`;
  }

  /**
   * @param {string} page
   * @param {number} width of the screen, since a window cannot be as narrow as a phone
   */
  async open(page, width = 1400) {
    await this.devTools('Emulation.setDeviceMetricsOverride', { width, height: 900, deviceScaleFactor: 1, mobile: false });
    await post(`${this.#session}/url`, { url: this.site + page });
  }

  /**
   * Runs a function in the page, where it sees none of the caller's variables.
   * @template T
   * @param {(...values: string[]) => T} script
   * @param {string[]} values
   * @returns {Promise<Awaited<T>>}
   */
  evaluate(script, ...values) {
    return post(`${this.#session}/execute/sync`, { script: `return (${script})(...arguments)`, args: values });
  }

  /** @param {string} selector */
  async click(selector) {
    await eventually(selector, () => this.evaluate((wanted) => document.querySelector(wanted) !== null, selector));
    const element = await post(`${this.#session}/element`, { using: 'css selector', value: selector });
    await post(`${this.#session}/element/${Object.values(element)[0]}/click`, {});
  }

  /**
   * @param {string} cmd
   * @param {object} params
   */
  devTools(cmd, params) {
    return post(`${this.#session}/goog/cdp/execute`, { cmd, params });
  }

  /** @param {string} name */
  async screenshot(name) {
    mkdirSync(SCREENSHOTS, { recursive: true });
    writeFileSync(path.join(SCREENSHOTS, `${name}.png`), (await this.devTools('Page.captureScreenshot', {})).data, 'base64');
  }

  /**
   * Returns the errors of scripts and the failed requests since the last call. Each request to another host fails.
   * @returns {Promise<string[]>}
   */
  async errors() {
    /** @type {{message: string}[]} */
    const entries = await post(`${this.#session}/se/log`, { type: 'browser' });
    // For a page without an icon, the browser tries the root of the host, which is no part of the site.
    return entries.map((entry) => entry.message).filter((message) => !message.startsWith(new URL('/favicon.ico', this.site).href));
  }

  async close() {
    try {
      if (this.#session) {
        await fetch(this.#session, { method: 'DELETE' }); // Ends the browser, and deletes its profile.
      }
    } finally {
      this.#driver.kill();
      this.#server.close();
    }
  }
}

/**
 * @param {string} url
 * @param {object} body
 */
async function post(url, body) {
  const response = await fetch(url, { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(PATIENCE_MILLIS) });
  const { value } = await response.json();
  if (!response.ok) {
    throw new Error(value.message);
  }
  return value;
}
