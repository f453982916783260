// Shows one entity with all that it waits for, and lets an operator repair it.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { parseKeeping } from './json.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { checkbox, clock, commands, foldedCommands, into, moment, problem, prose, submitting, table } from './widgets.js';

/**
 * @typedef {object} Repair  Is a request that the page shows before it sends it.
 * @property {string} title
 * @property {string} effect  what will happen
 * @property {'state'|'command'} [form]  what the operator must fill in
 * @property {(page: object) => Omit<import('./api.js').Call, 'node'>} request
 */

const OUTDATED = 'The entity has changed meanwhile, so nothing was done. Check its state, and begin this repair again.';

const EVENTS = {
  field: 'events',
  isNumbered: true,
  kept: ['body'],
  headings: ['number', 'time', 'kind', 'name', 'fields'],
  row: (event) => [event.number, moment(event.at), event.kind, prose(event.name || '–'), event.body ? fields(event) : '–'],
};

/** Each visit has its own state, so a late answer never changes the page of another entity. */
let shown = null;
addEventListener('hashchange', () => (shown = null));

/** @type {(keyspace: string, type: string, id: string) => unknown} */
export const entityLink = (keyspace, type, id) =>
  html`<a class="text" href="#entities/${[keyspace, type, id].map(encodeURIComponent).join('/')}">${id}</a>`;

/** @type {(call: {activity?: string, participant?: string, path?: string}) => string} */
export const targetOf = (call) => (call.activity ? `activity ${call.activity}` : `${call.participant} ${call.path}`);

/** @type {(parked: {activity?: string, command: string}) => string} */
export const commandOf = (parked) => (parked.activity ? `activity ${parked.activity}` : parked.command);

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
        This keyspace is paused: no timer, message, call or activity runs until <code>moot entity resume ${keyspace}</code>.
      </p>`
    : nothing;

/** Returns the names in the address, or null. A browser would resolve a name of dots to another route. */
function namesIn(hash) {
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
  Object.assign(page, { reads: 0, read: null, repair: null, outcome: null, isSending: false, events: {} });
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

async function apply(page, request) {
  update(page, { isSending: true, outcome: null });
  const answer = await send({ node: page.node, ...request });
  update(page, { isSending: false, outcome: answer, repair: answer.ok ? null : page.repair });
  await read(page);
}

/** @param {Repair} repair */
function propose(page, repair, fields = {}) {
  update(page, { repair, outcome: null, ...fields });
  requestAnimationFrame(() => document.querySelector('#repair :is([name=command], textarea, button)')?.focus());
}

/** The condition has the version that the operator saw when the repair began. */
const condition = ({ version }) => [version ? ['If-Match', `"${version}"`] : ['If-None-Match', '*']];

function stateActions(page, entity) {
  const set = {
    title: 'Set the state',
    effect: 'No handler runs, and timers and calls stay. Nothing changes if the entity has changed meanwhile.',
    form: 'state',
    request: ({ path, json, stateVersion }) => ({
      method: 'PUT',
      path: stateVersion ? `${path}?stateVersion=${encodeURIComponent(stateVersion)}` : path,
      headers: condition(entity),
      body: json,
    }),
  };
  const remove = {
    title: 'Delete the entity',
    effect: 'Its state and its timers are deleted. The answers to its open calls and asks still arrive.',
    request: ({ path }) => ({ method: 'DELETE', path, headers: condition(entity) }),
  };
  const command = {
    title: 'Send a command',
    effect: 'The handler runs it as it does the command of a client.',
    form: 'command',
    request: ({ path, command, isInternal, json }) => ({
      method: 'POST',
      path: `${path}/${encodeURIComponent(command)}${isInternal ? '?internal=true' : ''}`,
      body: json,
    }),
  };
  return html`<div class="row">
    <button @click=${() => propose(page, command, { command: '', isInternal: false, json: '{}' })}>Send a command…</button>
    <button @click=${() => propose(page, set, { json: entity.state ?? '', stateVersion: entity.stateVersion ?? '' })}>Set the state…</button>
    <button ?disabled=${!entity.version} @click=${() => propose(page, remove)}>Delete the entity…</button>
  </div>`;
}

function queueActions(page, queue, item, deletion) {
  const path = `${page.root}/${queue}/${encodeURIComponent(item.id)}`;
  const retry = () => {
    page.repair = null;
    apply(page, { method: 'POST', path: `${path}/retry` });
  };
  return html`<span class="badge text">
    <button ?disabled=${page.isSending} @click=${retry}>Retry</button>
    <button @click=${() => propose(page, { ...deletion, request: () => ({ method: 'DELETE', path }) })}>Delete…</button>
  </span>`;
}

function callRow(page, call) {
  const deletion = {
    title: `Delete the call to ${targetOf(call)}`,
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

const fields = (item) => html`<code class="text">${item.body}</code>`;

function parkedRow(page, parked) {
  const deletion = {
    title: `Delete the parked ${commandOf(parked)}`,
    effect: 'It will never run. If an entity has asked for it, that entity gets its command for a failure.',
  };
  const actions = queueActions(page, 'parked', parked, deletion);
  return [prose(commandOf(parked)), fields(parked), prose(parked.error), moment(parked.at), actions];
}

function waiting(page, { calls, parked, timers, asks, more }) {
  const part = (title, headings, rows) => (rows.length ? html`<h3>${title}</h3>${table(title, headings, rows)}` : nothing);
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
      ['command', 'fields', 'error', 'since', 'actions'],
      parked.map((each) => parkedRow(page, each)),
    )}
    ${part(
      'Timers',
      ['name', 'time', 'command', 'fields'],
      timers.map((timer) => [prose(timer.name), moment(timer.time), prose(timer.command), fields(timer)]),
    )}
    ${asks.length ? html`<h3>Asks</h3>` : nothing}
    ${asks.map((ask) => html`<p>It awaits the answer of an entity until ${moment(ask.deadline)}.</p>`)}
    ${more ? html`<p class="warn">There may be more calls or parked commands. The lists have them all.</p>` : nothing}
  </section>`;
}

