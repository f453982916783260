// Shows a change of the members while it lasts: repairs, the nodes that come or go, and the groups that move.
import { html, nothing } from './lit-html.js';
import { badge, list, number, sentence, table } from './widgets.js';

const STATES = {
  joining: ({ id }) => `${id} waits to be added: run moot node add ${id}.`,
  leaving: ({ id, copies }) => `${id} is leaving. Copies left: ${copies}.`,
  lost: ({ id, copies }) => `${id} is lost and is being removed. Copies left: ${copies}.`,
};

const repair = ({ phase, text }) =>
  html`<p class="repair">${phase === 'blocked' ? badge('warning', 'blocked') : nothing} ${sentence(text)}</p>`;

const row = ({ group, add, remove, phase, lag }) => [
  group,
  sentence(list(remove) || '–'),
  sentence(list(add) || '–'),
  phase === 'lost' ? badge('critical', 'cannot move') : phase.replaceAll('_', ' '),
  number(lag),
];

/** @param {import('./app.js').Scene} scene */
export function moves({ view }) {
  const changing = view.nodes.filter((node) => STATES[node.state]);
  if (changing.length === 0 && view.moveCount === 0 && view.repairs.length === 0) return nothing;
  const more = view.moveCount - view.moves.length;
  return html`<section id="moves">
    <h2>Moves <small>as ${view.observer} knows them</small></h2>
    ${view.repairs.map(repair)}
    ${changing.map((node) => html`<p>${sentence(STATES[node.state](node))}</p>`)}
    ${view.moveCount ? table('Moves', ['group', 'from', 'to', 'phase', 'behind'], view.moves.map(row)) : nothing}
    ${more ? html`<p class="muted">The table leaves out ${more} more.</p>` : nothing}
  </section>`;
}
