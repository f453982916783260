// Combines the views of several nodes into frames, and keeps one frame for each second.
// A view is the JSON of /v1/cluster, which openapi.yaml describes.

/**
 * @typedef {object} NodeFacts  Holds the freshest facts about one node.
 * @property {string} id
 * @property {string} region
 * @property {?object} report  its last report
 * @property {number} ageMs  the age of that report
 * @property {string} source  the node from which the page has it
 * @property {boolean} fresh  whether the report is young enough to be shown as the present
 * @property {?object} view  its own view, if it has sent one to the page
 * @property {number} viewAgeMs
 * @property {boolean} direct  whether that view is fresh
 *
 * @typedef {object} Frame  Holds all that the page knew at one moment.
 * @property {number} at  by the monotonic clock of the page
 * @property {number} timeMs  by its wall clock
 * @property {NodeFacts[]} nodes
 * @property {object[]} arrived  the reports that came since the frame before
 */

export const FRESH_MS = 3000;
const MAX_FRAMES = 300;
const MAX_EVENTS = 1000;
const MAX_MOVES = 8;

/** @type {Frame[]} */
export const frames = [];
const nodes = new Map();
let arrived = [];

export function reset() {
  nodes.clear();
  frames.length = 0;
  arrived = [];
}

function known(id) {
  if (!nodes.has(id)) nodes.set(id, { id, reportAt: -Infinity, viewAt: -Infinity, events: [] });
  return nodes.get(id);
}

/** Takes a view, with the events that came before it on its stream. */
export function receive(view, events = []) {
  const now = performance.now();
  const observer = known(view.observer);
  // A frame keeps each report once, and not once more for each node that has relayed it.
  observer.view = {
    ...view,
    nodes: view.nodes.map(({ id, reachable, state, copies }) => ({ id, reachable, state, copies })),
    moves: view.moves.slice(0, MAX_MOVES),
    moveCount: view.moves.length,
  };
  observer.viewAt = now;
  if (events.length) observer.events = [...observer.events, ...events].slice(-MAX_EVENTS);
  for (const told of view.nodes) {
    const node = known(told.id);
    node.url = told.url || node.url;
    node.namedAt = now;
    node.region ||= told.region;
    if (told.report) takeReport(node, told, view.observer, now - told.reportAgeMs);
  }
  // A node goes by its address until it has said its id. One that no view names any more has left.
  for (const node of nodes.values()) {
    const isAlias =
      !node.region && node.url && [...nodes.values()].some((other) => other.region && other.url === node.url);
    if (isAlias || now - node.namedAt > FRESH_MS) nodes.delete(node.id);
  }
}

/** Tells whether a node of the cluster has this address. */
export const isInUse = (url) => [...nodes.values()].some((node) => node.url === url);

function takeReport(node, told, source, reportAt) {
  // Numbers begin again on a new or a restored disk.
  const isComparable = told.disk === node.disk && reportAt - node.reportAt < 10_000;
  const isNewer = isComparable ? told.report.sequence > node.report.sequence : reportAt > node.reportAt;
  if (!isNewer) return;
  Object.assign(node, { report: told.report, disk: told.disk, reportAt, source });
  if (performance.now() - reportAt < FRESH_MS) arrived.push(told.report);
}

/** @returns {Frame} the present */
export function current() {
  const at = performance.now();
  const facts = [...nodes.values()].map(({ id, region, report, reportAt, source, view, viewAt }) => ({
    id,
    region,
    report,
    source,
    view,
    ageMs: at - reportAt,
    fresh: at - reportAt < FRESH_MS,
    viewAgeMs: at - viewAt,
    direct: at - viewAt < FRESH_MS,
  }));
  facts.sort((one, other) => one.id.localeCompare(other.id, 'en', { numeric: true }));
  return { at, timeMs: Date.now(), nodes: facts, arrived };
}

export function record() {
  if (nodes.size === 0) return;
  frames.push(current());
  arrived = [];
  if (frames.length > MAX_FRAMES) frames.shift();
}

/** Returns the events that a node had told when its view was made, the latest first. */
export function eventsOf(view) {
  return (nodes.get(view.observer)?.events ?? []).filter((event) => event.timeMs <= view.timeMs).reverse();
}
