// Sends any request to any node, and shows the same request as a curl command.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { faultOfHeaders, headersOf } from './headers.js';
import { withVisibleDirections } from './json.js';
import { update } from './redraw.js';
import { may } from './rights.js';
import { badge, commands, into, number, problem, select, shortened, submitting } from './widgets.js';

/** PBFT needs so many nodes to bear one that lies. */
const PBFT_NODES = 4;

/** @typedef {{method: string, path: string, body: string, headers: string}} Example */

/** @type {(method: string, path: string, body?: string, headers?: string) => Example} */
const example = (method, path, body = '', headers = '') => ({ method, path, body, headers });

/** @type {(name: string, strategy: string) => Example} */
const creation = (name, strategy) => example('POST', '/v1/keyspaces', JSON.stringify({ name, strategy }));

/**
 * Returns the examples that can work with this cluster and this token.
 * @type {(view: any) => Map<string, Example>}
 */
function examplesFor({ nodes, faultsEnabled }) {
  const hasPbft = nodes.length >= PBFT_NODES;
  const increment = '{"type":"pn_counter","op":"increment"}';
  const key = '/v1/keyspaces/default/keys/name';
  const sibling = example('PUT', '/v1/keyspaces/carts/keys/ann', '["milk"]', 'X-Causal-Context:');
  const lie = example('POST', '/v1/faults', '{"kind":"byzantine","groups":[["n2"]],"mode":"equivocate"}');
  /** @type {[string, Example, boolean][]} */
  const all = [
    ['write a key', example('PUT', `${key}?w=majority`, '"Alice"'), may('write', 'default')],
    ['read it, strong', example('GET', key), may('read', 'default')],
    ['read it, eventual', example('GET', `${key}?consistency=eventual`), may('read', 'default')],
    ['write it only if it is new', example('PUT', key, '"Bob"', 'If-None-Match: *'), may('write', 'default')],
    ['create a CRDT keyspace', creation('stock', 'crdt'), may('admin', 'stock')],
    ['count in it', example('POST', '/v1/keyspaces/stock/keys/sold/ops', increment), may('write', 'stock')],
    ['create a quorum keyspace', creation('carts', 'multi_master'), may('admin', 'carts')],
    ['write a sibling in it', sibling, may('write', 'carts')],
    ['create a PBFT keyspace', creation('ledger', 'pbft'), hasPbft && may('admin', 'ledger')],
    ['make a PBFT member lie', lie, hasPbft && faultsEnabled && may('admin', '*')],
    ['read the alerts', example('GET', '/v1/alerts'), true],
  ];
  return new Map(all.filter(([, , isOffered]) => isOffered).map(([name, request]) => [name, request]));
}

const state = { example: '', ...example('GET', ''), node: '', sent: null };

const hasBody = () => ['PUT', 'POST'].includes(state.method);

function callOf(node) {
  const { method, path, headers, body } = state;
  return { node, method, path, headers: headersOf(headers), body: hasBody() ? body : undefined };
}

async function submit(call) {
  const sent = { answer: null };
  update(state, { sent });
  const fault = await faultOfHeaders(state.headers, call.node);
  update(sent, { answer: fault ? { status: 0, error: `Nothing was sent. ${fault}` } : await send(call) });
}

function shown({ answer }) {
  if (!answer) return html`<p>Waiting for the answer…</p>`;
  if (answer.status === 0) return problem(answer.error);
  const headers = [...answer.headers].filter(([name]) => /^(x-|etag|retry|idempotent)/.test(name));
  return html`<h3>
      ${badge(answer.ok ? 'ok' : 'critical', answer.status)} ${answer.error}
      <small>after ${number(answer.ms, 'ms')}</small>
    </h3>
    <pre id="answer">${withVisibleDirections(shortened(answer.text, 20_000))}</pre>
    <pre>${headers.map(([name, value]) => `${name}: ${value}`).join('\n')}</pre>`;
}

/** @param {import('./app.js').Scene} scene */
export function requestPanel({ view, target, targets }) {
  const examples = examplesFor(view);
  const choose = (name) => update(state, { example: name, ...examples.get(name) });
  if (!state.example) choose(examples.keys().next().value);
  const call = callOf(state.node || target);
  return html`<section id="request">
    <h2>
      Send a request <small><a href="openapi.yaml">openapi.yaml</a> describes all of them</small>
    </h2>
    <p>${select('Example', [...examples.keys()], state.example, choose)}</p>
    <form @submit=${submitting(() => submit(call))}>
      <div class="row">
        ${select('Node', [...new Set([...targets, call.node])], call.node, (node) => update(state, { node }))}
        ${select('Method', ['GET', 'PUT', 'POST', 'DELETE', 'HEAD'], state.method, (method) => update(state, { method }))}
        <label class="grow"
          >Path <input name="path" required autocapitalize="off" .value=${state.path} @input=${into(state, 'path')}
        /></label>
      </div>
      <label class="block"
        >Headers, one on each line
        <textarea
          name="headers"
          rows="1"
          spellcheck="false"
          .value=${state.headers}
          @input=${into(state, 'headers')}
        ></textarea>
      </label>
      ${hasBody() ? html`<label class="block">Body <textarea name="body" rows="3" spellcheck="false" .value=${state.body} @input=${into(state, 'body')}></textarea></label>` : nothing}
      ${commands(call)}
      <button class="primary">Send</button>
    </form>
    ${state.sent ? shown(state.sent) : nothing}
  </section>`;
}
