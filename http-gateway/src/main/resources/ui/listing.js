// Shows a list that a node serves a page at a time.
import { html, nothing } from './lit-html.js';
import { send } from './api.js';
import { parseKeeping } from './json.js';
import { update } from './redraw.js';
import { foldedCommands, problem, table } from './widgets.js';

/**
 * @typedef {object} Listing  Says how a list is read and shown.
 * @property {string} path  with a query
 * @property {string} field  the field of an answer that has the items
 * @property {boolean} [isWhole]  true if one answer has all items
 * @property {string[]} [kept]  the fields with the JSON of users, which stay text
 * @property {boolean} [isNumbered]  true if a page begins after the number of an item, not at a cursor
 * @property {string[]} headings
 * @property {(item: any) => any[]} row
 * @property {(item: any) => Promise<void>} [complete]  reads what an item lacks, while the list is shown already
 *
 * @typedef {object} Page
 * @property {Listing} listing
 * @property {string[]} trail  the cursors that have led to this page, its own last
 * @property {number} visit  the one in which it was read
 * @property {import('./api.js').Call} call
 * @property {?any[]} items
 * @property {?string} cursor  that of the next page
 * @property {string} error
 */

const PAGE_ITEMS = 25;
const MAX_TRAIL = 1000;

/** Counts the changes of the address. Whoever comes back to a list may have changed its items meanwhile. */
let visit = 0;
for (const event of ['hashchange', 'pageshow']) addEventListener(event, () => visit++);

/**
 * Reads a page into `state.page`. A late answer does not replace that of a newer request.
 * @param {{page: ?Page}} state
 * @param {string} node
 * @param {Listing} listing
 * @param {string[]} trail
 */
export async function loadPage(state, node, listing, trail = []) {
  const cursor = trail.at(-1) ?? '';
  const after = cursor && `&${listing.isNumbered ? 'after' : 'cursor'}=${encodeURIComponent(cursor)}`;
  const call = { node, path: listing.isWhole ? listing.path : `${listing.path}&limit=${PAGE_ITEMS}${after}` };
  const page = { listing, trail, visit, call, items: null, cursor: null, error: '' };
  update(state, { page });
  const answer = await send(call);
  const json = answer.json && listing.kept ? parseKeeping(answer.text, listing.kept, { isOneLine: true }) : answer.json;
  const items = json?.[listing.field] ?? [];
  const next = listing.isNumbered && json?.more ? items.at(-1).number : json?.cursor;
  update(page, { items, cursor: next, error: answer.error });
  if (listing.complete) for (const item of items) if (state.page === page) await listing.complete(item);
}

/**
 * @param {{page: ?Page}} state
 * @param {string} node
 */
export function shownPage(state, node) {
  if (!state.page) return nothing;
  if (state.page.visit !== visit) loadPage(state, node, state.page.listing, state.page.trail);
  const { listing, trail, call, items, cursor, error } = state.page;
  if (!items) return html`<p class="muted">Reading…</p>`;
  const none = html`<p class="muted">${cursor || trail.length ? 'This page is empty.' : 'There are none.'}</p>`;
  const turn = (label, to) => html`<button @click=${() => loadPage(state, node, listing, to)}>${label}</button>`;
  return html`${error ? problem(error) : items.length ? table(listing.field, listing.headings, items.map(listing.row)) : none}
  ${trail.length ? turn('Previous page', trail.slice(0, -1)) : nothing}
  ${cursor ? turn('Next page', [...trail, cursor].slice(-MAX_TRAIL)) : nothing} ${foldedCommands(call)}`;
}
