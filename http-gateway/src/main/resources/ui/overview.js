// Shows the nodes, what they serve, the main figures and the latest events.
import { html, nothing } from './lit-html.js';
import { activeAlerts } from './alerts.js';
import { availabilityNow } from './availability.js';
import { cutQuestion } from './cut.js';
import { figures, orderCheck } from './figures.js';
import { eventsOf } from './history.js';
import { moves } from './moves.js';
import { splits } from './splits.js';
import { update } from './redraw.js';
import { topology } from './topology.js';
import { badge, clock, moment, sentence } from './widgets.js';

const EVENTS_SHOWN = 6;
const state = { allEvents: false };

/** @param {import('./app.js').Scene} scene */
export function overviewPanel(scene) {
  return html`<div class="columns">
    ${topology(scene)}
    <div class="stack">
      ${cutQuestion(scene)} ${moves(scene)} ${splits(scene)} ${availabilityNow(scene)}
      <section>
        <h2>
          Last minute <small>${scene.minute.length < 59 ? `${scene.minute.length} s of it so far` : nothing}</small>
        </h2>
        ${figures(scene)} ${orderCheck(scene)} ${archive(scene)} ${activeAlerts(scene)}
      </section>
    </div>
    ${events(scene.view)}
  </div>`;
}

function archive({ observer }) {
  if (!observer.report?.host.archive) return nothing;
  const { latestMs, problem } = observer.report.host.archive;
  const health = problem || !latestMs ? 'warning' : 'ok';
  return html`<p id="archive">
    ${badge(observer.fresh ? health : 'unknown', 'Archive')}
    ${latestMs ? `The latest point of the Raft keyspaces is from ${moment(latestMs)}.` : 'No point is known yet.'}
    ${problem ? sentence(`Problem: ${problem}.`) : nothing}
  </p>`;
}

function events(view) {
  const all = eventsOf(view);
  const line = ({ timeMs, text }) =>
    html`<li><small>${clock(timeMs)}.${String(timeMs % 1000).padStart(3, '0')}</small> ${sentence(text)}</li>`;
  const toggle = () => update(state, { allEvents: !state.allEvents });
  return html`<section id="events">
    <h2>Events <small>as ${view.observer} noticed them</small></h2>
    <ul class="list">
      ${(state.allEvents ? all : all.slice(0, EVENTS_SHOWN)).map(line)}
    </ul>
    ${all.length > EVENTS_SHOWN ? html`<button @click=${toggle}>${state.allEvents ? 'Show fewer' : `Show all ${all.length}`}</button>` : nothing}
  </section>`;
}
