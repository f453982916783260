// Shows the forecast for a partition of the network, injects it or a throttle, and heals it.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { divergenceNote, side } from './availability.js';
import { update } from './redraw.js';
import { may, needs } from './rights.js';
import { checkbox, commands, foldedCommands, list, problem, seconds, select } from './widgets.js';

const state = {
  nodes: [],
  forecast: null,
  basis: '',
  duration: '30 s',
  oneWay: false,
  bandwidth: '2 Mbit/s',
  isSending: false,
  error: '',
  healError: '',
};

export const chosenNodes = () => state.nodes;

/** Chooses the nodes to cut off, and asks a node what would happen. */
export async function choose(nodes, target) {
  update(state, { nodes, forecast: null, basis: '', error: '' });
  if (nodes.length === 0) return;
  const answer = await send({ node: target, path: `/v1/forecast?cut=${encodeURIComponent(nodes.join(','))}` });
  if (state.nodes === nodes) update(state, { forecast: answer.ok ? answer.json : null, error: answer.error });
}

export function cutCall(target, nodes, durationSeconds, oneWay = false) {
  const body = JSON.stringify({ kind: 'partition', groups: [nodes], durationSeconds, oneWay });
  return { node: target, method: 'POST', path: '/v1/faults', body };
}

function throttleCall({ node, method, path, body }) {
  const bitsPerSecond = parseInt(state.bandwidth) * 1e6;
  return { node, method, path, body: JSON.stringify({ ...JSON.parse(body), kind: 'throttle', bitsPerSecond }) };
}

async function cut(call) {
  update(state, { isSending: true });
  const answer = await send(call);
  update(state, { isSending: false, error: answer.error, nodes: answer.ok ? [] : state.nodes });
}

/** @param {import('./app.js').Scene} scene */
export function cutQuestion({ view, target, live }) {
  if (state.nodes.length === 0 || !live) return nothing;
  // The forecast is made again when the nodes that it counts on have changed.
  const basis = JSON.stringify([view.nodes, view.keyspaces]);
  if (state.basis && state.basis !== basis) choose([...state.nodes], target);
  state.basis = basis;
  const call = cutCall(target, state.nodes, parseInt(state.duration), state.oneWay);
  const { sides = [], absent = [] } = state.forecast ?? {};
  const cancel = html`<button @click=${() => choose([], target)}>Cancel</button>`;
  const controls = html`<div class="row">
      ${select('for', ['10 s', '30 s', '120 s', '600 s'], state.duration, (duration) => update(state, { duration }))}
      ${checkbox('only what they send', state.oneWay, (oneWay) => update(state, { oneWay }))}
      <button
        class="danger"
        ?disabled=${!view.faultsEnabled || !state.forecast || state.isSending}
        @click=${() => cut(call)}
      >
        Cut
      </button>
      ${cancel}
    </div>
    <div class="row">
      ${select('or limit their links to', ['1 Mbit/s', '2 Mbit/s', '10 Mbit/s', '100 Mbit/s'], state.bandwidth, (bandwidth) => update(state, { bandwidth }))}
      <button
        class="danger"
        ?disabled=${!view.faultsEnabled || state.isSending}
        @click=${() => cut(throttleCall(call))}
      >
        Throttle
      </button>
    </div>`;
  return html`<section id="forecast" class="question">
    <h2>Cut off ${list(state.nodes)}?</h2>
    ${may('admin', '*') ? controls : html`${needs('A cut', 'admin', '*')} ${cancel}`}
    ${view.faultsEnabled ? nothing : html`<p>This is only a forecast: the node does not have FAULTS_ENABLED=true.</p>`}
    ${problem(state.error)} ${sides.map((each) => side(each, `${list(each.nodes)}, after the cut`))}
    ${divergenceNote(sides)}
    ${absent.length ? html`<p class="muted">The forecast counts ${list(absent)} as down.</p>` : nothing}
    ${commands(call)}
  </section>`;
}

/** A node cannot pass a request on through a partition, so every node gets it. */
export const atEveryNode = (targets, method, path) => targets.map((node) => ({ node, method, path }));

/** Sends requests. Returns their errors, and the nodes that a heal has missed, as one text. */
export async function sendAll(calls) {
  const answers = await Promise.all(calls.map((call) => send(call)));
  const named = (field) => new Set(answers.flatMap((answer) => answer.json?.[field] ?? []));
  const missed = named('missing').difference(named('healedOn'));
  const errors = answers.map((answer) => answer.error).filter(Boolean);
  if (calls.length === 0) errors.push('No node answers this page.');
  if (missed.size) errors.push(`The request did not reach ${list(missed)}. A fault there ends at its time.`);
  return [...new Set(errors)].join(' ');
}

/** @param {import('./app.js').Scene} scene */
export function activeFaults({ nodes, targets, live }) {
  const all = nodes.filter((node) => node.fresh).flatMap((node) => node.report.links.faults);
  const faults = [...new Map(all.map((fault) => [fault.id, fault])).values()];
  if (faults.length === 0 && nodes.every((node) => node.fresh)) state.healError = '';
  if (faults.length === 0) return problem(state.healError);
  const calls = atEveryNode(targets, 'DELETE', '/v1/faults');
  const heal = async () => update(state, { healError: await sendAll(calls) });
  const healing = html`${foldedCommands(...calls)}
    <button class="primary" ?disabled=${!live} @click=${heal}>Heal</button>`;
  return html`<div id="faults" class="banner row">
    <div class="grow">
      ${faults.map((fault) => html`<p><b>Injected fault:</b> ${fault.text.replace(/ for \d+ ms$/, '')}. It ends in ${seconds(fault.remainingMs)}.</p>`)}
      ${problem(state.healError)}
    </div>
    ${may('admin', '*') ? healing : nothing}
  </div>`;
}
