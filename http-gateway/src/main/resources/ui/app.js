// Lays out the page: whose view it shows, the summary, and one panel.
import { html, nothing, render } from './lit-html.js';
import { advisorPanel } from './advisor.js';
import { alertsPanel } from './alerts.js';
import { conflictsPanel } from './conflicts.js';
import { activeFaults } from './cut.js';
import { current, record } from './history.js';
import { keyPanel } from './key.js';
import { latencyPanel } from './latency.js';
import { logsPanel } from './logs.js';
import { overviewPanel } from './overview.js';
import { onRedraw, redraw, update } from './redraw.js';
import { requestPanel } from './request.js';
import { entitiesPanel } from './entities.js';
import { servicesPanel } from './services.js';
import { signInPage, signOutButton } from './sign-in.js';
import { connect, home } from './streams.js';
import { shownFrames, timeline } from './timeline.js';
import { tour, tourButton } from './tour.js';
import { clock, problem, seconds, select, sentence, symbol, toneOf } from './widgets.js';
import { workflowsPanel } from './workflows.js';

/**
 * @typedef {object} Scene  Holds what a panel shows.
 * @property {import('./history.js').NodeFacts[]} nodes
 * @property {import('./history.js').NodeFacts} observer
 * @property {object} view  the view of the observer
 * @property {import('./history.js').Frame[]} minute  the frames of the minute before
 * @property {boolean} live  false while time is stopped
 * @property {string[]} targets  the nodes that answer the page now
 * @property {string} target  the one of them that gets requests
 */

const PANELS = [
  ['#overview', 'Overview', overviewPanel],
  ['#alerts', 'Alerts', alertsPanel],
  ['#key', 'Key', keyPanel],
  ['#services', 'Services', servicesPanel],
  ['#entities', 'Entities', entitiesPanel],
  ['#workflows', 'Workflows', workflowsPanel],
  ['#logs', 'Logs', logsPanel],
  ['#latency', 'Latency', latencyPanel],
  ['#conflicts', 'Conflicts', conflictsPanel],
  ['#try', 'Try it', requestPanel],
  ['#advisor', 'Advisor', advisorPanel],
];

const state = { chosen: '' };
const wanted = () => state.chosen || home.id;

/** Prefers the wanted node, then any that answers, then the one that answered last. */
function observerOf(nodes) {
  const direct = nodes.filter((node) => node.direct);
  const byAge = nodes.filter((node) => node.view).sort((one, other) => one.viewAgeMs - other.viewAgeMs);
  return direct.find((node) => node.id === wanted()) ?? direct[0] ?? byAge[0];
}

function page() {
  if (home.tokenRefusal) return signInPage(home.tokenRefusal);
  const now = current();
  if (!observerOf(now.nodes))
    return html`<header><h1>Folkmoot</h1></header>
      <main>
        <p>Connecting…</p>
        ${problem(home.error)}
      </main>`;
  const { frame, minute } = shownFrames(now);
  const observer = observerOf(frame.nodes);
  const targets = now.nodes.filter((node) => node.direct).map((node) => node.id);
  /** @type {Scene} */
  const scene = {
    nodes: frame.nodes,
    observer,
    view: observer.view,
    minute,
    live: frame === now,
    targets,
    target: observerOf(now.nodes).id,
  };
  const [shown, , panel] = PANELS.find(([hash]) => hash === location.hash.split('/')[0]) ?? PANELS[0];
  return html`${header(scene)}
    <main class="stack ${observer.direct ? '' : 'old'}">
      ${banner(scene, frame)}
      <div class="row">${summary(scene)} ${tourButton(scene)}</div>
      ${tour(scene)} ${activeFaults(scene)}
      <nav aria-label="Panels">
        ${PANELS.map(([hash, name]) => html`<a href=${hash} aria-current=${hash === shown ? 'page' : 'false'}>${name}</a>`)}
      </nav>
      ${panel(scene)}
    </main>`;
}

function header({ nodes, observer, view }) {
  const choices = nodes.filter((node) => node.view).map((node) => node.id);
  const reached = view.nodes.filter((node) => node.reachable).length;
  return html`<header class="row">
    <h1>Folkmoot</h1>
    ${select('seen from', choices, observer.id, (chosen) => update(state, { chosen }))}
    <span id="reach" class="muted grow"
      >which ${observer.direct ? 'reaches' : 'reached'} ${reached} of ${view.nodes.length} nodes</span
    >
    <button aria-label="Switch between light and dark" @click=${switchTheme}>◐</button>
    ${signOutButton()} ${timeline()}
  </header>`;
}

function switchTheme() {
  const { dataset } = document.documentElement;
  const isDark = dataset.theme ? dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  dataset.theme = isDark ? 'light' : 'dark';
}

function banner({ observer, live }, frame) {
  const say = (text) => html`<p class="banner">${text}</p>`;
  if (!live) return say(`Time is stopped at ${clock(frame.timeMs)}. The cluster goes on.`);
  if (!observer.direct)
    return say(`All data on this page is old: the last view came ${seconds(observer.viewAgeMs)} ago.`);
  return observer.id === wanted() ? nothing : say(`${wanted()} does not answer. This is the view of ${observer.id}.`);
}

function summary({ observer, view }) {
  const { state, text } = observer.direct
    ? view.summary
    : { state: 'unknown', text: 'No node answers this page. The state of the cluster is unknown.' };
  return html`<p id="summary" role="status" class="grow ${toneOf(state)}">${symbol(state)} ${sentence(text)}</p>`;
}

onRedraw(() => render(page(), document.body));
addEventListener('hashchange', redraw);
setInterval(() => {
  if (document.hidden) return;
  record();
  redraw();
}, 1000);
connect();
redraw();
