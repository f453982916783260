// Sends requests to nodes, and writes them as curl commands.
import { addressOf } from './streams.js';
import { authorized } from './token.js';

/**
 * @typedef {{node: string, path: string, method?: string, headers?: string[][], body?: string}} Call
 *
 * @typedef {object} Answer
 * @property {boolean} ok
 * @property {number} status  0 if no answer came
 * @property {Headers} headers
 * @property {string} text
 * @property {any} json
 * @property {string} error
 * @property {boolean} isUnknown  true if the request is a write that may have been applied, or may still be
 * @property {number} ms
 */

const TIMEOUT_MS = 35_000;
const STREAM_MS = 3000;
const MAX_CHARACTERS = 16 << 20;

function urlOf({ node, path }) {
  return (addressOf(node) ?? '') + (path.startsWith('/') ? '' : '/') + path;
}

export const keyPath = (keyspace, key) => `/v1/keyspaces/${keyspace}/keys/${encodeURIComponent(key)}`;

/**
 * Sends a request.
 * @param {Call} call
 * @returns {Promise<Answer>}
 */
export async function send(call, { timeoutMs = TIMEOUT_MS, keepalive = false } = {}) {
  const began = performance.now();
  const answer = { ok: false, status: 0, headers: new Headers(), text: '', json: null, error: '', isUnknown: false };
  const { method = 'GET', headers, body } = call;
  if (!addressOf(call.node)) return { ...answer, error: `The page has no address of ${call.node}.`, ms: 0 };
  let isCertain = false;
  try {
    const response = await fetch(urlOf(call), {
      method,
      headers: authorized(headers),
      body,
      keepalive,
      signal: AbortSignal.timeout(timeoutMs),
    });
    const text = await textOf(response);
    const isJson = text && text.length < MAX_CHARACTERS && response.headers.get('Content-Type') === 'application/json';
    const json = isJson ? JSON.parse(text) : null;
    const { ok, status } = response;
    Object.assign(answer, { status, headers: response.headers, text, json });
    if (isOfNode(response)) {
      Object.assign(answer, { ok, error: ok ? '' : (json?.error ?? `Status ${status}`) });
      isCertain = status !== 500 && status !== 504;
    } else answer.error = `A proxy has answered with the status ${status}, in place of ${call.node}`;
  } catch (failure) {
    answer.error = `No answer from ${call.node}: ${failure.message}`;
  }
  answer.isUnknown = !isCertain && !['GET', 'HEAD'].includes(method);
  if (answer.isUnknown) answer.error = `The outcome is unknown. ${answer.error}`;
  return { ...answer, ms: performance.now() - began };
}

/**
 * Follows the rule of docs/proxy.md. From another origin, the browser passes on only answers with the headers of CORS.
 * @param {Response} response
 */
const isOfNode = ({ type, headers }) =>
  type === 'cors' ||
  headers.has('X-Served-By') ||
  headers.get('Access-Control-Expose-Headers')?.includes('X-Served-By');

/** Reads a body. A stream of events has no end, so it is read for a moment. */
async function textOf(response) {
  if (!response.body) return '';
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  if (response.headers.get('Content-Type')?.startsWith('text/event-stream'))
    setTimeout(() => reader.cancel(), STREAM_MS);
  let text = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    text += chunk.value;
    if (text.length >= MAX_CHARACTERS) await reader.cancel();
  }
  return text;
}

const quoted = (word) => (/^[\w/:.,=%-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** @param {Call} call */
export function curl(call) {
  const { method = 'GET', headers = [], body } = call;
  const url = new URL(urlOf(call), location).href;
  const words = ['curl', ...({ GET: [], HEAD: ['-I'] }[method] ?? ['-X', method])];
  if (/[[\]{}]/.test(url)) words.push('--globoff');
  words.push(url);
  for (const [name, value] of headers) words.push('-H', value ? `${name}: ${value}` : `${name};`);
  if (body) words.push(body.startsWith('@') ? '--data-raw' : '-d', body);
  const token = authorized(headers) === headers ? '' : ' -H "Authorization: Bearer $TOKEN"';
  return words.map(quoted).join(' ') + token;
}