function inputs(page) {
  const isCommand = page.repair.form === 'command';
  const name = html`<div class="row">
    <label class="grow"
      >Command <input name="command" required pattern="[^.]+" autocapitalize="off" .value=${page.command} @input=${into(page, 'command')}
    /></label>
    ${checkbox('Allow an internal command', page.isInternal, (isInternal) => update(page, { isInternal }))}
  </div>`;
  const version = html`<label class="block"
    >Version of the code that this JSON is for, or empty for that of the host
    <input name="stateVersion" inputmode="numeric" .value=${page.stateVersion} @input=${into(page, 'stateVersion')}
  /></label>`;
  return html`${isCommand ? name : version}
    <label class="block"
      >${isCommand ? 'Fields' : 'State'} as JSON
      <textarea name="json" rows=${isCommand ? 3 : 10} spellcheck="false" .value=${page.json} @input=${into(page, 'json')}></textarea>
    </label>`;
}

function question(page) {
  const { title, effect, form, request } = page.repair;
  const call = { node: page.node, ...request(page) };
  return html`<section id="repair" class="question">
    <h2 class="text">${title}</h2>
    <form @submit=${submitting(() => apply(page, request(page)))}>
      <p>${effect}</p>
      ${form ? inputs(page) : nothing}
      <div class="row">
        <button type="button" @click=${() => update(page, { repair: null, outcome: null })}>Cancel</button>
        <button class="danger" ?disabled=${page.isSending}>Send this request</button>
      </div>
      ${problem(page.outcome?.status === 412 ? OUTDATED : page.outcome?.error)} ${form ? foldedCommands(call) : commands(call)}
    </form>
  </section>`;
}

function outcome({ ok, error, json, text }) {
  if (!ok) return problem(error);
  if (json.waitsFor) return html`<p role="status" class="warn">No attempt begins: it waits for ${json.waitsFor}.</p>`;
  if (json.dropped) return html`<p role="status" class="warn">It is dropped: the entity has cancelled or replaced this timer.</p>`;
  const { reply } = parseKeeping(text, ['reply']);
  return html`<p role="status" class="good">Done. ${reply ? html`The reply is <code tabindex="0">${reply}</code>` : nothing}</p>`;
}

function state(page, entity) {
  if (entity.erased) return html`<p class="warn">It was erased. It takes no commands until its id is free again.</p>`;
  const older = entity.compatibleWith ? `, compatible with ${entity.compatibleWith}` : '';
  const version = html`<small>version ${entity.version}, written by version ${entity.stateVersion} of the code${older}</small>`;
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
        <h2 class="grow text"><bdi>${id}</bdi> <small>${type} in ${keyspace}</small></h2>
        <div class="row">
          <small>${page.read ? `read at ${clock(page.read.timeMs)}` : 'Reading…'}</small>
          <button @click=${() => read(page)}>Read again</button>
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
    ${page.outcome && !page.repair ? html`<section id="outcome">${outcome(page.outcome)}</section>` : nothing}`;
}
