// Draws the nodes and their links. A line through the picture chooses the nodes to cut off.
import { html, nothing, svg } from './lit-html.js';
import { choose, chosenNodes } from './cut.js';
import { may } from './rights.js';
import { update } from './redraw.js';
import { tourKeyspace } from './tour.js';
import { badge, checkbox, list, seconds, shortened, table, toneOf } from './widgets.js';

const WIDTH = 400;
const HEIGHT = 310;
const MIN_LINE = 30;
const state = { from: null, to: null, isDrawing: false };

function placed(nodes) {
  const radius = nodes.length === 1 ? 0 : 114;
  return nodes.map((node, index) => {
    const angle = (2 * Math.PI * index) / nodes.length;
    return {
      ...node,
      scale: Math.min(1, 9 / nodes.length),
      x: WIDTH / 2 + 1.25 * radius * Math.sin(angle),
      y: HEIGHT / 2 - radius * Math.cos(angle),
    };
  });
}

const shownKeyspace = () => tourKeyspace() || 'default';

/** Returns what the observer says of the membership of a node. */
const memberOf = (node, view) => view.nodes.find(({ id }) => id === node.id) ?? {};

function roleOf(node, view) {
  const { state } = memberOf(node, view);
  if (state === 'joining' || state === 'spare') return state;
  const replica = Object.values(node.report?.groups.replicas ?? {}).find(({ group }) =>
    group.startsWith(`${shownKeyspace()}.`),
  );
  if (!replica) return 'unknown';
  return ['follower', 'candidate'].includes(replica.role) && !replica.leader ? 'no leader' : replica.role;
}

function circle(node, view) {
  const role = node.fresh ? roleOf(node, view) : 'unknown';
  const byRole = { leader: 'ok', follower: 'ok', spare: 'ok', unknown: 'unknown' }[role] ?? 'warning';
  const tone = toneOf(node.direct && node.view.summary.state === 'critical' ? 'critical' : byRole);
  const marks = [tone, role === 'leader' ? 'leader' : '', chosenNodes().includes(node.id) ? 'chosen' : ''];
  return svg`<g class=${marks.join(' ')} data-node=${node.id} transform="translate(${node.x} ${node.y}) scale(${node.scale})">
    <circle r="36" />
    <text class="name" y="-2">${node.id.length > 9 ? `…${node.id.slice(-7)}` : node.id}</text>
    <text y="13">${role === 'leader' ? '★ leader' : role}</text>
  </g>`;
}

function link(one, other) {
  const ends = [
    [one, other],
    [other, one],
  ].filter(([from]) => from.fresh);
  const has =
    (field) =>
    ([from, to]) =>
      from.report.links[field].includes(to.id);
  const known = ends.every(has('reaches')) ? 'good' : ends.some(has('hears')) ? 'warn' : 'bad';
  return svg`<line class="link ${ends.length ? known : 'unknown'}" x1=${one.x} y1=${one.y} x2=${other.x} y2=${other.y} />`;
}

function pointOf(event) {
  return new DOMPoint(event.clientX, event.clientY).matrixTransform(event.currentTarget.getScreenCTM().inverse());
}

function beginLine(event) {
  event.currentTarget.setPointerCapture(event.pointerId);
  update(state, { from: pointOf(event), to: pointOf(event), isDrawing: true });
}

/** Chooses the smaller side of the line. */
function endLine(points, target) {
  const { from, to, isDrawing } = state;
  update(state, { isDrawing: false, from: null });
  if (!isDrawing || Math.hypot(to.x - from.x, to.y - from.y) < MIN_LINE) return;
  const isLeft = ({ x, y }) => (to.x - from.x) * (y - from.y) < (to.y - from.y) * (x - from.x);
  const [smaller] = [points.filter(isLeft), points.filter((point) => !isLeft(point))].sort(
    (one, other) => one.length - other.length,
  );
  state.from = from;
  choose(
    smaller.map((node) => node.id),
    target,
  );
}

function picture({ nodes, target, view }, canChoose) {
  const points = placed(nodes);
  const { from, to, isDrawing } = state;
  return html`<svg
    id="topology"
    class=${canChoose ? 'cuttable' : ''}
    viewBox="0 0 ${WIDTH} ${HEIGHT}"
    role="img"
    aria-label="The nodes and their links. The table below has the same facts."
    @pointerdown=${canChoose ? beginLine : nothing}
    @pointermove=${(event) => state.isDrawing && update(state, { to: pointOf(event) })}
    @pointerup=${() => endLine(points, target)}
    @pointercancel=${() => update(state, { isDrawing: false, from: null })}
  >
    <pattern id="hatch" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <rect width="7" height="7" />
      <line y2="7" />
    </pattern>
    ${points.flatMap((one, index) => points.slice(index + 1).map((other) => link(one, other)))}
    ${points.map((point) => circle(point, view))}
    ${from && (isDrawing || chosenNodes().length) ? svg`<line class="knife" x1=${from.x} y1=${from.y} x2=${to.x} y2=${to.y} />` : nothing}
  </svg>`;
}

/** Says from whom the page knows of a node, and how old that is. */
export function provenance(node) {
  if (!node.report) return 'no report';
  if (!node.fresh) return `silent for ${seconds(node.ageMs)}`;
  return `${node.direct ? 'by itself' : `via ${node.source}`}, ${(node.ageMs / 1000).toFixed(1)}\u00a0s\u00a0ago`;
}

function row(node, { nodes, target, view }, canChoose) {
  const tick = (isTicked) => {
    state.from = null;
    choose(isTicked ? [...chosenNodes(), node.id] : chosenNodes().filter((id) => id !== node.id), target);
  };
  const unheard = nodes.map(({ id }) => id).filter((id) => id !== node.id && !node.report?.links.hears.includes(id));
  const hears = unheard.length ? list(node.report?.links.hears ?? []) || 'no other' : 'all';
  const { state: membership, copies } = memberOf(node, view);
  // The role comes from this report, too. The observer may have an older one, or none.
  const groups = node.fresh ? node.report.groups : undefined;
  const leads = groups?.leads ?? Object.values(groups?.replicas ?? {}).filter(({ role }) => role === 'leader').length;
  const mark = ['leaving', 'lost'].includes(membership) ? badge('warning', membership) : nothing;
  const name = html`<span
    >${node.id} <small>${node.region === 'default' ? '' : shortened(node.region, 16)} ${mark}</small></span
  >`;
  return [
    canChoose ? checkbox(name, chosenNodes().includes(node.id), tick) : html`<label>${name}</label>`,
    node.fresh || !node.report ? roleOf(node, view) : `was ${roleOf(node, view)}`,
    html`<small>${copies && groups ? `${leads}\u00a0of\u00a0${copies}` : '–'}</small>`,
    html`<small>${node.fresh ? hears : 'unknown'}</small>`,
    html`<small>${provenance(node)}</small>`,
  ];
}

/** @param {import('./app.js').Scene} scene */
export function topology(scene) {
  const canChoose = scene.live && scene.observer.direct && scene.nodes.length > 1;
  const invitation =
    scene.view.faultsEnabled && may('admin', '*')
      ? 'draw a line between them to cut the network'
      : 'draw a line to see what a partition would do';
  return html`<section id="nodes">
    <h2>Nodes <small>${canChoose ? invitation : ''}</small></h2>
    ${picture(scene, canChoose)}
    ${table(
      'Nodes',
      [canChoose ? 'tick to cut off' : 'node', `in ${shownKeyspace()}`, 'leads', 'hears', 'reported'],
      scene.nodes.map((node) => row(node, scene, canChoose)),
    )}
  </section>`;
}
