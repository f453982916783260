// Shows the replicas of one group side by side: Raft logs by term, PBFT phases, and the lag of each.
import { html, nothing, svg } from './lit-html.js';
import { update } from './redraw.js';
import { provenance } from './topology.js';
import { badge, number, select, table } from './widgets.js';

const PBFT_ROLES = { leader: 'primary', follower: 'backup', candidate: 'changing view' };
const state = { group: '' };

const lastIndex = (replica) => replica.stages[0]?.index ?? 0;
const commitIndex = (replica) => replica.stages.find((stage) => stage.name === 'committed')?.index ?? 0;
const termClass = (term) => `term-${term % 5}`;

/** Returns a scale that shrinks long stretches, so that one entry shows beside a million. */
function scaleOf(replicas) {
  const marks = replicas.flatMap((replica) => [
    lastIndex(replica),
    commitIndex(replica),
    ...replica.terms.map((term) => term.firstIndex - 1),
  ]);
  const sorted = [...new Set([0, ...marks])].sort((one, other) => one - other);
  let end = 0;
  const places = new Map(sorted.map((mark, at) => [mark, (end += Math.log2(1 + mark - (sorted[at - 1] ?? 0)))]));
  return (index) => (100 * places.get(index)) / (end || 1);
}

function bar(replica, scale) {
  const stretch = (name, from, to) =>
    svg`<rect class=${name} x=${scale(from)} width=${Math.max(0, scale(to) - scale(from))} height="1" />`;
  const terms = replica.terms.length ? replica.terms : [{ term: replica.term, firstIndex: 1 }];
  const words = replica.terms.map((term) => `term ${term.term} from entry ${term.firstIndex}`);
  return html`<svg
    class="log"
    viewBox="0 0 100 1"
    preserveAspectRatio="none"
    role="img"
    aria-label=${[...words, `ends at ${lastIndex(replica)}`].join(', ')}
  >
    ${terms.map((term) => stretch(termClass(term.term), term.firstIndex - 1, lastIndex(replica)))}
    ${stretch('open', commitIndex(replica), lastIndex(replica))}
  </svg>`;
}

/** Shows the worst lag that a replica of the latest term reports of this node. */
function lag(member, members) {
  const term = Math.max(...members.map(({ replica }) => replica.term));
  const told = members
    .filter(({ node, replica }) => node.fresh && replica.term === term)
    .flatMap(({ replica }) => replica.peers)
    .filter((peer) => peer.node === member.node.id);
  const [worst] = told.sort((one, other) => other.lagMs - one.lagMs);
  if (!worst) return '–';
  // Its own report may be newer than what the others know of it.
  const hasAll = ({ node, replica }) =>
    node.fresh &&
    replica.stages.length > 0 &&
    members.every((other) => lastIndex(other.replica) <= commitIndex(replica));
  if (worst.lagMs === 0 || hasAll(member)) return number(0, 'ms');
  return `${number(worst.lagMs, 'ms')}, ${number(worst.behind)} behind${worst.snapshot ? ', needs a snapshot' : ''}`;
}

function replicasTable(members, isPbft) {
  // A node that lacks the engine reports no stages.
  const stages = [...new Set(members.flatMap(({ replica }) => replica.stages.map((stage) => stage.name)))];
  const scale = stages.length ? scaleOf(members.map(({ replica }) => replica)) : null;
  const row = (member) => {
    const { node, replica } = member;
    const role = (isPbft && PBFT_ROLES[replica.role]) || replica.role;
    const indexes = stages.map((name) => number(replica.stages.find((stage) => stage.name === name)?.index ?? NaN));
    const log = scale ? [replica.term, bar(replica, scale), ...indexes] : [];
    const shownRole = node.fresh
      ? `${replica.role === 'leader' ? '★\u00a0' : ''}${role}`
      : badge('unknown', `was ${role}`);
    return [node.id, shownRole, ...log, lag(member, members), html`<small>${provenance(node)}</small>`];
  };
  return table(
    'Replicas',
    ['node', 'role', ...(scale ? [isPbft ? 'view' : 'term', 'log', ...stages] : []), 'lag', 'reported'],
    members.map(row),
  );
}

function legend(members) {
  if (members[0].replica.stages.length === 0)
    return html`<p class="muted">This strategy has no log: each copy takes writes by itself.</p>`;
  const terms = [...new Set(members.flatMap(({ replica }) => replica.terms.map(({ term }) => term)))].sort(
    (one, other) => one - other,
  );
  return html`<p class="row">
    ${terms.map((term) => html`<span class=${termClass(term)}>■ term ${term}</span>`)}
    <small>A pale end is not committed. Long stretches are drawn shorter.</small>
  </p>`;
}

/** @param {import('./app.js').Scene} scene */
export function logsPanel({ nodes, view }) {
  const all = nodes.flatMap((node) =>
    Object.values(node.report?.groups.replicas ?? {}).map((replica) => ({ node, replica })),
  );
  const byGroup = Map.groupBy(all, ({ replica }) => replica.group);
  const groups = [...byGroup.keys()].sort();
  if (groups.length === 0)
    return html`<section>
      <h2>Logs</h2>
      <p>No node has reported a replica yet.</p>
    </section>`;
  const group = byGroup.has(state.group) ? state.group : (groups.find((id) => id.startsWith('default.')) ?? groups[0]);
  const strategy = view.keyspaces.find(({ keyspace }) => group.startsWith(`${keyspace}.`))?.strategy;
  const isPartial = nodes.some((node) => node.report?.groups.omitted);
  return html`<section id="replicas">
    <h2>Logs <small>${strategy}</small></h2>
    ${select('Group', groups, group, (chosen) => update(state, { group: chosen }))}
    ${replicasTable(byGroup.get(group), strategy === 'pbft')} ${legend(byGroup.get(group))}
    ${isPartial ? html`<p class="muted">Some replicas are left out: a node reports at most 64, those in trouble first.</p>` : nothing}
  </section>`;
}
