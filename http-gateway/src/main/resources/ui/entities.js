// Lists the types, the entities, the calls, the parked commands and the consumers of a keyspace.
import { html } from './lit-html.js';
import { send } from './api.js';
import { entityLink, entityPage, readPause, shownPause } from './entity.js';
import { loadPage, shownPage } from './listing.js';
import { commandOf, targetOf } from './queues.js';
import { update } from './redraw.js';
import { may } from './rights.js';
import { checkbox, into, prose, seconds, select, stored, submitting } from './widgets.js';

const codeOf = ({ id, version, compatibleWith }) =>
  `${id}: ${version}${compatibleWith < version ? ` (compatible with ${compatibleWith})` : ''}`;

const pinOf = ({ version, except }) =>
  `version ${version}${except?.length ? `, except in partitions ${except.join(', ')}` : ''}`;

function consumersOf({ feed }) {
  if (!feed) return '…';
  if (!feed.ok) return feed.error;
  return feed.json.consumers.map(({ name, lagMillis }) => `${name}: ${seconds(lagMillis)}`).join(', ') || '–';
}

const LISTS = {
  types: {
    path: 'entity-types',
    isWhole: true,
    headings: ['type', 'nodes and versions', 'pinned to', 'consumers and their lag', 'stuck at'],
    row: (type) => [
      prose(type.name),
      prose(type.nodes.map(codeOf).join(', ') || '–'),
      prose(type.pin ? pinOf(type.pin) : '–'),
      prose(consumersOf(type)),
      prose(type.stuck.join(', ') || '–'),
    ],
  },
  entities: {
    kept: ['state'],
    headings: ['id', 'state', 'version of the code'],
    row: (entity, keyspace, type) => [entityLink(keyspace, type, entity.id), stored(entity.state), entity.stateVersion],
  },
  calls: {
    path: 'calls',
    headings: ['entity', 'type', 'target', 'waits for', 'attempts', 'last error'],
    row: (call, keyspace) => [
      entityLink(keyspace, call.type, call.entity),
      call.type,
      prose(targetOf(call)),
      prose(call.waitsFor),
      call.attempts,
      prose(call.lastError ?? '–'),
    ],
  },
  parked: {
    path: 'parked',
    headings: ['id', 'type', 'entity', 'command', 'error'],
    row: (parked, keyspace) => [
      parked.id,
      prose(parked.type),
      entityLink(keyspace, parked.type, parked.entity),
      prose(commandOf(parked)),
      prose(parked.error),
    ],
  },
  consumers: {
    isWhole: true,
    headings: ['name', 'age of its oldest unread event'],
    row: (consumer) => [prose(consumer.name), seconds(consumer.lagMillis)],
  },
};

const range = { value: '', prefix: '', from: '', to: '', reverse: false };
const state = { kind: 'types', keyspace: '', type: '', index: '', ...range, page: null, pause: null };
addEventListener('hashchange', () => (state.pause = null));

function load(node, keyspace) {
  const list = LISTS[state.kind];
  const type = encodeURIComponent(state.type);
  const given = ['index', ...Object.keys(range)].filter((name) => state[name]);
  const selection = given.map((name) => `${name}=${encodeURIComponent(state[name])}&`).join('');
  const route =
    { entities: `entities/${type}?${selection}`, consumers: `feeds/${type}?` }[state.kind] ?? `${list.path}?`;
  state.pause = readPause(node, keyspace, state.pause?.isPaused);
  const row = (item) => list.row(item, keyspace, decodeURIComponent(type));
  const pathOf = (rest) => `/v1/keyspaces/${keyspace}/${rest}timeout=5000`;
  const readFeed = async (item) => update(item, { feed: await send({ node, path: pathOf(`feeds/${item.name}?`) }) });
  loadPage(state, node, {
    ...list,
    row,
    path: pathOf(route),
    field: state.kind,
    complete: state.kind === 'types' ? readFeed : undefined,
  });
}

function input(label, name) {
  return html`<label class="grow"
    >${label}
    <input
      name=${name}
      autocapitalize="off"
      ?required=${name === 'type'}
      .value=${state[name]}
      @input=${into(state, name)}
  /></label>`;
}

const entityInputs = () => [
  input('Type', 'type'),
  input('Index', 'index'),
  input('Value of the index', 'value'),
  input('Prefix', 'prefix'),
  input('From', 'from'),
  input('Before', 'to'),
  checkbox('Descending', state.reverse, (reverse) => update(state, { reverse })),
];

/** @param {import('./app.js').Scene} scene */
export function entitiesPanel({ view, target }) {
  if (location.hash.includes('/')) return entityPage(target);
  const all = view.keyspaces.filter(({ content }) => content === 'entities').map(({ keyspace }) => keyspace);
  const offered = all.filter((keyspace) => may('read', keyspace));
  const chosen = offered.includes(state.keyspace) ? state.keyspace : offered[0];
  if (all.length && !chosen)
    return html`<section id="entity-lists"><p>This token may read no keyspace of entities.</p></section>`;
  if (chosen && state.pause?.keyspace !== chosen) state.pause = readPause(target, chosen);
  if (chosen && state.kind === 'types' && !state.page) load(target, chosen);
  return html`<section id="entity-lists">
    <h2>Entities</h2>
    ${
      chosen
        ? html`<form class="row" @submit=${submitting(() => load(target, chosen))}>
              ${select('Keyspace', offered, chosen, (keyspace) => update(state, { keyspace, page: null }))}
              ${select('Kind', Object.keys(LISTS), state.kind, (kind) => update(state, { kind, page: null }))}
              ${state.kind === 'entities' ? entityInputs() : ''}
              ${state.kind === 'consumers' ? input('Type', 'type') : ''}
              <button class="primary">List</button>
            </form>
            ${shownPause(state.pause)} ${shownPage(state, target)}`
        : html`<p class="muted">
            No keyspace has entities. <code>moot keyspace create bank --content entities</code> makes one.
          </p>`
    }
  </section>`;
}
