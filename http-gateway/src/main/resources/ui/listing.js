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
 * @typedef {{listing: Listing, call: import('./api.js').Call, items: any[], cursor: ?string, error: string}} Page
 */

const PAGE_ITEMS = 25;

/**
 * Reads a page into `state.page`. A late answer does not replace that of a newer request.
 * @param {{page: ?Page}} state
 * @param {string} node
 * @param {Listing} listing
 */
export async function loadPage(state, node, listing, cursor = '') {
  const after = cursor && `&${listing.isNumbered ? 'after' : 'cursor'}=${encodeURIComponent(cursor)}`;
  const call = { node, path: listing.isWhole ? listing.path : `${listing.path}&limit=${PAGE_ITEMS}${after}` };
  const page = { listing, call, items: null, cursor: null, error: '' };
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
  const { listing, call, items, cursor, error } = state.page;
  if (!items) return html`<p class="muted">Reading…</p>`;
  const none = html`<p class="muted">${cursor ? 'This page is empty.' : 'There are none.'}</p>`;
  return html`${error ? problem(error) : items.length ? table(listing.field, listing.headings, items.map(listing.row)) : none}
  ${cursor ? html`<button @click=${() => loadPage(state, node, listing, cursor)}>Next page</button>` : nothing}
  ${foldedCommands(call)}`;
}
