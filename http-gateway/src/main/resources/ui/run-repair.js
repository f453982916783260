// Has the buttons that signal, cancel and repair a run. Each asks before it sends its request.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { update } from './redraw.js';
import { propose } from './repair.js';
import { may, needs } from './rights.js';
import { into } from './widgets.js';

/** @type {(run: any) => boolean} */
const isOpen = ({ phase }) => phase === 'running' || phase === 'stuck';

/** @type {(page: any, label: string) => unknown} */
const jsonInput = (page, label) =>
  html`<label class="block"
    >${label} as JSON
    <textarea name="json" rows="3" required spellcheck="false" .value=${page.json} @input=${into(page, 'json')}></textarea>
  </label>`;

/** @type {(page: any) => unknown} */
const signalInputs = (page) =>
  html`<label class="block"
      >Signal
      <input name="command" required pattern="[^.]+" autocapitalize="off" .value=${page.signal} @input=${into(page, 'signal')}
    /></label>
    ${jsonInput(page, 'Fields')}`;

/** @typedef {{verb: () => string, body?: () => string, form?: (page: any) => unknown, fields?: object}} Order */

/** @type {(page: any, label: string, effect: string, order: Order) => unknown} */
function button(page, label, effect, { verb, body, form, fields }) {
  const request = () => ({ method: 'POST', path: `${page.path}/${verb()}`, body: body?.() });
  const repair = { title: label, effect, takesKey: true, form, request };
  return html`<button @click=${() => propose(page, repair, fields)}>${label}…</button>`;
}

/** @type {(page: any, run: any) => unknown} */
export function runActions(page, run) {
  const [keyspace] = page.names;
  if (!isOpen(run)) return nothing;
  if (!may('write', keyspace)) return needs('A signal', 'write', keyspace);
  const repairs = [
    button(page, 'Retry', 'The code is replayed, and each failing step begins its next attempt now.', { verb: () => 'retry' }),
    button(page, 'Terminate', 'The run and its awaited children end at once. No undo runs.', { verb: () => 'terminate' }),
  ];
  return html`<div class="row">
    ${button(page, 'Signal', 'The signal waits in the run until its code receives it.', {
      verb: () => `signals/${encodeURIComponent(page.signal)}`,
      body: () => page.json,
      form: signalInputs,
      fields: { signal: '', json: '{}' },
    })}
    ${button(page, 'Cancel the run', 'Its open steps finish, and then its undos run.', { verb: () => 'cancel' })}
    ${may('admin', keyspace) ? repairs : needs('A repair', 'admin', keyspace)}
  </div>`;
}

/** @type {(page: any, run: any, entry: any) => unknown} */
export function entryActions(page, run, { path, hasEffect, end, call }) {
  if (!isOpen(run) || !may('admin', page.names[0])) return '–';
  const rewind = html`<button @click=${() => proposeRewind(page, path)}>Rewind…</button>`;
  const lacksResult = !end || end === 'abandoned' || (end === 'rejected' && call.startsWith('undo '));
  if (!hasEffect || !lacksResult || call.startsWith('loop ')) return rewind;
  return html`<span class="actions">
    ${button(page, 'Resolve', `The attempts at ${call} end, and the code gets this result.`, {
      verb: () => 'resolve',
      body: () => `{"path":${JSON.stringify(path)},"result":${page.json}}`,
      form: () => jsonInput(page, 'Result'),
      fields: { json: '' },
    })}
    ${button(page, 'Reject', `The attempts at ${call} end. The code goes on as if none has had an effect.`, {
      verb: () => 'resolve',
      body: () => JSON.stringify({ path, rejected: true }),
    })}
  </span>`;
}

/**
 * Asks the node what a rewind would drop, so that the question can name it.
 * @type {(page: any, to: string) => Promise<void>}
 */
async function proposeRewind(page, to) {
  const call = { method: 'POST', path: `${page.path}/rewind` };
  const answer = await send({ ...call, node: page.node, body: JSON.stringify({ to, dryRun: true }) });
  if (!answer.ok) return update(page, { outcome: { answer } });
  const effects = answer.json.dropped.filter(({ hasEffect }) => hasEffect).map((entry) => `${entry.call} at ${entry.path}`);
  propose(page, {
    title: `Rewind to ${to}`,
    effect: `This entry and those that follow are dropped. ${effects.length ? `These effects stay: ${effects.join(', ')}.` : 'None has had an effect.'}`,
    takesKey: true,
    request: () => ({ ...call, body: JSON.stringify({ to }) }),
  });
}
