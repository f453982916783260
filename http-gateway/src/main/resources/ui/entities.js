// Lists the types of entities and the parked commands of a keyspace.
import { html } from './lit-html.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { prose, select, submitting } from './widgets.js';

const LISTS = {
  types: {
    path: 'entity-types',
    isWhole: true,
    headings: ['type', 'nodes and versions', 'stuck at'],
    row: (type) => [
      prose(type.name),
      prose(type.nodes.map(({ id, version }) => `${id}: ${version}`).join(', ') || '–'),
      prose(type.stuck.join(', ') || '–'),
    ],
  },
  parked: {
    path: 'parked',
    headings: ['id', 'type', 'entity', 'command', 'error'],
    row: (parked) => [parked.id, ...['type', 'entity', 'command', 'error'].map((field) => prose(parked[field]))],
  },
};

const state = { kind: 'types', keyspace: '', page: null };

function load(node, keyspace) {
  const list = LISTS[state.kind];
  loadPage(state, node, { ...list, path: `/v1/keyspaces/${keyspace}/${list.path}?timeout=5000`, field: state.kind });
}

/** @param {import('./app.js').Scene} scene */
export function entitiesPanel({ view, target }) {
  const offered = view.keyspaces.filter(({ content }) => content === 'entities').map(({ keyspace }) => keyspace);
  const chosen = offered.includes(state.keyspace) ? state.keyspace : offered[0];
  return html`<section id="entity-lists">
    <h2>Entities</h2>
    ${chosen
      ? html`<form class="row" @submit=${submitting(() => load(target, chosen))}>
            ${select('Keyspace', offered, chosen, (keyspace) => update(state, { keyspace, page: null }))}
            ${select('Kind', Object.keys(LISTS), state.kind, (kind) => update(state, { kind, page: null }))}
            <button class="primary">List</button>
          </form>
          ${shownPage(state, target)}`
      : html`<p class="muted">No keyspace has entities. <code>moot keyspace create bank --content entities</code> makes one.</p>`}
  </section>`;
}
