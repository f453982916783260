// Shows which requests the nodes serve. The nodes decide that; the page only groups equal answers.
import { html, nothing } from './lit-html.js';
import { home } from './streams.js';
import { badge, list, table } from './widgets.js';

const WORDS = { available: 'served', rejecting: 'rejected', degraded: 'in part' };

/** Shows what some nodes serve. */
export function side({ nodes, keyspaces }, name = list(nodes)) {
  const row = (keyspace) => [
    html`${keyspace.keyspace} <small>${keyspace.strategy} ×${keyspace.replicas}</small>`,
    ...[keyspace.writes, keyspace.reads, keyspace.eventualReads].map((state) => badge(state, WORDS[state])),
    ['available', 'diverging'].includes(keyspace.writes) ? keyspace.canLose : '–',
  ];
  return html`<div class="side">
    <h3>At ${name}</h3>
    ${table(`Keyspaces at ${name}`, ['keyspace', 'writes', 'reads', 'eventual reads', 'can lose'], keyspaces.map(row))}
  </div>`;
}

export function divergenceNote(sides) {
  const diverges = sides.some(({ keyspaces }) => keyspaces.some((keyspace) => keyspace.writes === 'diverging'));
  return diverges
    ? html`<p class="muted">Diverging: both sides accept writes, and merge them when they meet again.</p>`
    : nothing;
}

/** @param {import('./app.js').Scene} scene */
export function availabilityNow({ nodes }) {
  const alike = Map.groupBy(
    nodes.filter((node) => node.direct),
    (node) => JSON.stringify(node.view.keyspaces),
  );
  const sides = [...alike.values()].map((same) => ({
    nodes: same.map((node) => node.id),
    keyspaces: same[0].view.keyspaces,
  }));
  const others = nodes.filter((node) => !node.direct).map((node) => node.id);
  return html`<section id="keyspaces">
    <h2>Keyspaces <small>as each node sees them now</small></h2>
    ${sides.map((each) => (each.nodes.length === nodes.length ? side(each, 'all nodes') : side(each)))}
    ${divergenceNote(sides)}
    ${others.length ? html`<p>${badge('unknown')} at ${list(others)}, which this browser does not reach. The page has only the reports that other nodes relay. ${home.hasNewPeers ? 'Reload it to connect to new nodes.' : ''}</p>` : nothing}
  </section>`;
}
