// Lets an operator send a command to an entity or repair it, and asks before each request.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { withVisibleDirections } from './json.js';
import { isInDoubt, sendOnce } from './once.js';
import { update } from './redraw.js';
import { may, needs } from './rights.js';
import { checkbox, commands, foldedCommands, into, problem, stored, submitting } from './widgets.js';

/** @typedef {import('./entity.js').EntityPage} EntityPage */

/**
 * @typedef {object} Repair  Is a request that the page shows before it sends it.
 * @property {string} title
 * @property {string} effect  what will happen
 * @property {string} [body]  the JSON of what is deleted
 * @property {boolean} [takesKey]  true if its route takes an idempotency key
 * @property {'state'|'command'|((page: any) => unknown)} [form]  what the operator must fill in
 * @property {(page: object) => Omit<import('./api.js').Call, 'node'>} request
 */

const OUTDATED = 'The entity has changed meanwhile, so nothing was done. Check its state, and begin this repair again.';
const IN_DOUBT = 'This request may have been applied. Send it again unchanged to find out: it takes effect only once.';

/** @type {(page: EntityPage, call: import('./api.js').Call) => Promise<void>} */
async function apply(page, call) {
  const { repair } = page;
  update(page, { isSending: true, refusal: null });
  const answer = await (repair.takesKey ? sendOnce : send)(call);
  // The operator may have closed the question meanwhile, or opened another one.
  const isAsked = page.repair === repair;
  if (isAsked && !answer.ok) update(page, { isSending: false, refusal: answer });
  else update(page, { isSending: false, outcome: { answer }, repair: isAsked ? null : page.repair });
  page.readAgain();
}

/** @type {(page: EntityPage, repair: Repair, fields?: object) => void} */
export function propose(page, repair, fields = {}) {
  update(page, { repair, refusal: null, outcome: null, ...fields });
  requestAnimationFrame(() => document.querySelector('#repair :is([name=command], textarea, button)')?.focus());
}

/** The condition has the version that the operator saw when the repair began. */
const condition = ({ version }) => [version ? ['If-Match', `"${version}"`] : ['If-None-Match', '*']];

/** @type {(page: EntityPage, entity: any) => unknown} */
export function stateActions(page, entity) {
  /** @type {Repair} */
  const set = {
    title: 'Set the state',
    effect: 'No handler runs, and timers and calls stay. Nothing changes if the entity has changed meanwhile.',
    takesKey: true,
    form: 'state',
    request: ({ path, json, stateVersion }) => ({
      method: 'PUT',
      path: stateVersion ? `${path}?stateVersion=${encodeURIComponent(stateVersion)}` : path,
      headers: condition(entity),
      body: json,
    }),
  };
  const remove = {
    title: 'Delete the entity',
    effect: 'Its state and its timers are deleted. The answers to its open calls and asks still arrive.',
    takesKey: true,
    request: ({ path }) => ({ method: 'DELETE', path, headers: condition(entity) }),
  };
  /** @type {Repair} */
  const command = {
    title: 'Send a command',
    effect: 'The handler runs it as it does the command of a client.',
    takesKey: true,
    form: 'command',
    request: ({ path, command, isInternal, json }) => ({
      method: 'POST',
      path: `${path}/${encodeURIComponent(command)}${isInternal ? '?internal=true' : ''}`,
      body: json,
    }),
  };
  const [keyspace] = page.names;
  if (!may('write', keyspace)) return needs('A command', 'write', keyspace);
  const repairs = html`<button
      @click=${() => propose(page, set, { json: entity.state ?? '', stateVersion: entity.stateVersion ?? '' })}
    >
      Set the state…
    </button>
    <button ?disabled=${!entity.version} @click=${() => propose(page, remove)}>Delete the entity…</button>`;
  return html`<div class="row">
    <button @click=${() => propose(page, command, { command: '', isInternal: false, json: '{}' })}>
      Send a command…
    </button>
    ${may('admin', keyspace) ? repairs : needs('A repair', 'admin', keyspace)}
  </div>`;
}

/** @param {EntityPage} page */
function inputs(page) {
  const isCommand = page.repair.form === 'command';
  const name = html`<div class="row">
    <label class="grow"
      >Command
      <input
        name="command"
        required
        pattern="[^.]+"
        autocapitalize="off"
        .value=${page.command}
        @input=${into(page, 'command')}
    /></label>
    ${may('admin', page.names[0]) ? checkbox('Allow an internal command', page.isInternal, (isInternal) => update(page, { isInternal })) : nothing}
  </div>`;
  const version = html`<label class="block"
    >Version of the code that this JSON is for. A type without a migration needs none
    <input name="stateVersion" inputmode="numeric" .value=${page.stateVersion} @input=${into(page, 'stateVersion')}
  /></label>`;
  return html`${isCommand ? name : version}
    <label class="block"
      >${isCommand ? 'Fields' : 'State'} as JSON
      <textarea
        name="json"
        rows=${isCommand ? 3 : 10}
        spellcheck="false"
        .value=${page.json}
        @input=${into(page, 'json')}
      ></textarea>
    </label>`;
}

/** @param {EntityPage} page */
export function question(page) {
  const { title, effect, body, form, request } = page.repair;
  const call = { node: page.node, ...request(page) };
  // A curl command would lack the idempotency key of the earlier attempt.
  const doubt = isInDoubt(call) && !page.isSending ? html`<p class="warn">${IN_DOUBT}</p>` : null;
  return html`<section id="repair" class="question">
    <h2 class="text">${withVisibleDirections(title)}</h2>
    <form @submit=${submitting(() => apply(page, call))}>
      ${body ? stored(body) : nothing}
      <p>${effect}</p>
      ${form instanceof Function ? form(page) : form ? inputs(page) : nothing}
      <div class="row">
        <button type="button" @click=${() => update(page, { repair: null })}>Cancel</button>
        <button class="danger" ?disabled=${page.isSending}>Send this request</button>
      </div>
      ${problem(page.refusal?.status === 412 ? OUTDATED : page.refusal?.error)}
      ${doubt ?? (form ? foldedCommands(call) : commands(call))}
    </form>
  </section>`;
}
