// Holds the parts that several panels use. lit-html inserts every value as text, never as markup.
import { html, nothing } from './lit-html.js';
import { curl } from './api.js';
import { withVisibleDirections } from './json.js';
import { update } from './redraw.js';

const SYMBOLS = { good: '✔', warn: '▲', bad: '✖', unknown: '?' };
const TONES = {
  ok: 'good',
  available: 'good',
  warning: 'warn',
  diverging: 'warn',
  degraded: 'warn',
  pending: 'warn',
  resolving: 'warn',
  critical: 'bad',
  rejecting: 'bad',
  firing: 'bad',
  found: 'bad',
};

export const toneOf = (state) => TONES[state] ?? 'unknown';

export const symbol = (state) => html`<span aria-hidden="true">${SYMBOLS[toneOf(state)]}</span>`;

/** Shows a state by symbol, word and colour. */
export const badge = (state, word = state) =>
  html`<span class="badge ${toneOf(state)}">${symbol(state)} ${word}</span>`;

const WHOLE = new Intl.NumberFormat('en', { maximumFractionDigits: 0 });
const SMALL = new Intl.NumberFormat('en', { maximumFractionDigits: 1 });
const LIST = new Intl.ListFormat('en-GB');
const CLOCK = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const MOMENT = new Intl.DateTimeFormat('en-GB', { dateStyle: 'medium', timeStyle: 'medium' });

export function number(value, unit = '') {
  return Number.isFinite(value) ? `${(value < 10 ? SMALL : WHOLE).format(value)}\u00a0${unit}`.trim() : '–';
}

export const seconds = (millis) => number(millis / 1000, 's');
export const list = (names) => LIST.format(names);
export const clock = (timeMs) => CLOCK.format(timeMs);
export const moment = (timeMs) => (timeMs < 8.64e15 ? MOMENT.format(timeMs) : '–');
export const sum = (items, valueOf) => items.reduce((total, item) => total + valueOf(item), 0);
export const shortened = (text, limit) => (text.length > limit ? `${text.slice(0, limit)}…` : text);

/** Shows a sentence, and keeps names such as node-1 on one line. */
export const sentence = (text) =>
  text
    .split(/(\b\w{1,12}-\d{1,3}\b)/)
    .map((part, index) => (index % 2 ? html`<span class="badge">${part}</span>` : part));

/** Shows a longer text in a table. */
export const prose = (text) =>
  html`<span class="text">${typeof text === 'string' ? withVisibleDirections(text) : text}</span>`;

const UNFOLDED_CHARACTERS = 1000;

/**
 * Shows all of a value that `parseKeeping` has kept. A long one is folded.
 * @param {string} json
 */
export function stored(json) {
  const whole = html`<code class="text">${json}</code>`;
  if (json.length <= UNFOLDED_CHARACTERS) return whole;
  return html`<details>
    <summary class="text">${shortened(json, 80)} (${number(json.length)} characters)</summary>
    ${whole}
  </details>`;
}

/** Shows rows, each of which begins with its name. On a phone, each cell has its heading above it. */
export function table(label, headings, rows) {
  return html`<div class="scroll" tabindex="0" role="group" aria-label=${label}>
    <table>
      <thead>
        <tr>
          ${headings.map((heading) => html`<th scope="col">${heading}</th>`)}
        </tr>
      </thead>
      <tbody>
        ${rows.map(
          ([name, ...cells]) =>
            html`<tr>
              <th scope="row">${name}</th>
              ${cells.map((cell, index) => html`<td data-label=${headings[index + 1]}>${cell}</td>`)}
            </tr>`,
        )}
      </tbody>
    </table>
  </div>`;
}

export const commands = (...calls) => html`<pre class="curl">${calls.map(curl).join('\n')}</pre>`;

export const foldedCommands = (...calls) =>
  html`<details>
    <summary>As curl</summary>
    ${commands(...calls)}
  </details>`;

export const problem = (error) => (error ? html`<p class="bad" role="alert">${error}</p>` : nothing);

export function select(label, options, chosen, choose) {
  return html`<label
    >${label}
    <select aria-label=${label} @change=${(event) => choose(event.target.value)}>
      ${options.map((option) => html`<option value=${option} .selected=${option === chosen}>${option}</option>`)}
    </select>
  </label>`;
}

export function checkbox(label, checked, choose) {
  return html`<label
    ><input type="checkbox" .checked=${checked} @change=${(event) => choose(event.target.checked)} />${label}</label
  >`;
}

/** Returns a listener that copies what the user types into a field of a state. */
export const into = (state, field) => (event) => update(state, { [field]: event.target.value });

export const submitting = (action) => (event) => {
  event.preventDefault();
  action();
};
