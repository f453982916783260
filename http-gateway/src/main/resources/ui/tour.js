// Plays a failover on the real cluster, in a temporary keyspace, and shows what each node answers.
import { html, nothing } from './lit-html.js';
import { keyPath, send } from './api.js';
import { atEveryNode, cutCall, sendAll } from './cut.js';
import { update } from './redraw.js';
import { may } from './rights.js';
import { pause } from './streams.js';
import { badge, foldedCommands, problem, table } from './widgets.js';

const CUT_SECONDS = 12;
const state = { isOpen: false, keyspace: '', stopped: false, text: '', error: '', rows: [], calls: [] };

/** Returns the keyspace of the tour while it runs. */
export const tourKeyspace = () => state.keyspace;

async function required(call) {
  state.calls.push(call);
  const answer = await send(call);
  if (!answer.ok) throw new Error(answer.error);
  return answer.json;
}

function outcome(answer) {
  if (answer.ok) return badge('ok', `count is ${answer.json.value}`);
  return answer.status === 503 ? badge('rejecting', 'rejected') : badge('unknown', answer.json?.code ?? 'no answer');
}

function probes(node) {
  const path = keyPath(state.keyspace, 'count');
  return [
    { node, method: 'POST', path: `${path}/increment?timeout=700`, body: '{"by":1}' },
    { node, path: `${path}?consistency=strong&timeout=700` },
    { node, path: `${path}?consistency=eventual&timeout=700` },
  ];
}

/** Writes and reads at every node for a while. */
async function act(targets, duration, text) {
  update(state, { text });
  const end = performance.now() + 1000 * duration;
  const rowOf = async (node) => {
    const row = [node];
    for (const call of probes(node)) row.push(outcome(await send(call, { timeoutMs: 2000 })));
    return row;
  };
  while (performance.now() < end && !state.stopped) {
    const [rows] = await Promise.all([Promise.all(targets.map(rowOf)), pause(1000)]);
    update(state, { rows });
  }
}

async function failover({ nodes, target, targets }, keyspace) {
  await required({
    node: target,
    method: 'POST',
    path: '/v1/keyspaces',
    body: JSON.stringify({ name: keyspace, replicas: nodes.length }),
  });
  state.calls.push(...probes(target));
  await act(targets, 5, '1 of 3. Every node accepts writes and passes them to the leader, which waits for a majority.');
  if (state.stopped) return;
  const [{ leader }] = (await required({ node: target, path: `/v1/keyspaces/${keyspace}` })).groups;
  const fault = await required(cutCall(target, [leader], CUT_SECONDS));
  await act(
    targets,
    CUT_SECONDS,
    `2 of 3. The leader ${leader} is cut off, and the others elect a new one. ${leader} can only serve eventual reads, and they grow old.`,
  );
  if (state.stopped) await sendAll(atEveryNode(targets, 'DELETE', `/v1/faults/${fault.id}`));
  await act(targets, 6, `3 of 3. The network works again. ${leader} learns of the later term and catches up.`);
}

async function play(scene) {
  const keyspace = `tour-${Math.random().toString(36).slice(2, 8)}`;
  const drop = { node: scene.target, method: 'DELETE', path: `/v1/keyspaces/${keyspace}` };
  // If the page is closed during the cut, only a node of the majority can drop the keyspace.
  const dropOnLeaving = () => scene.targets.forEach((node) => send({ ...drop, node }, { keepalive: true }));
  addEventListener('pagehide', dropOnLeaving);
  update(state, {
    keyspace,
    stopped: false,
    text: `Creating the keyspace ${keyspace}…`,
    error: '',
    rows: [],
    calls: [],
  });
  const note = (failure) => (state.error ||= failure.message);
  await failover(scene, keyspace).catch(note);
  await required(drop).catch(note);
  removeEventListener('pagehide', dropOnLeaving);
  update(state, {
    keyspace: '',
    text: 'The tour is over. Step back in time to see it again, or draw a line of your own.',
  });
}

/** @param {import('./app.js').Scene} scene */
export function tourButton({ view, nodes, observer, live }) {
  if (!view.faultsEnabled || nodes.length < 3 || !may('admin', '*')) return nothing;
  const isHealthy = live && observer.direct && view.nodes.every((node) => node.reachable);
  const open = () => update(state, { isOpen: true, text: '', error: '', rows: [], calls: [] });
  return html`<button ?disabled=${!isHealthy || state.keyspace} @click=${open}>Show me a failover</button>`;
}

/** @param {import('./app.js').Scene} scene */
export function tour(scene) {
  if (!state.isOpen) return nothing;
  const warning = `This takes half a minute. It writes to a temporary keyspace, and cuts one node off for ${CUT_SECONDS} s. The cut affects all keyspaces.`;
  return html`<section id="tour" class="question">
    <div class="row">
      <p class="grow" role="status"><b>${state.text || warning}</b></p>
      ${state.text ? nothing : html`<button class="danger" @click=${() => play(scene)}>Start</button>`}
      <button @click=${() => update(state, state.keyspace ? { stopped: true } : { isOpen: false })}>
        ${state.keyspace ? 'Stop' : 'Close'}
      </button>
    </div>
    ${problem(state.error)}
    ${state.rows.length ? table('Answers', ['at', 'increment', 'strong read', 'eventual read'], state.rows) : nothing}
    ${state.calls.length ? foldedCommands(...state.calls) : nothing}
  </section>`;
}
