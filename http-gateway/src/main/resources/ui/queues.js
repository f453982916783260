// Shows the calls, parked commands, timers and asks of an entity, with the buttons that retry and delete them.
import { html, nothing } from './lit-html.js';
import { update } from './redraw.js';
import { propose } from './repair.js';
import { follow } from './retry.js';
import { may } from './rights.js';
import { moment, prose, stored, table } from './widgets.js';

/** @typedef {import('./entity.js').EntityPage} EntityPage */

/** A page keeps the rows of so many retries that have ended. */
const KEPT_RETRIES = 100;

/** @type {(call: {activity?: string, participant?: string, path?: string}) => string} */
export const targetOf = (call) => (call.activity ? `activity ${call.activity}` : `${call.participant} ${call.path}`);

/** @type {(parked: {activity?: string, command: string}) => string} */
export const commandOf = (parked) => (parked.activity ? `activity ${parked.activity}` : parked.command);

/** @type {(page: EntityPage, queue: 'parked'|'calls', item: any) => void} */
function retry(page, queue, item) {
  /** @type {import('./retry.js').Retry} */
  const begun = { queue, item, progress: { tone: 'warn', word: 'Sending…', text: 'Sending…' } };
  const isKept = (other, index) => !other.progress.isFinal || (other.item.id !== item.id && index < KEPT_RETRIES);
  update(page, { retries: [begun, ...page.retries.filter(isKept)], outcome: { retry: begun } });
  follow(page, begun);
}

/** @type {(page: EntityPage, queue: 'parked'|'calls', item: any, deletion: any) => unknown} */
function queueActions(page, queue, item, deletion) {
  const progress = page.retries.find((each) => each.item.id === item.id)?.progress;
  if (progress && !(progress.isFinal && page.read.entity[queue].includes(item)))
    return html`<span class="actions ${progress.tone}" title=${progress.text}>${progress.word}</span>`;
  if (!may('admin', page.names[0])) return '–';
  const path = `${page.root}/${queue}/${encodeURIComponent(item.id)}`;
  // The first half of a double click may have closed a question, which moves the rows.
  return html`<span class="actions">
    <button @click=${({ detail }) => detail < 2 && retry(page, queue, item)}>Retry</button>
    <button @click=${() => propose(page, { ...deletion, request: () => ({ method: 'DELETE', path }) })}>Delete…</button>
  </span>`;
}

/** @type {(page: EntityPage, call: any) => unknown[]} */
function callRow(page, call) {
  const deletion = {
    title: `Delete the call to ${targetOf(call)}${call.name ? ` as ${call.name}` : ''}, with the id ${call.id}`,
    effect:
      'Its attempts end, although one may have done its work. The entity gets its command for a failure, with UNKNOWN. An activity without such a command is parked.',
  };
  return [
    prose(targetOf(call) + (call.name ? ` as ${call.name}` : '')),
    prose(call.waitsFor),
    call.attempts,
    prose(call.lastError ?? '–'),
    moment(call.since),
    moment(call.deadline),
    queueActions(page, 'calls', call, deletion),
  ];
}

/** @type {(page: EntityPage, parked: any) => unknown[]} */
function parkedRow(page, parked) {
  const deletion = {
    title: `Delete the parked ${commandOf(parked)}, with the id ${parked.id}`,
    body: parked.body,
    effect: 'It will never run. If an entity has asked for it, that entity gets its command for a failure.',
  };
  const actions = queueActions(page, 'parked', parked, deletion);
  return [
    prose(commandOf(parked)),
    html`<span class="badge">${parked.id}</span>`,
    stored(parked.body),
    prose(parked.error),
    moment(parked.at),
    actions,
  ];
}

/**
 * Adds the items that have left a queue by a retry. Without their rows, the next one would slide under the pointer.
 * @type {(page: EntityPage, queue: 'parked'|'calls') => any[]}
 */
function withRetried(page, queue) {
  const listed = page.read.entity[queue];
  const retried = page.retries.filter((each) => each.queue === queue).map(({ item }) => item);
  return [...listed, ...retried.filter((item) => !listed.some(({ id }) => id === item.id))].sort((one, other) =>
    one.id.localeCompare(other.id, 'en', { numeric: true }),
  );
}

/** @type {(page: EntityPage, entity: any) => unknown} */
export function waiting(page, { timers, asks, more }) {
  const [calls, parked] = [withRetried(page, 'calls'), withRetried(page, 'parked')];
  const part = (title, headings, rows) =>
    rows.length
      ? html`<h3>${title}</h3>
          ${table(title, headings, rows)}`
      : nothing;
  const isIdle = !more && [calls, parked, timers, asks].every((items) => items.length === 0);
  return html`<section id="waiting">
    <h2>What it waits for</h2>
    ${isIdle ? html`<p class="muted">It has no open call, parked command, timer, or ask with a deadline.</p>` : nothing}
    ${part(
      'Calls and activities',
      ['target', 'waits for', 'attempts', 'last error', 'since', 'deadline', 'actions'],
      calls.map((call) => callRow(page, call)),
    )}
    ${part(
      'Parked',
      ['command', 'id', 'fields', 'error', 'since', 'actions'],
      parked.map((each) => parkedRow(page, each)),
    )}
    ${part(
      'Timers',
      ['name', 'time', 'command', 'fields'],
      timers.map((timer) => [prose(timer.name), moment(timer.time), prose(timer.command), stored(timer.body)]),
    )}
    ${asks.length ? html`<h3>Asks</h3>` : nothing}
    ${asks.map((ask) => html`<p>It awaits the answer of an entity until ${moment(ask.deadline)}.</p>`)}
    ${more ? html`<p class="warn">There may be more calls or parked commands. The lists have them all.</p>` : nothing}
  </section>`;
}
