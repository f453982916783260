// Retries a parked command or a call, and follows it until its result is known.
import { send } from './api.js';
import { parseKeeping } from './json.js';
import { update } from './redraw.js';
import { pause } from './streams.js';

/**
 * @typedef {object} Progress  Says what the page knows of a retry.
 * @property {string} word  stands in its row
 * @property {string} text
 * @property {'good'|'warn'|'bad'} tone
 * @property {boolean} [isFinal]
 *
 * @typedef {object} Retry
 * @property {'parked'|'calls'} queue
 * @property {any} item  as the entity had it before
 * @property {Progress} progress
 *
 * @typedef {import('./entity.js').EntityPage} EntityPage
 */

/** The page reads nothing for so long after a click, so that no row moves under the pointer. */
const FIRST_PAUSE_MS = 1000;
const LONGEST_PAUSE_MS = 5000;

/** @type {(tone: Progress['tone'], word: string, text: string) => Progress} */
const ended = (tone, word, text) => ({ tone, word, text, isFinal: true });

/** @type {(text: string) => Progress} */
const queued = (text) => ({ tone: 'warn', word: 'Queued', text: `Queued. ${text}` });

/** @type {(page: EntityPage, cause: string) => Promise<Progress>} */
async function waitingFor({ node, root }, cause) {
  const { json } = await send({ node, path: `${root}/entity-pause` });
  return queued(json?.paused ? 'It waits until the keyspace is resumed.' : `It waits for ${cause}.`);
}

/** @type {(reason: string) => Progress} */
const unseen = (reason) => ({ tone: 'warn', word: 'Unknown', text: `The page cannot see its result: ${reason}` });

/**
 * Reads the state as text, or undefined if there is none. Returns null if the read fails.
 * @type {(page: EntityPage) => Promise<string|undefined|null>}
 */
async function stateOf({ node, path }) {
  const answer = await send({ node, path });
  if (answer.ok) return parseKeeping(answer.text, ['state']).state;
  return answer.json?.code === 'entity_not_found' ? undefined : null;
}

/** @type {(page: EntityPage, parked: any, before: string|undefined|null) => Promise<Progress>} */
async function ofParked(page, { id, type, entity, nonce, activity }, before) {
  const names = [type, entity, nonce].map(encodeURIComponent).join('/');
  const { ok, error, json } = await send({ node: page.node, path: `${page.root}/messages/${names}` });
  if (!ok) return unseen(error);
  if (json.place === 'unknown') return unseen('too much waits in its partition.');
  if (json.place === 'inbox') return waitingFor(page, 'the turn of its entity');
  if (json.place === 'calls') return waitingFor(page, 'the end of its attempts');
  if (json.id === id) return ended('warn', 'Parked', 'The answer was lost, and it is still parked. Retry it again.');
  if (json.id) return ended('bad', 'Parked again', `It has failed again, and is parked as ${json.id}: ${json.error}`);
  if (activity) return ended('good', 'Ended', 'The activity has ended, and is not parked again.');
  // A rejection leaves no trace in the partition.
  const after = await stateOf(page);
  if (before !== null && after !== null && before !== after)
    return ended('good', 'Handled', 'The entity has handled it.');
  return ended(
    'warn',
    'Handled',
    'It has left the queue, but the page sees no new state: the entity may have rejected it.',
  );
}

/** @type {(page: EntityPage, call: any) => Promise<Progress>} */
async function ofCall(page, { id, attempts }) {
  const { ok, error, json } = await send({ node: page.node, path: `${page.path}?details=true` });
  if (!ok && json?.code !== 'entity_not_found') return unseen(error);
  const call = json.calls?.find((each) => each.id === id);
  if (!call) return ended('warn', 'Ended', 'Its attempts have ended. The state or the parked commands show how.');
  const hasFailed = call.attempts > attempts && call.waitsFor === 'its next attempt';
  return hasFailed
    ? ended('bad', 'Failed', `The attempt has failed: ${call.lastError}`)
    : waitingFor(page, call.waitsFor);
}

/** @type {(answer: import('./api.js').Answer, retry: Retry) => Progress} */
function ofAnswer({ ok, error, isUnknown, json }, { item }) {
  if (isUnknown) return { tone: 'warn', word: 'Unknown', text: error, isFinal: !item.nonce };
  if (!ok) return ended('bad', 'Refused', error);
  if (json.waitsFor) return ended('warn', 'Waiting', `No attempt begins: it waits for ${json.waitsFor}.`);
  if (json.dropped) return ended('warn', 'Dropped', 'It is dropped: the entity has cancelled or replaced this timer.');
  return queued('');
}

/**
 * Sends a retry, and keeps its progress up to date.
 * @param {EntityPage} page
 * @param {Retry} retry
 */
export async function follow(page, retry) {
  const { queue, item } = retry;
  const before = queue === 'parked' ? await stateOf(page) : null;
  const path = `${page.root}/${queue}/${encodeURIComponent(item.id)}/retry`;
  let progress = ofAnswer(await send({ node: page.node, method: 'POST', path }), retry);
  update(retry, { progress: { ...progress, isFinal: false } });
  for (let round = 1; page.isOpen && !retry.progress.isFinal; round++) {
    await pause(Math.min(round * FIRST_PAUSE_MS, LONGEST_PAUSE_MS));
    if (document.hidden) continue;
    if (!progress.isFinal) progress = await (queue === 'parked' ? ofParked(page, item, before) : ofCall(page, item));
    // The page must not show a result beside an older state.
    if (progress.isFinal) await page.refresh();
    update(retry, { progress });
  }
}
