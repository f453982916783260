// Lists the types, the entities, the calls, the parked commands and the consumers of a keyspace.
import { html } from './lit-html.js';
import { commandOf, entityLink, entityPage, readPause, shownPause, targetOf } from './entity.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { into, prose, seconds, select, submitting } from './widgets.js';

const codeOf = ({ id, version, compatibleWith }) =>
  `${id}: ${version}${compatibleWith < version ? ` (compatible with ${compatibleWith})` : ''}`;

const pinOf = ({ version, except }) => `version ${version}${except?.length ? `, except in partitions ${except.join(', ')}` : ''}`;

const LISTS = {
  types: {
    path: 'entity-types',
    isWhole: true,
    headings: ['type', 'nodes and versions', 'pinned to', 'stuck at'],
    row: (type) => [
      prose(type.name),
      prose(type.nodes.map(codeOf).join(', ') || '–'),
      prose(type.pin ? pinOf(type.pin) : '–'),
      prose(type.stuck.join(', ') || '–'),
    ],
  },
  entities: {
    kept: ['state'],
    headings: ['id', 'state', 'version of the code'],
    row: (entity, keyspace, type) => [
      entityLink(keyspace, type, entity.id),
      prose(entity.state),
      entity.stateVersion,
    ],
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

const state = { kind: 'types', keyspace: '', type: '', index: '', text: '', page: null, pause: null };
addEventListener('hashchange', () => (state.pause = null));

function load(node, keyspace) {
  const list = LISTS[state.kind];
  const [type, index, text] = [state.type, state.index, state.text].map(encodeURIComponent);
  const selection = index ? `index=${index}&value=${text}` : `prefix=${text}`;
  const route = { entities: `entities/${type}?${selection}&`, consumers: `feeds/${type}?` }[state.kind] ?? `${list.path}?`;
  state.pause = readPause(node, keyspace, state.pause?.isPaused);
  const row = (item) => list.row(item, keyspace, decodeURIComponent(type));
  loadPage(state, node, { ...list, row, path: `/v1/keyspaces/${keyspace}/${route}timeout=5000`, field: state.kind });
}

function input(label, name) {
  return html`<label class="grow"
    >${label}
    <input name=${name} autocapitalize="off" ?required=${name === 'type'} .value=${state[name]} @input=${into(state, name)}
  /></label>`;
}

/** @param {import('./app.js').Scene} scene */
export function entitiesPanel({ view, target }) {
  if (location.hash.includes('/')) return entityPage(target);
  const offered = view.keyspaces.filter(({ content }) => content === 'entities').map(({ keyspace }) => keyspace);
  const chosen = offered.includes(state.keyspace) ? state.keyspace : offered[0];
  if (chosen && state.pause?.keyspace !== chosen) state.pause = readPause(target, chosen);
  return html`<section id="entity-lists">
    <h2>Entities</h2>
    ${chosen
      ? html`<form class="row" @submit=${submitting(() => load(target, chosen))}>
            ${select('Keyspace', offered, chosen, (keyspace) => update(state, { keyspace, page: null }))}
            ${select('Kind', Object.keys(LISTS), state.kind, (kind) => update(state, { kind, page: null }))}
            ${state.kind === 'entities' ? [input('Type', 'type'), input('Index', 'index'), input('Prefix, or value of the index', 'text')] : ''}
            ${state.kind === 'consumers' ? input('Type', 'type') : ''}
            <button class="primary">List</button>
          </form>
          ${shownPause(state.pause)} ${shownPage(state, target)}`
      : html`<p class="muted">No keyspace has entities. <code>moot keyspace create bank --content entities</code> makes one.</p>`}
  </section>`;
}
