// Lists keys by prefix. Shows one key as each replica has it, and as each read level returns it.
import { html, nothing } from './lit-html.js';
import { keyPath, send } from './api.js';
import { itemsOf, parseKeeping, withVisibleDirections } from './json.js';
import { loadPage, shownPage } from './listing.js';
import { update } from './redraw.js';
import { may } from './rights.js';
import {
  badge,
  clock,
  foldedCommands,
  into,
  number,
  problem,
  prose,
  select,
  sentence,
  stored,
  submitting,
  table,
} from './widgets.js';

const RAFT_LEVELS = [
  'strong',
  'sequential',
  'causal',
  'bounded_staleness',
  'session',
  'monotonic_reads',
  'read_your_writes',
  'consistent_prefix',
  'eventual',
];
const LEVELS = {
  raft: RAFT_LEVELS,
  primary_replica: RAFT_LEVELS,
  single: RAFT_LEVELS,
  crdt: ['all', 'majority', 'local'],
  pbft: ['strong', 'eventual'],
  quorum: ['all', 'quorum', 'one'],
  multi_master: ['all', 'quorum', 'one'],
};

const state = { keyspace: 'default', key: '', result: null, error: '', page: null };

/** @type {(answer: import('./api.js').Answer) => any} */
const exact = (answer) => parseKeeping(answer.text, ['value', 'siblings']);

function valueOf({ value, siblings }) {
  if (!siblings) return stored(value ?? 'null');
  const values = itemsOf(siblings);
  return html`${badge('warning', `${values.length} siblings`)} ${values.map(stored)}`;
}

function copyRows(copies) {
  const answered = copies.filter((copy) => copy.reachable);
  const [common] = [...Map.groupBy(answered, (copy) => copy.hash).values()].sort(
    (one, other) => other.length - one.length,
  );
  return copies.map((copy) => {
    if (!copy.reachable) return [copy.node, badge('unknown', 'no answer'), '–', '–'];
    const agreement = common.includes(copy)
      ? badge('ok', `${common.length} of ${copies.length} equal`)
      : badge('warning', 'differs');
    return [
      copy.node,
      agreement,
      copy.found ? valueOf(copy) : 'no such key',
      copy.version ? JSON.stringify(copy.version) : '–',
    ];
  });
}

function levelRow(level, answer) {
  const value = answer.ok ? valueOf(exact(answer)) : prose(answer.error);
  const age = parseInt(answer.headers.get('X-Staleness-Ms'));
  return [level, value, sentence(answer.headers.get('X-Served-By') ?? '–'), number(answer.ms, 'ms'), number(age, 'ms')];
}

async function levelsOfPlugin(node, keyspace) {
  const answer = await send({ node, path: `/v1/keyspaces/${keyspace}` });
  return answer.ok ? JSON.parse(answer.text).readLevels : [];
}

async function inspect(node, { keyspace, strategy }) {
  if (/^\.\.?$/.test(state.key))
    return update(state, { error: 'A browser cannot name the keys . and .. in a path. Use moot get.' });
  const path = keyPath(keyspace, state.key);
  const calls = [{ node, path: `${path}/replicas` }];
  const result = { keyspace, key: state.key, node, timeMs: Date.now(), calls, copies: [], levels: [] };
  update(state, { result, error: '' });
  // The copies come first and the weakest level next, because a stronger read may repair them.
  const copies = await send(result.calls[0]);
  update(result, { copies: copies.ok ? copyRows(exact(copies).replicas) : [], error: copies.error });
  for (const level of (LEVELS[strategy] ?? (await levelsOfPlugin(node, keyspace))).toReversed()) {
    if (state.result !== result) return;
    const call = {
      node,
      path: `${path}?consistency=${level}${level === 'bounded_staleness' ? '&max_staleness=1000' : ''}&timeout=1000`,
    };
    update(result, { calls: [...result.calls, call], levels: [...result.levels, levelRow(level, await send(call))] });
  }
}

/**
 * Lists the keys that begin with the text in the field. A click on one inspects it. It fetches the values, too, since
 * a scan without them would raise the format of the cluster.
 */
function browse(node, chosen) {
  const open = (key) => {
    update(state, { key });
    inspect(node, chosen);
  };
  update(state, { result: null, error: '' });
  loadPage(state, node, {
    path: `/v1/keyspaces/${chosen.keyspace}/keys?prefix=${encodeURIComponent(state.key)}`,
    field: 'items',
    headings: ['key'],
    row: ({ key }) => [html`<button class="text" @click=${() => open(key)}>${withVisibleDirections(key)}</button>`],
  });
}

function shown({ keyspace, key, node, timeMs, copies, levels, calls, error }) {
  return html`<h3>
      <bdi>${withVisibleDirections(key)}</bdi> in ${keyspace} <small>asked through ${node} at ${clock(timeMs)}</small>
    </h3>
    <h3>At each replica</h3>
    ${problem(error)} ${table('Copies', ['node', 'copy', 'value', 'version'], copies)}
    <h3>At each level</h3>
    ${table('Levels', ['level', 'value', 'served by', 'took', 'at most so old'], levels)} ${foldedCommands(...calls)}`;
}

/** @param {import('./app.js').Scene} scene */
export function keyPanel({ view, target }) {
  const offered = view.keyspaces.filter(
    ({ keyspace, content }) => keyspace !== '_services' && content !== 'entities' && may('read', keyspace),
  );
  const chosen = offered.find(({ keyspace }) => keyspace === state.keyspace) ?? offered[0];
  if (!chosen)
    return html`<section id="copies"><p>There is no keyspace of keys that this token may read.</p></section>`;
  return html`<section id="copies">
    <h2>One key over all replicas</h2>
    <form class="row" @submit=${submitting(() => inspect(target, chosen))}>
      ${select(
        'Keyspace',
        offered.map(({ keyspace }) => keyspace),
        chosen.keyspace,
        (keyspace) => update(state, { keyspace, page: null }),
      )}
      <label class="grow"
        >Key <input name="key" required autocapitalize="off" .value=${state.key} @input=${into(state, 'key')}
      /></label>
      <button class="primary">Read</button>
      <button type="button" @click=${() => browse(target, chosen)}>List keys with this prefix</button>
    </form>
    ${problem(state.error)} ${state.result ? shown(state.result) : nothing} ${shownPage(state, target)}
  </section>`;
}
