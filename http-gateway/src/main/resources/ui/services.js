// Lists the locks, streams, consumers and sagas.
import { html } from './lit-html.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { may, needs } from './rights.js';
import { into, number, prose, seconds, select, submitting } from './widgets.js';

const LISTS = {
  locks: {
    headings: ['lock', 'owner', 'ends in', 'waiters'],
    row: (lock) => [prose(lock.name), prose(lock.owner), seconds(lock.remainingMs ?? NaN), number(lock.waiters)],
  },
  streams: { headings: ['stream', 'version'], row: (stream) => [prose(stream.id), stream.version] },
  consumers: { headings: ['consumer', 'position'], row: (consumer) => [prose(consumer.name), consumer.position] },
  sagas: {
    headings: ['saga', 'name', 'state', 'step', 'last error'],
    row: (saga) => [prose(saga.id), prose(saga.name), saga.state, saga.step, prose(saga.lastError ?? '–')],
  },
};

const state = { kind: 'locks', name: '', page: null };

function load(node) {
  const { kind, name } = state;
  const filter = name && `${kind === 'sagas' ? 'name' : 'prefix'}=${encodeURIComponent(name)}&`;
  loadPage(state, node, { path: `/v1/${kind}?${filter}timeout=5000`, field: kind, ...LISTS[kind] });
}

/** @param {import('./app.js').Scene} scene */
export function servicesPanel({ target }) {
  if (!may('read', '_services'))
    return html`<section id="service-lists">${needs('This panel', 'read', '_services')}</section>`;
  return html`<section id="service-lists">
    <h2>Locks, streams and sagas</h2>
    <form class="row" @submit=${submitting(() => load(target))}>
      ${select('Kind', Object.keys(LISTS), state.kind, (kind) => update(state, { kind, page: null }))}
      <label class="grow"
        >${state.kind === 'sagas' ? 'Name' : 'Prefix'}
        <input name="name" autocapitalize="off" .value=${state.name} @input=${into(state, 'name')}
      /></label>
      <button class="primary">List</button>
    </form>
    ${shownPage(state, target)}
  </section>`;
}
