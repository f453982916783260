// Shows the alerts of the observer, runs their runbooks, and offers the remedies.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { atEveryNode, sendAll } from './cut.js';
import { update } from './redraw.js';
import { may, needs } from './rights.js';
import { badge, clock, commands, number, problem, prose, seconds, table } from './widgets.js';

const state = { run: null };

const isActive = (alert) => !['ok', 'unknown'].includes(alert.state);

function alertsOf({ view, observer }) {
  return observer.direct
    ? view.alerts
    : view.alerts.map((alert) => ({ ...alert, state: 'unknown', text: 'No node answers.' }));
}

/** Shows the alerts in brief, for the overview. */
export function activeAlerts(scene) {
  const alerts = alertsOf(scene);
  const firing = alerts.filter((alert) => alert.state === 'firing');
  const unknown = alerts.filter((alert) => alert.state === 'unknown').length;
  const quiet = unknown
    ? badge('unknown', `No alert fires, but ${unknown} lack data.`)
    : badge('ok', 'No alert fires.');
  return html`<p class="row" aria-live="polite">
    ${firing.length ? firing.map((alert) => badge('firing', alert.name)) : quiet}
    <a href="#alerts">Alerts and runbooks</a>
  </p>`;
}

async function start(node, name) {
  const run = { name, call: { node, path: `/v1/runbooks/${name}` }, timeMs: Date.now(), asking: null, error: '' };
  update(state, { run });
  const answer = await send(run.call);
  update(run, { steps: answer.json?.steps ?? [], error: answer.error });
}

function remedyOf({ remedy }, run, targets) {
  if (!remedy) return nothing;
  if (!remedy.method)
    return html`<p>${remedy.text}</p>
      ${remedy.command ? html`<pre>${remedy.command}</pre>` : nothing}`;
  if (run.applied === remedy && !run.error)
    return html`<p>The remedy was sent. Run the runbook again to see its effect.</p>`;
  const calls = atEveryNode(targets, remedy.method, remedy.path);
  const isAsking = run.asking === remedy;
  const apply = async () => update(run, { error: await sendAll(calls), applied: remedy });
  return html`<p>${remedy.text}</p>
    <button @click=${() => update(run, { asking: isAsking ? null : remedy })}>${isAsking ? 'Cancel' : 'Apply…'}</button>
    ${isAsking ? html`<button class="danger" @click=${apply}>Send these requests</button> ${commands(...calls)}` : nothing}`;
}

function result(run, targets) {
  const line = (step) =>
    html`<li>${badge(step.state)} <b>${step.step}:</b> ${step.text} ${remedyOf(step, run, targets)}</li>`;
  return html`<h3>${run.name} <small>at ${run.call.node}, ${clock(run.timeMs)}</small></h3>
    ${problem(run.error)}
    ${
      run.steps
        ? html`<ol class="list">
            ${run.steps.map(line)}
          </ol>`
        : html`<p>Running…</p>`
    }
    ${commands(run.call)}`;
}

function row(alert) {
  const condition = alert.unit ? `above ${number(alert.threshold, alert.unit)}` : 'any';
  return [
    alert.name,
    html`${badge(alert.state)} <small>${isActive(alert) ? seconds(alert.stateAgeMs) : ''}</small>`,
    prose(alert.text),
    html`<small>${condition}${alert.forSeconds ? `, for ${number(alert.forSeconds, 's')}` : ''}</small>`,
    html`<small class="badge">${alert.runbook}</small>`,
  ];
}

/** @param {import('./app.js').Scene} scene */
export function alertsPanel(scene) {
  const alerts = alertsOf(scene);
  const isAdvised = (name) => alerts.some((alert) => alert.runbook === name && alert.state === 'firing');
  const button = (name) =>
    html`<button class=${isAdvised(name) ? 'primary' : ''} @click=${() => start(scene.target, name)}>
      Run ${name}
    </button>`;
  const runbooks = html`<div class="row">${[...new Set(alerts.map((alert) => alert.runbook))].map(button)}</div>
    ${state.run ? result(state.run, scene.targets) : nothing}`;
  return html`<section id="runbooks">
      <h2>Runbooks <small>check the live cluster and change nothing</small></h2>
      ${may('admin', '*') ? runbooks : needs('A runbook', 'admin', '*')}
    </section>
    <section id="alert-states">
      <h2>Alerts <small>of ${scene.view.observer}</small></h2>
      ${table('Alerts', ['alert', 'state', 'finding', 'condition', 'runbook'], alerts.map(row))}
    </section>`;
}
