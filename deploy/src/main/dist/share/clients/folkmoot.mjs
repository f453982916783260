// This is a client of Folkmoot for Node.js 26 or newer. Copy the file into your project.
//
//   const store = new Folkmoot(['http://127.0.0.1:4001', 'http://127.0.0.1:4002']);
//   await store.put('name', 'Alice');
//   console.log((await store.get('name')).json.value);
//
// One client is one session in one keyspace. Calls may overlap, but then the session may forget one of them.

import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import { text as readText } from 'node:stream/consumers';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';

if (parseInt(process.versions.node) < 26)
  throw new Error(`folkmoot.mjs needs Node.js 26 or newer, but this is ${process.versions.node}`);

const ATTEMPT_SHARE = 0.4; // of the timeout, so that a silent node leaves time for the others
const SHORTEST_ATTEMPT_MS = 100;
const AVOID_MS = 10_000; // The client does not follow a leader that has failed it within this time.
const SILENCE_MS = 30_000; // A node sends each watch an event every 10 s.
const JSON_KINDS = ['Null', 'Undefined', 'Boolean', 'Number', 'BigInt', 'String', 'Array', 'Object'];
const HALF_PAIR = /\p{Surrogate}/u; // UTF-8 has no bytes for it.
const JSON_ROUTE = /^\/(key|health|v1)\/(?!multi|keyspaces\/[^/?]+\/export)/;
const KEY_ROUTE = /^(?:\/key|\/v1\/keyspaces\/[^/?]+(?:\/streams\/[^/?]+)?\/keys)\/([^/?]+)/;

/** A call has failed. If `outcome` is 'unknown', its write may be applied, now or later. */
export class FolkmootError extends Error {
  constructor(answer, outcome = 'not_applied') {
    super(answer.json.error ?? `The status is ${answer.status}`);
    Object.assign(this, { name: 'FolkmootError', answer, code: answer.json.code ?? '', outcome });
  }
}

/** Sends each call to one node after the other, until one serves it or `timeoutMs` is over. */
export class Folkmoot {
  session;
  #nodes;
  #node;
  #keyspace;
  #authorization;
  #timeoutMs;
  #idempotencyKeys;
  #stampOffsetMs = -1000; // The clock may be a second ahead of the partition.
  #warned = new Set();
  #minute;

  /** `ca` names a PEM file. CRDT and quorum keyspaces need `idempotencyKeys: false`. */
  constructor(urls, { keyspace = 'default', token, ca, timeoutMs = 5000, idempotencyKeys = true, ...unknown } = {}) {
    for (const name of Object.keys(unknown))
      throw new TypeError(`${name} is none of the options keyspace, token, ca, timeoutMs and idempotencyKeys`);
    if (!Array.isArray(urls) || urls.length === 0) throw new TypeError('urls must be an array with at least one URL');
    if (token && !/^[!-~]+$/.test(token.trim())) throw new TypeError('A token must have only visible ASCII characters');
    if (ca && !urls.some((url) => String(url).startsWith('https://')))
      throw new TypeError('A ca has no effect, since no URL begins with https://');
    const pem = ca ? readPem(ca) : undefined;
    this.#nodes = urls.map((url) => new Node(url, pem));
    this.#node = this.#nodes[0];
    this.#keyspace = `/v1/keyspaces/${encode(keyspace)}`;
    this.#authorization = token ? { authorization: `Bearer ${token.trim()}` } : {};
    this.#timeoutMs = timeoutMs;
    this.#idempotencyKeys = idempotencyKeys;
  }

