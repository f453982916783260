// Shows one entity with all that it waits for, and lets an operator repair it.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { parseKeeping, withVisibleDirections } from './json.js';
import { loadPage, shownPage } from './listing.js';
import { commandOf, targetOf, waiting } from './queues.js';
import { update } from './redraw.js';
import { question, stateActions } from './repair.js';
import { clock, foldedCommands, moment, problem, prose, stored } from './widgets.js';

/**
 * @typedef {object} Visit  Holds the state of one visit to the page of an entity.
 * @property {string} node  gets the requests
 * @property {string[]} names  the keyspace, the type and the id
 * @property {string} root  the path of the keyspace
 * @property {string} path  that of the entity
 * @property {boolean} isOpen  false once the operator has left it
 * @property {import('./retry.js').Retry[]} retries  the latest first
 * @property {() => Promise<void>} refresh  reads the entity
 * @property {() => void} readAgain  also removes the rows of the retries that have ended
 *
 * @typedef {Visit & Record<string, any>} EntityPage  Also has what was read, and the fields of the open question.
 */

const EVENTS = {
  field: 'events',
  isNumbered: true,
  kept: ['body'],
  headings: ['number', 'time', 'kind', 'name', 'fields'],
  row: (event) => [
    event.number,
    moment(event.at),
    event.kind,
    prose(event.name || '–'),
    event.body ? stored(event.body) : '–',
  ],
};

/** Each visit has its own state, so a late answer never changes the page of another entity. */
let shown = null;
addEventListener('hashchange', () => {
  if (shown) shown.isOpen = false;
  shown = null;
});

/** @type {(keyspace: string, type: string, id: string) => unknown} */
export const entityLink = (keyspace, type, id) =>
  html`<a class="text" href="#entities/${[keyspace, type, id].map(encodeURIComponent).join('/')}"
    >${withVisibleDirections(id)}</a
  >`;

/** Reads whether a keyspace is paused, into the object that it returns. */
export function readPause(node, keyspace, isPaused = false) {
  const pause = { keyspace, isPaused };
  const path = `/v1/keyspaces/${encodeURIComponent(keyspace)}/entity-pause`;
  send({ node, path }).then(({ json }) => update(pause, { isPaused: json?.paused }));
  return pause;
}

export const shownPause = ({ keyspace, isPaused }) =>
  isPaused
    ? html`<p id="pause" class="warn">
        This keyspace is paused: no timer, message, call or activity runs until
        <code>moot entity resume ${keyspace}</code>.
      </p>`
    : nothing;

/** Returns the names in the address, or null. A browser would resolve a name of dots to another route. */
export function namesIn(hash) {
  try {
    const names = hash.split('/').slice(1).map(decodeURIComponent);
    return names.length === 3 && !names.some((name) => /^\.{0,2}$/.test(name)) ? names : null;
  } catch {
    return null;
  }
}

function open(names, node) {
  const [keyspace, type, id] = names.map(encodeURIComponent);
  const root = `/v1/keyspaces/${keyspace}`;
  const page = { hash: location.hash, names, root, path: `${root}/entities/${type}/${id}`, node };
  Object.assign(page, { reads: 0, read: null, repair: null, refusal: null, outcome: null, isSending: false });
  Object.assign(page, { isOpen: true, events: {}, retries: [], refresh: () => read(page) });
  page.readAgain = () => {
    page.retries = page.retries.filter(({ progress }) => !progress.isFinal);
    read(page);
  };
  read(page);
  return page;
}

async function read(page) {
  const call = { node: page.node, path: `${page.path}?details=true` };
  const number = ++page.reads;
  page.pause = readPause(page.node, page.names[0], page.pause?.isPaused);
  loadPage(page.events, page.node, { ...EVENTS, path: `${page.path}/events?timeout=5000` });
  const answer = await send(call);
  if (number !== page.reads) return;
  const absent = { version: 0, calls: [], parked: [], timers: [], asks: [] };
  const isAbsent = answer.json?.code === 'entity_not_found';
  const entity = answer.ok ? parseKeeping(answer.text, ['state', 'body']) : isAbsent ? absent : null;
  update(page, { read: { call, entity, error: isAbsent ? '' : answer.error, timeMs: Date.now() } });
}

/** Shows what has come of the latest action. */
function outcome({ retry, answer }) {
  if (retry) {
    const { queue, item, progress } = retry;
    const subject = queue === 'parked' ? `${commandOf(item)} ${item.id}` : targetOf(item);
    return html`<p role="status" class=${progress.tone}>
      ${withVisibleDirections(`Retry of ${subject}: ${progress.text}`)}
    </p>`;
  }
  if (!answer.ok) return problem(answer.error);
  const { reply } = parseKeeping(answer.text, ['reply']);
  const done = answer.headers.has('Idempotent-Replay') ? 'Done once, by an earlier attempt.' : 'Done.';
  return html`<p role="status" class="good">
    ${done} ${reply ? html`The reply is <code tabindex="0">${reply}</code>` : nothing}
  </p>`;
}

function state(page, entity) {
  if (entity.erased) return html`<p class="warn">It was erased. It takes no commands until its id is free again.</p>`;
  const older = entity.compatibleWith ? `, compatible with ${entity.compatibleWith}` : '';
  const version = html`<small
    >version ${entity.version}, written by version ${entity.stateVersion} of the code${older}</small
  >`;
  return html`<h3>State ${entity.state ? version : nothing}</h3>
    ${entity.state ? html`<pre id="state" tabindex="0">${entity.state}</pre>` : html`<p class="muted">It has no state.</p>`}
    ${stateActions(page, entity)}`;
}

/**
 * Shows the entity that the address names, as in `#entities/shop/order/17`.
 * @param {string} node  gets the requests
 */
export function entityPage(node) {
  const names = namesIn(location.hash);
  if (!names)
    return html`<section id="entity">
      ${problem('This address names no entity that a browser can ask for. Use moot entity show.')}
    </section>`;
  if (shown?.hash !== location.hash) shown = open(names, node);
  const page = Object.assign(shown, { node });
  const [keyspace, type, id] = names;
  const entity = page.read?.entity;
  return html`<section id="entity">
      <div class="row">
        <h2 class="grow text"><bdi>${withVisibleDirections(id)}</bdi> <small>${type} in ${keyspace}</small></h2>
        <div class="row">
          <small>${page.read ? `read at ${clock(page.read.timeMs)}` : 'Reading…'}</small>
          <button @click=${page.readAgain}>Read again</button>
        </div>
      </div>
      ${shownPause(page.pause)} ${problem(page.read?.error)} ${entity ? state(page, entity) : nothing}
      ${page.read ? foldedCommands(page.read.call) : nothing}
    </section>
    ${page.repair ? question(page) : nothing} ${entity ? waiting(page, entity) : nothing}
    <section id="entity-events">
      <h2>Events</h2>
      ${shownPage(page.events, node)}
    </section>
    ${page.outcome ? html`<section id="outcome">${outcome(page.outcome)}</section>` : nothing}`;
}
