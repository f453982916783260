// Shows one run of a workflow as a timeline, with what it waits for.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { namesIn, readPause, shownPause } from './entity.js';
import { parseKeeping, withVisibleDirections } from './json.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { question } from './repair.js';
import { entryActions, runActions } from './run-repair.js';
import { foldedCommands, moment, problem, prose, stored, table } from './widgets.js';

/** @type {(json?: string) => unknown} */
const value = (json) => (json && json !== 'null' ? stored(json) : '–');

const HISTORY = {
  field: 'history',
  isNumbered: true,
  kept: ['value'],
  headings: ['time', 'what', 'path', 'call or signal', 'input or result', 'note'],
  row: (entry) => [
    moment(entry.at),
    entry.kind.replaceAll('_', ' '),
    entry.path || '–',
    prose(entry.name || '–'),
    value(entry.value),
    prose(entry.text || '–'),
  ],
};

/** @type {any} */
let shown = null;
addEventListener('hashchange', () => (shown = null));

/** @type {(keyspace: string, type: string, id: string) => unknown} */
export const runLink = (keyspace, type, id) =>
  html`<a class="text" href="#workflows/${[keyspace, type, id].map(encodeURIComponent).join('/')}"
    >${withVisibleDirections(id)}</a
  >`;

/** @type {(run: any) => string} */
export function progressOf({ phase, problem: why, waits }) {
  if (why) return `${phase} with ${why.reason}${why.path && ` at ${why.path}`}: ${why.text}`;
  return phase === 'running' && waits.length ? `waits for ${waits.map(({ call }) => call).join(', ')}` : phase;
}

/** @type {(page: any) => Promise<void>} */
async function read(page) {
  const call = { node: page.node, path: `${page.path}?details=true` };
  const number = ++page.reads;
  page.pause = readPause(page.node, page.names[0], page.pause?.isPaused);
  loadPage(page.history, page.node, { ...HISTORY, path: `${page.path}/history?timeout=5000` });
  const answer = await send(call);
  const kept = ['input', 'status', 'result', 'value'];
  const run = answer.ok ? parseKeeping(answer.text, kept, { isOneLine: true }) : null;
  if (number === page.reads) update(page, { read: { call, run, error: answer.error } });
}

/** @type {(names: string[], node: string) => any} */
function open(names, node) {
  const [keyspace, type, id] = names.map(encodeURIComponent);
  const path = `/v1/keyspaces/${keyspace}/workflows/${type}/${id}`;
  const page = { hash: location.hash, names, path, node, reads: 0, history: {}, readAgain: () => read(page) };
  read(page);
  return page;
}

/** @type {(page: any, run: any) => unknown} */
function details(page, run) {
  const fields = ['input', 'status', 'result'].filter((name) => run[name]);
  const waits = run.waits.map((call) => [
    call.path,
    prose(call.call),
    value(call.input),
    call.attempts ?? '–',
    prose(call.lastError ?? '–'),
    moment(call.nextAttempt),
    moment(call.until),
  ]);
  const entries = run.journal.map((entry) => [
    entry.path,
    prose(entry.call),
    entry.version,
    entry.end ?? '–',
    value(entry.value),
    entryActions(page, run, entry),
  ]);
  const part = (title, headings, rows) =>
    rows.length
      ? html`<h3>${title}</h3>
          ${table(title, headings, rows)}`
      : nothing;
  return html`<p id="progress" class=${run.problem ? 'bad' : ''}>${prose(progressOf(run))}</p>
    ${fields.map((name) => html`<div>${name}: ${stored(run[name])}</div>`)}
    ${run.signals.length ? html`<p>Unread signals: ${prose(run.signals.join(', '))}</p>` : nothing}
    ${runActions(page, run)}
    ${part('Open calls', ['path', 'call', 'input', 'attempts', 'last error', 'next attempt', 'until'], waits)}
    ${part('Journal', ['path', 'call', 'version', 'end', 'value', 'actions'], entries)}`;
}

/**
 * Shows the run that the address names, as in `#workflows/shop/subscription/ann`.
 * @param {string} node  gets the requests
 */
export function runPage(node) {
  const names = namesIn(location.hash);
  if (!names)
    return html`<section id="run">
      ${problem('This address names no run that a browser can ask for. Use moot workflow show.')}
    </section>`;
  if (shown?.hash !== location.hash) shown = open(names, node);
  const page = Object.assign(shown, { node });
  const [keyspace, type, id] = names;
  const answer = page.outcome?.answer;
  return html`<section id="run">
      <div class="row">
        <h2 class="grow text"><bdi>${withVisibleDirections(id)}</bdi> <small>${type} in ${keyspace}</small></h2>
        <button @click=${page.readAgain}>Read again</button>
      </div>
      ${shownPause(page.pause)} ${problem(page.read?.error)} ${page.read?.run ? details(page, page.read.run) : nothing}
      ${page.read ? foldedCommands(page.read.call) : nothing}
      ${answer?.ok ? html`<p role="status" class="good">Done.</p>` : problem(answer?.error)}
    </section>
    ${page.repair ? question(page) : nothing}
    <section id="run-history">
      <h2>Timeline</h2>
      ${shownPage(page.history, node)}
    </section>`;
}