  /** Returns null if the key does not exist. */
  async get(key, query) {
    return this.call('GET', this.#path(key), undefined, query).catch(nullIfMissing);
  }

  async put(key, value, query, headers) {
    return this.call('PUT', this.#path(key), toJson(value), query, headers);
  }

  /** Returns null if the key did not exist. */
  async delete(key, query, headers) {
    return this.call('DELETE', this.#path(key), undefined, query, headers).catch(nullIfMissing);
  }

  async increment(key, by = 1, query = undefined, headers = undefined) {
    return this.call('POST', `${this.#path(key)}/increment`, toJson({ by }), query, headers);
  }

  /** Sends any request about data. The body is JSON text. A parameter that is undefined or null is left out. */
  async call(method, path, body, query, moreHeaders) {
    const began = performance.now();
    const waits = new Waits(began + this.#timeoutMs);
    const writes = !['GET', 'HEAD'].includes(method.toUpperCase());
    const target = toTarget(path, query);
    const headers = { ...this.#authorization, ...Object.fromEntries(entries(moreHeaders).map(toHeader)) };
    if (body != null && !(body instanceof Uint8Array) && (typeof body !== 'string' || HALF_PAIR.test(body)))
      throw new TypeError('A body must be JSON text without half a surrogate pair');
    if (writes && this.#idempotencyKeys) headers['idempotency-key'] ??= `moot~${randomUUID()}`;
    const stamps = writes && 'idempotency-key' in headers && !('x-call-stamp' in headers);
    if (stamps) headers['x-call-stamp'] = this.#stamp();
    if (this.session) headers['x-session-token'] ??= this.session;
    let uncertain = false;
    let answer;
    for (let failures = 0; ; failures++) {
      const node = this.#node;
      const end = Math.min(waits.deadline, performance.now() + this.#timeoutMs * ATTEMPT_SHARE);
      answer = await node.attempt(method, target, body, headers, end, uncertain ? began : undefined);
      if (answer.json.code === 'idempotency_key_forgotten') throw new FolkmootError(answer, 'unknown');
      if (stamps && ['stamp_too_new', 'stamp_too_old'].includes(answer.json.code)) {
        const isTooNew = answer.json.code === 'stamp_too_new';
        this.#stampOffsetMs = answer.json.logTime - Date.now() - (isTooNew ? 100 : 0);
        // A partition knows a late attempt by its stamp, so a call that may be applied keeps it.
        if ((uncertain && !isTooNew) || !(await this.#pause(answer, failures, waits))) break;
        if (!uncertain) headers['x-call-stamp'] = this.#stamp();
        continue;
      }
      for (const [, sentence] of (answer.headers.warning ?? '').matchAll(/299 - "([ !#-~]*)"/g)) this.#warn(sentence);
      if (isAboutAnotherKey(method, target, answer)) {
        const problem = node.invalid('is about another key: a proxy must pass the path on unchanged');
        throw new FolkmootError(problem, writes ? 'unknown' : 'not_applied');
      }
      this.session = answer.headers['x-session-token'] ?? this.session;
      if (answer.json.code === 'invalid_session_token') this.session = undefined;
      if ((answer.status >= 200 && answer.status < 300) || answer.status === 304) {
        if (writes) this.#follow(answer.headers['x-leader-id']);
        return answer;
      }
      if (!isTemporary(answer)) {
        // The log has judged the condition for all attempts. Other refusals are about this one only.
        uncertain &&= answer.json.code !== 'precondition_failed';
        break;
      }
      uncertain ||= writes && ![408, 429].includes(answer.status) && answer.json.outcome !== 'not_applied';
      node.id = undefined;
      node.avoidUntil = performance.now() + AVOID_MS;
      this.#node = this.#after(node);
      if (uncertain && !headers['idempotency-key']) break;
      if (!(await this.#pause(answer, failures, waits))) {
        answer = waits.longest;
        break;
      }
    }
    throw new FolkmootError(answer, uncertain ? 'unknown' : 'not_applied');
  }

  /**
   * Yields each change once and in order, and `progress` events between them. Once it has begun, it reconnects until
   * `signal` aborts it. After the error `compacted`, scan the keys again.
   */
  async *watch(prefix = '', after = undefined, signal = undefined) {
    const waits = new Waits(performance.now() + this.#timeoutMs);
    for (let node = this.#node, failures = 0; ; node = this.#after(node), failures++) {
      const path = toTarget(`${this.#keyspace}/watch`, { prefix, from: after });
      const timeout = this.#timeoutMs * ATTEMPT_SHARE;
      let answer = node.noAnswer('the stream has ended');
      try {
        const response = await node.send({ path, headers: this.#authorization, timeout, signal });
        if (response.statusCode === 200 && isOfNode(response)) {
          for await (const event of events(response.setTimeout(SILENCE_MS))) {
            [after, failures, waits.deadline] = [event.id || after, 0, Infinity];
            if (event.type === 'compacted') throw new FolkmootError({ ...event, status: 410, headers: {} });
            if (event.type !== 'end') yield event;
          }
        } else {
          answer = node.checked('GET', path, await read(response));
        }
      } catch (cause) {
        if (cause instanceof FolkmootError) throw cause;
        answer = node.noAnswer(cause.message || cause.code);
      }
      if (signal?.aborted) return;
      if (!isTemporary(answer)) throw new FolkmootError(answer);
      if (!(await this.#pause(answer, failures, waits))) throw new FolkmootError(waits.longest);
    }
  }

  #stamp() {
    return `${Math.max(1, Date.now() + this.#stampOffsetMs)}000`;
  }

  /** Warns of each sentence once a minute, and of at most ten. */
  #warn(sentence) {
    const minute = Math.floor(performance.now() / 60_000);
    if (minute !== this.#minute) [this.#minute, this.#warned] = [minute, new Set()];
    if (this.#warned.has(sentence) || this.#warned.size >= 10) return;
    this.#warned.add(sentence);
    process.emitWarning(sentence, 'FolkmootWarning');
  }

  #path(key) {
    return `${this.#keyspace}/keys/${encode(key)}`;
  }

  #after(node) {
    return this.#nodes[(this.#nodes.indexOf(node) + 1) % this.#nodes.length];
  }

  /** Waits for the next attempt. Returns false at once if there is no time for one. */
  async #pause(answer, failures, waits) {
    const header = answer.headers['retry-after'] ?? '0'; // It has seconds or a date.
    let asked = Math.max(0, header.endsWith('GMT') ? Date.parse(header) - Date.now() : 1000 * Number(header)) || 0;
    // A maintenance page speaks only for its URL.
    if (answer.status >= 500 && this.#nodes.length > 1) asked = Math.min(asked, 1000);
    const millis = asked + 10 * 2 ** Math.min(failures, 5) * (1 + Math.random());
    waits.add(answer, performance.now() + millis);
    if (performance.now() + millis + SHORTEST_ATTEMPT_MS > waits.deadline) return false;
    await sleep(millis);
    return true;
  }

  /** Changes to the leader, or else to a node that may turn out to be the leader. */
  #follow(leader) {
    if (!leader || leader === this.#node.id) return;
    const usable = (id) => this.#nodes.find((node) => node.id === id && node.avoidUntil <= performance.now());
    this.#node = usable(leader) ?? usable(undefined) ?? this.#node;
  }
}

/** Knows which failure has taken most of the time of a call. Its last attempt is short, and often meets another. */
class Waits {
  longest;
  #counted = performance.now();
  #millis = new Map();

  constructor(deadline) {
    this.deadline = deadline;
  }

  add(answer, pauseEnd) {
    const until = Math.min(pauseEnd, this.deadline);
    const millis = (this.#millis.get(answer.json.code) ?? 0) + until - this.#counted;
    this.#millis.set(answer.json.code, millis);
    this.#counted = until;
    if (millis === Math.max(...this.#millis.values())) this.longest = answer;
  }
}

/** Keeps the connections to one URL, and the id of the node that answers there. */
class Node {
  id;
  avoidUntil = 0;

  constructor(url, ca) {
    const shown = String(url).replace(/^(https?:\/\/)?.*@/s, '$1***@');
    if (!/^https?:\/\/[^/?#@\s]+\/?$/.test(url))
      throw new TypeError(`A URL must be http://host:port or https://host:port, not '${shown}'`);
    this.url = new URL(url);
    this.protocol = this.url.protocol === 'https:' ? https : http;
    this.agent = new this.protocol.Agent({ keepAlive: true, autoSelectFamily: true, ca });
  }

  /** `first` is the time of the first attempt, if this one is to say its age. */
  async attempt(method, target, body, given, end, first) {
    let outcome = 'not_applied';
    try {
      // A program that was busy has not yet noticed which idle connections are closed. That takes a whole turn.
      await nextTurn();
      await nextTurn();
      this.id ??= (await this.#exchange({ path: '/health/live' }, undefined, end)).headers['x-served-by'] ?? '';
      // The node gives up a little earlier, so that its reason arrives.
      const timeout = Math.min(30_000, Math.max(1, Math.floor(0.9 * (end - performance.now()))));
      const path = /\?(.*&)?timeout(=|&|$)/.test(target) ? target : toTarget(target, { timeout });
      const headers = { ...given };
      if (first !== undefined)
        headers['x-attempt-age'] = Math.ceil((Number(given['x-attempt-age']) || 0) + performance.now() - first);
      const answer = await this.#exchange({ method, path, headers }, body, end, () => (outcome = 'unknown'));
      return this.checked(method, target, answer);
    } catch (cause) {
      if (cause instanceof TypeError) throw cause;
      return this.noAnswer(cause.message || cause.code, outcome);
    }
  }

  /** Replaces a page of a proxy that looks like a result. */
  checked(method, target, answer) {
    const isResult = answer.status < 400 || answer.status === 404;
    const hasObject = answer.text.trimStart().startsWith('{') && Object.keys(answer.json).length > 0;
    const mayBeEmpty = /^(HEAD|OPTIONS)$/i.test(method) || (/^GET$/i.test(method) && answer.status === 304);
    if (isResult && (!isOfNode(answer) || (!mayBeEmpty && JSON_ROUTE.test(target) && !hasObject)))
      return this.invalid(`with the status ${answer.status} is not from a node: check the URL and its proxy`);
    return answer;
  }

  invalid(problem) {
    const json = { error: `The answer of ${this.url.origin} ${problem}`, code: 'invalid_answer' };
    return { status: 0, headers: {}, text: '', json };
  }

  noAnswer(cause, outcome = 'not_applied') {
    const json = { error: `${this.url.origin} does not answer: ${cause}`, code: 'no_answer', outcome };
    return { status: 0, headers: {}, text: '', json };
  }

  send(options, body, onConnected = () => {}) {
    return new Promise((resolve, reject) => {
      const request = this.protocol.request(this.url, { ...options, agent: this.agent }, resolve);
      if (body) request.setHeader('content-length', Buffer.byteLength(body));
      request.on('error', reject).on('timeout', () => request.destroy(new Error('it is silent')));
      request.on('socket', (socket) => {
        if (request.reusedSocket) onConnected();
        else socket.once(socket.encrypted ? 'secureConnect' : 'connect', onConnected);
      });
      request.end(body);
    });
  }

  async #exchange(options, body, end, onConnected) {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort(), Math.max(1, end - performance.now()));
    try {
      return await read(await this.send({ ...options, signal: late.signal }, body, onConnected));
    } finally {
      clearTimeout(timer);
    }
  }
}

function readPem(file) {
  const text = new TextDecoder().decode(readFileSync(file));
  if (!/CERTIFICATE-----\s*\n/.test(text))
    throw new TypeError(`${file} has no certificate in PEM: save it as UTF-8, with LF or CRLF`);
  return text;
}

/** Has more digits than a double. It counts as the nearest double, but is written with all its digits. */
class LongNumber extends Number {
  #digits;

  /** @param {string} digits */
  constructor(digits) {
    super(digits);
    this.#digits = digits;
  }

  toJSON() {
    return JSON.rawJSON(this.#digits);
  }

  toString() {
    return this.#digits;
  }
}

/**
 * Parses JSON, and rounds no number. A whole one beyond 2^53 becomes a BigInt.
 * @param {string} text
 */
function fromJson(text) {
  if (!/[\d.]{16}|\d[eE][+-]?\d{3}/.test(text)) return JSON.parse(text);
  return JSON.parse(text, (_, part, { source }) => {
    if (typeof part !== 'number') return part;
    if (/^-?\d+$/.test(source)) return Number.isSafeInteger(part) ? part : BigInt(source);
    return significantDigits(source) === significantDigits(`${part}`) ? part : new LongNumber(source);
  });
}

/** @param {string} number */
function significantDigits(number) {
  return /[1-9](\d*[1-9])?/.exec(number.replace(/\.|e.*/gi, ''))?.[0];
}

/** Refuses what JSON.stringify would leave out, or turn into null or {}, without a word. */
function toJson(value) {
  const text = JSON.stringify(value, function (name, part) {
    const kind = Object.prototype.toString.call(part).slice('[object '.length, -1);
    const isLost =
      !JSON_KINDS.includes(kind) ||
      (kind === 'Number' && !Number.isFinite(part)) ||
      (kind === 'Undefined' && Array.isArray(this)) ||
      (kind === 'Null' && this[name] instanceof Date);
    if (isLost) throw new TypeError(`JSON has no form for the ${kind === 'Null' ? 'invalid Date' : kind} at '${name}'`);
    if (kind === 'Object' && inheritsGetter(part))
      throw new TypeError(`JSON would leave out the getters of the object at '${name}': give its class a toJSON`);
    if (kind === 'BigInt') return JSON.rawJSON(`${part}`);
    if (Object.is(part, -0)) return JSON.rawJSON('-0');
    // Without an exponent, a large double would come back as a BigInt.
    return Number.isInteger(part) && !Number.isSafeInteger(part) ? JSON.rawJSON(part.toExponential()) : part;
  });
  if (text === undefined) throw new TypeError('A value must have a form in JSON');
  return text;
}

function inheritsGetter(object) {
  const parent = Object.getPrototypeOf(object);
  if (parent === null || Object.getPrototypeOf(parent) === null) return false;
  return Object.values(Object.getOwnPropertyDescriptors(parent)).some(({ get }) => get) || inheritsGetter(parent);
}

function encode(text) {
  if (text == null || String(text) === '[object Object]' || HALF_PAIR.test(text))
    throw new TypeError('A key or a parameter must be a number, or text without half a surrogate pair');
  return encodeURIComponent(text);
}

function entries(pairs) {
  return pairs?.[Symbol.iterator] ? [...pairs] : Object.entries(pairs ?? {});
}

/** Keeps the escapes and the query that the path has, and adds the parameters that are set. */
function toTarget(path, query) {
  if (!path.startsWith('/') || typeof query === 'string')
    throw new TypeError('A path must begin with /, and a query must be an object');
  let target = path.replace(/[^\w.~!$&'()*+,;=:@/?%-]+/g, (text) => encode(text));
  for (const [name, value] of entries(query))
    if (value != null) target += `${target.includes('?') ? '&' : '?'}${encode(name)}=${encode(value)}`;
  return target;
}

/** A missing value is refused: without its If-Match, a write would have no condition. */
function toHeader([name, value]) {
  if (value == null || !/^[\t -~]*$/.test(value))
    throw new TypeError(`The header ${name} must be one line of ASCII characters`);
  return [name.toLowerCase(), String(value)];
}

async function read(response) {
  const answer = { status: response.statusCode, headers: response.headers, text: await readText(response) };
  try {
    return { ...answer, json: fromJson(answer.text) ?? {} };
  } catch {
    return { ...answer, json: {} }; // The answer has no body, or comes from a proxy.
  }
}

async function* events(response) {
  let fields = {};
  let unfinished = '';
  for await (const chunk of response.setEncoding('utf8')) {
    const lines = chunk.split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop();
    for (const line of lines) {
      const colon = line.indexOf(':');
      if (colon > 0) fields[line.slice(0, colon)] = line.slice(colon + 1).trim();
      if (line.trim() || !fields.data) continue;
      yield { type: fields.event, id: fields.id ?? '', text: fields.data, json: fromJson(fields.data) };
      fields = {};
    }
  }
}

function nullIfMissing(error) {
  if (error.code === 'key_not_found') return null;
  throw error;
}

function isOfNode({ headers }) {
  return 'x-served-by' in headers || (headers['access-control-expose-headers'] ?? '').includes('X-Served-By');
}

function hasBody(method, { status }) {
  return status >= 200 && status < 300 && !['HEAD', 'OPTIONS'].includes(method.toUpperCase());
}

/** A plug-in need not name the key, but a proxy that resolves '..' may reach any other route. */
function isAboutAnotherKey(method, target, answer) {
  const [route, named] = [KEY_ROUTE.exec(target), answer.json.key];
  if (route?.[1].includes('%2F') && answer.json.code === 'not_found') return true;
  if (!route || (named === undefined && !hasBody(method, answer))) return false;
  const key = decodeURIComponent(route[1]);
  return named === undefined ? key.split('/').includes('..') : named !== key;
}

function isTemporary({ status }) {
  return [0, 408, 429].includes(status) || status >= 500;
}
