// Keeps one stream of views open to each node that the browser can reach.
import { isInUse, receive, reset } from './history.js';
import { redraw, update } from './redraw.js';
import { authorized, hasToken } from './token.js';

const SILENCE_MS = 6000;
const HOME = new URL('.', location).href.slice(0, -1);

/** Describes the node that served the page. */
export const home = { id: '', clusterId: '', grants: null, error: '', tokenRefusal: '', hasNewPeers: false };

const addresses = new Map();
const followed = new Set();

// The security policy of the page allows only the nodes that were known when it was loaded.
let allowed;

// Browsers open six connections to a host. So only the tab that was shown last keeps its streams.
// Other visible tabs connect for one view at a time, and hidden tabs do not connect.
const tabs = new BroadcastChannel('folkmoot');
let ownsStreams = false;
tabs.onmessage = () => (ownsStreams = false);

function claimStreams() {
  ownsStreams = !document.hidden;
  if (ownsStreams) tabs.postMessage('claim');
}

export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));

/** Returns the address at which a node has answered this page. */
export const addressOf = (id) => addresses.get(id);

export function connect() {
  claimStreams();
  document.addEventListener('visibilitychange', claimStreams);
  follow(HOME);
}

async function follow(url) {
  if (followed.has(url)) return;
  followed.add(url);
  const stream = { url, lastEventId: 0, failures: 0 };
  while (!home.tokenRefusal) {
    try {
      if (!document.hidden && (url === HOME || isInUse(url))) await read(stream);
    } catch (failure) {
      stream.failures++;
      if (url === HOME) home.error = failure.message;
    }
    await pause(1000 * Math.min(5, Math.max(1, stream.failures)));
  }
}

async function read(stream) {
  const connection = new AbortController();
  const { signal } = connection;
  const watch = () => setTimeout(() => connection.abort(new Error('It sends nothing')), SILENCE_MS);
  let watchdog = watch();
  try {
    const headers = authorized(stream.lastEventId ? [['Last-Event-ID', stream.lastEventId]] : []);
    const response = await fetch(`${stream.url}/v1/events`, { signal, headers });
    if (response.status === 401 && stream.url === HOME) {
      update(home, { tokenRefusal: (await response.json()).error });
      return;
    }
    if (response.status === 429) {
      accept(stream, await (await fetch(`${stream.url}/v1/cluster`, { signal, headers: authorized() })).json(), []);
      return;
    }
    if (!response.ok) throw new Error((await response.json()).error);
    const happened = [];
    for await (const { name, data } of serverSentEvents(response)) {
      if (name === 'happened') happened.push(data);
      if (name !== 'view') continue;
      accept(stream, data, happened.splice(0));
      if (!ownsStreams || home.tokenRefusal) return;
      clearTimeout(watchdog);
      watchdog = watch();
    }
  } finally {
    clearTimeout(watchdog);
    connection.abort();
  }
}

async function* serverSentEvents(response) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const blocks = (rest + chunk.value).split('\n\n');
    rest = blocks.pop();
    for (const block of blocks) {
      const field = (name) =>
        block
          .split('\n')
          .find((line) => line.startsWith(name))
          .slice(name.length);
      yield { name: field('event: '), data: JSON.parse(field('data: ')) };
    }
  }
}

function followPeers({ nodes, observer }) {
  allowed ??= new Set(nodes.map((node) => node.url));
  const urls = nodes.filter((node) => node.url && node.id !== observer).map((node) => node.url);
  // Through a tunnel, the address of a peer may lead to a stranger, who must not get the token.
  const isDirect = nodes.some((node) => node.url === HOME);
  const isTrusted = (url) => !hasToken || isDirect || url.startsWith('https:');
  urls.filter((url) => allowed.has(url) && isTrusted(url)).forEach(follow);
  home.hasNewPeers = urls.some((url) => !allowed.has(url));
}

function accept(stream, view, happened) {
  if (stream.url === HOME) {
    if (view.clusterId && home.clusterId && view.clusterId !== home.clusterId) reset();
    Object.assign(home, { id: view.observer, clusterId: view.clusterId || home.clusterId, error: '' });
    home.grants = view.grants;
    // Behind a load balancer, another node may have answered here before.
    for (const [id, url] of addresses) if (url === HOME) addresses.delete(id);
  } else if (!view.clusterId || view.clusterId !== home.clusterId) {
    // Through a tunnel, the address of a peer may lead to a node of another cluster.
    throw new Error('It belongs to another cluster');
  }
  addresses.set(view.observer, stream.url);
  stream.failures = 0;
  stream.lastEventId = happened.at(-1)?.id ?? stream.lastEventId;
  receive(view, happened);
  if (stream.url === HOME) followPeers(view);
  redraw();
}
