// The calls of the console's server, and the addresses of the pages.

/** @typedef {Record<string, string | number | undefined>} Parameters */
/** @typedef {{user: string, isLogin: boolean, allowsWrites: boolean, keyPrefix: string}} Session */
/** @typedef {{key: string, type: 'CREATED' | 'UPDATED' | 'DELETED', revision: number, time: number}} Change */
/** @typedef {{position: number, hasGap: boolean, changes: Change[]}} Changes */

export const NO_ANSWER = 0;
export const LOGIN_NEEDED = 401;
export const FORBIDDEN = 403;
export const CONFLICT = 409;
export const UNAVAILABLE = 503;
const REFUSED_BY_PROXY = 1;
const SERVER_ERRORS = 500;
const TIMEOUT_MILLIS = 20_000;

export class ApiError extends Error {
  /**
   * @param {number} status
   * @param {string} message
   */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** @param {unknown} error */
export const statusOf = (error) => (error instanceof ApiError ? error.status : -1);

/** @param {unknown} error */
export const messageOf = (error) => (error instanceof Error ? error.message : String(error));

/** @param {Parameters} parameters */
function encode(parameters) {
  const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
  return new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
}

/**
 * @param {string} url
 * @param {RequestInit} init
 */
async function call(url, init) {
  let response;
  let body;
  try {
    response = await fetch(url, { ...init, signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    body = await response.json();
  } catch {
    if (response && response.status >= 400 && response.status < 500) {
      throw new ApiError(REFUSED_BY_PROXY, `A proxy before the console has refused the request with status ${response.status}.`);
    }
    throw new ApiError(NO_ANSWER, 'The console’s server does not answer.');
  }
  if (!response.ok) {
    throw new ApiError(response.status, body?.error ?? `A proxy before the console has answered with status ${response.status}.`);
  }
  return body;
}

/**
 * @param {string} name
 * @param {Parameters} [parameters]
 */
export const get = (name, parameters = {}) => call(`api/${name}?${encode(parameters)}`, {});

/**
 * @param {string} name
 * @param {Parameters} [parameters]
 */
export const post = (name, parameters = {}) => call(`api/${name}`, { method: 'POST', body: encode(parameters) });

/**
 * Changes the cluster. Only a refusal proves that nothing has changed.
 *
 * @param {string} name
 * @param {Parameters} parameters
 */
export async function change(name, parameters) {
  // A browser sends a request again if its connection breaks, and the server recognizes that by this id.
  const changeId = crypto.getRandomValues(new Uint32Array(4)).join('-');
  try {
    await post(name, { ...parameters, changeId });
  } catch (error) {
    const status = statusOf(error);
    throw status === NO_ANSWER || status >= SERVER_ERRORS
      ? new ApiError(status, `The change may have been made. Check that before you repeat it. Cause: ${messageOf(error)}`)
      : error;
  }
}

/**
 * Returns the address of a page. It holds all that the page shows, so it can be shared.
 *
 * @param {string} page
 * @param {Parameters} [parameters]
 */
export function address(page, parameters = {}) {
  const given = Object.fromEntries(Object.entries(parameters).filter(([, value]) => value));
  const query = encode(given).toString().replaceAll('%2F', '/');
  return `#/${page}${query && '?'}${query}`;
}
