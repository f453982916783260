// Shows the writes that conflicted, and the keys that are written most.
import { html, nothing } from './lit-html.js';
import { withVisibleDirections } from './json.js';
import { may } from './rights.js';
import { badge, number, prose, sum, table } from './widgets.js';

const WARNING_PERCENT = 1;

function conflictRow(each, threshold) {
  const percent = (100 * each.conflicts) / each.writes;
  return [
    each.keyspace,
    each.operation,
    badge(percent > threshold ? 'critical' : percent >= WARNING_PERCENT ? 'warning' : 'ok', number(percent, '%')),
    `${number(each.conflicts)} of ${number(each.writes)}`,
    each.worstKeys.map(
      ({ key, conflicts }) => html`<code class="text">${withVisibleDirections(key)} (${number(conflicts)})</code>`,
    ),
    prose(each.advice),
  ];
}

function hotKeyRows(minute) {
  const all = minute.flatMap((frame) => frame.arrived).flatMap((report) => report.traffic.hotKeys);
  return [...Map.groupBy(all, ({ keyspace, key }) => `${keyspace} ${key}`).values()]
    .map((same) => ({ ...same[0], writes: sum(same, (each) => each.writes) }))
    .sort((one, other) => other.writes - one.writes)
    .slice(0, 10)
    .map(({ keyspace, key, writes }) => [
      keyspace,
      html`<code class="text">${withVisibleDirections(key)}</code>`,
      number(writes),
    ]);
}

/** @param {import('./app.js').Scene} scene */
export function conflictsPanel({ view, minute }) {
  const { threshold } = view.alerts.find((alert) => alert.name === 'conflicts');
  const hot = hotKeyRows(minute);
  const seesAll = may('read', '*');
  const where = seesAll ? '' : ' in the keyspaces that this token may read';
  return html`<section id="conflict-rates">
      <h2>Conflicts <small>in the last minute, at the nodes that ${view.observer} reaches</small></h2>
      ${
        view.conflicts.length
          ? table(
              'Conflicts',
              ['keyspace', 'writes', 'rate', 'conflicts', 'worst keys', 'advice'],
              view.conflicts.map((each) => conflictRow(each, threshold)),
            )
          : html`<p>There was no write that could conflict${where}.</p>`
      }
      ${seesAll ? nothing : html`<p class="warn">The conflicts and hot keys of other keyspaces are hidden from this token.</p>`}
      <p class="muted">
        A conflict is a failed condition, or two writes to a quorum keyspace that did not know of each other.
      </p>
    </section>
    <section>
      <h2>Hot keys <small>in the last minute</small></h2>
      ${hot.length ? table('Hot keys', ['keyspace', 'key', 'writes, at least'], hot) : html`<p>The page has seen no key that is written often${where}.</p>`}
    </section>`;
}
