// Counts and lists the runs of workflows in a keyspace, and lists its schedules.
import { html } from './lit-html.js';
import { send } from './api.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { may } from './rights.js';
import { progressOf, runLink, runPage } from './run.js';
import { moment, number, prose, select } from './widgets.js';

const PHASES = ['running', 'stuck', 'completed', 'failed', 'cancelled'];

/** Each phase is counted up to here, so that the page costs a large cluster little. */
const MOST_COUNTED = 1000;

/** @type {{keyspace: string, title: string, types: {page: any}, runs: {page: any}, schedules: {page: any}}} */
const state = { keyspace: '', title: '', types: { page: null }, runs: { page: null }, schedules: { page: null } };

/** @type {(type: string, phase: string) => string} */
const runsPath = (type, phase) => `/v1/keyspaces/${state.keyspace}/workflows/${type}?phase=${phase}`;

/** @type {(node: string, path: string) => Promise<string>} */
async function count(node, path) {
  let runs = 0;
  let cursor = '';
  do {
    const after = cursor && `&cursor=${encodeURIComponent(cursor)}`;
    const answer = await send({ node, path: `${path}&limit=${MOST_COUNTED - runs}${after}` });
    if (!answer.ok) return '?';
    runs += answer.json.runs.length;
    cursor = answer.json.cursor;
  } while (cursor && runs < MOST_COUNTED);
  return number(runs) + (cursor ? '+' : '');
}

/** @type {(node: string, type: string, phase: string) => void} */
function listRuns(node, type, phase) {
  const { keyspace } = state;
  state.title = `Runs of ${type} in the phase ${phase}`;
  loadPage(state.runs, node, {
    path: runsPath(type, phase),
    field: 'runs',
    headings: ['id', 'started', 'progress'],
    row: (run) => [runLink(keyspace, type, run.id), moment(run.startedAt), prose(progressOf(run))],
  });
}

/** @type {(node: string, keyspace: string) => void} */
function load(node, keyspace) {
  Object.assign(state, { keyspace, title: '', runs: { page: null } });
  loadPage(state.types, node, {
    path: `/v1/keyspaces/${keyspace}/workflows`,
    field: 'types',
    isWhole: true,
    headings: ['type', 'versions', ...PHASES],
    row: (type) => [
      prose(type.name),
      type.versions.join(', '),
      ...PHASES.map(
        (phase) =>
          html`<button title="List the runs in the phase ${phase}" @click=${() => listRuns(node, type.name, phase)}>
            ${type[phase] ?? '…'}
          </button>`,
      ),
    ],
    complete: async (type) => {
      for (const phase of PHASES) update(type, { [phase]: await count(node, runsPath(type.name, phase)) });
    },
  });
  loadPage(state.schedules, node, {
    path: `/v1/keyspaces/${keyspace}/schedules?timeout=5000`,
    field: 'schedules',
    headings: ['name', 'cron', 'zone', 'type', 'next run', 'running'],
    row: ({ name, cron, zone, type, next, running }) => [
      prose(name),
      prose(cron),
      zone,
      type,
      moment(next),
      running ? runLink(keyspace, type, running) : '–',
    ],
  });
}

/** @param {import('./app.js').Scene} scene */
export function workflowsPanel({ view, target }) {
  if (location.hash.includes('/')) return runPage(target);
  const offered = view.keyspaces
    .filter(({ content, keyspace }) => content === 'entities' && may('read', keyspace))
    .map(({ keyspace }) => keyspace);
  if (offered.length === 0)
    return html`<section id="workflows">
      <h2>Workflows</h2>
      <p class="muted">Workflows run in a keyspace of entities, and this page can read none.</p>
    </section>`;
  if (!offered.includes(state.keyspace)) load(target, offered[0]);
  return html`<section id="workflows">
      <h2>Workflows</h2>
      <div class="row">
        ${select('Keyspace', offered, state.keyspace, (keyspace) => load(target, keyspace))}
        <button @click=${() => load(target, state.keyspace)}>Count again</button>
      </div>
      ${shownPage(state.types, target)}
    </section>
    <section id="runs" ?hidden=${!state.title}>
      <h2>${state.title}</h2>
      ${shownPage(state.runs, target)}
    </section>
    <section id="schedules">
      <h2>Schedules</h2>
      ${shownPage(state.schedules, target)}
    </section>`;
}
