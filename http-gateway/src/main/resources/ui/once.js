// Sends a command or a change to an entity so that it takes effect once, however often its answer is lost.
import { send } from './api.js';

/** @typedef {import('./api.js').Call} Call */

const MAX_DOUBTS = 100;

/** An entity stores these answers under the idempotency key. Any other says nothing about earlier attempts. */
const STORED_CODES = ['command_rejected', 'handler_failed', 'precondition_failed'];

/**
 * Has the requests whose outcome is unknown. They outlast a form, since the operator may fill it in again.
 * @type {Map<string, {key: string, wallMs: number, steadyMs: number}>}
 */
const doubts = new Map();

/** @type {(call: Call) => string} */
const nameOf = ({ method, path, headers, body }) => JSON.stringify([method, path, headers, body]);

/** @type {(call: Call) => boolean} */
export const isInDoubt = (call) => doubts.has(nameOf(call));

/** Browsers offer `randomUUID` only with TLS. */
const newKey = () => `moot~${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;

/**
 * Sends a request, with the idempotency key of an equal one whose outcome is unknown.
 * @param {Call} call
 * @returns {Promise<import('./api.js').Answer>}
 */
export async function sendOnce(call) {
  const name = nameOf(call);
  const earlier = doubts.get(name);
  const first = earlier ?? { key: newKey(), wallMs: Date.now(), steadyMs: performance.now() };
  doubts.set(name, first);
  if (doubts.size > MAX_DOUBTS) doubts.delete(doubts.keys().next().value);
  // The wall clock can be set back, and the steady one stands still while the computer sleeps.
  const age = Math.ceil(Math.max(Date.now() - first.wallMs, performance.now() - first.steadyMs));
  const added = [['Idempotency-Key', first.key], ...(earlier ? [['X-Attempt-Age', `${age}`]] : [])];
  const answer = await send({ ...call, headers: [...(call.headers ?? []), ...added] });
  const code = answer.json?.code;
  if (code === 'idempotency_key_forgotten') {
    doubts.delete(name);
    return { ...answer, error: `${answer.error}. Check the state: if you send this again, it is a new request.` };
  }
  if (answer.ok || STORED_CODES.includes(code) || (!earlier && !answer.isUnknown)) doubts.delete(name);
  return answer;
}
