import { h } from '../lib/dom.js';
import { get } from '../lib/api.js';
import { count, number, size } from '../lib/format.js';
import { badge, card, head, muted, notice, table, tile } from '../lib/parts.js';
import { meter, plot } from '../lib/plot.js';

/** @typedef {{sizeBytes: number, inUseBytes: number, quotaBytes: number}} Storage */
/** @typedef {{version: string, header: {revision: number}, raft: {term: number}, storage: Storage}} Status */
/** @typedef {{id: string, name: string, urls: string[], role: keyof typeof ROLES, status?: Status, lag: number, problem: string, lacksEncryptedUrl: boolean}} Member */
/** @typedef {{time: number, revision: number, changes: number, readMillis: number}} Sample */
/** @typedef {{id: string, health: keyof typeof HEALTH, majority: number, members: Member[], alarms: {member: string, kind: string}[], quotaWarning?: string, samples: Sample[]}} Cluster */

const ROLES = {
  LEADER: () => badge('Leader', 'accent'),
  FOLLOWER: () => badge('Follower'),
  LEARNER: () => badge('Learner'),
  UNREACHABLE: () => badge('Unreachable', 'bad'),
  NOT_SEEN: () => badge('No route from here'),
  HIDDEN: () => badge('Not permitted'),
};

const HEALTH = {
  HEALTHY: { label: 'Healthy', tone: 'good' },
  PARTLY_SEEN: { label: 'Available', tone: 'good' },
  DEGRADED: { label: 'Degraded', tone: 'warn' },
  NO_LEADER: { label: 'No leader', tone: 'bad' },
  NO_MAJORITY: { label: 'Majority lost', tone: 'bad' },
  NO_LEADER_SEEN: { label: 'No leader in sight', tone: 'bad' },
  UNKNOWN: { label: 'Unknown', tone: 'warn' },
};

/** @type {Record<string, string>} */
const ALARMS = {
  NOSPACE: 'has reached its quota, so the cluster refuses writes. Compact and defragment, then run “ctl alarm disarm”.',
  CORRUPT: 'has data that differs from that of the others. Replace the member, then run “ctl alarm disarm”.',
};

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function clusterPage(context) {
  /** @type {Cluster} */
  let cluster;
  return {
    title: 'Cluster',
    isStatus: true,
    intervalMillis: 750, // Members cannot be watched.
    async load() {
      cluster = await get('cluster');
    },
    render: () => [
      head('Cluster', ['ID ', h('code', {}, cluster.id)]),
      cluster.alarms.map(({ member, kind }) => notice('bad', h('strong', {}, `Alarm ${kind}: `),
        cluster.members.find(({ id }) => id === member)?.name ?? `Member ${member}`, ' ',
        ALARMS[kind.replace('_', '')] ?? 'has raised it.')),
      cluster.quotaWarning && notice('warn', cluster.quotaWarning),
      summary(cluster, context.hasProblem()),
      card('Members', '', members(cluster.members)),
      h('div.tiles', {},
        plot('Writes in the cluster', ' / s', rate(cluster.samples, 'revision'), context.now()),
        plot('Changes of keys that you can read', ' / s', rate(cluster.samples, 'changes'), context.now()),
        plot('Latency of a consistent read', ' ms', cluster.samples.map(({ time, readMillis }) => ({ time, value: readMillis })), context.now())),
    ],
  };
}

/**
 * @param {Sample[]} samples
 * @param {'revision' | 'changes'} counter
 */
const rate = (samples, counter) => samples.flatMap((sample, index) => {
  const before = samples[index - 1];
  return before && sample.time > before.time
    ? [{ time: sample.time, value: Math.max(0, (1000 * (sample[counter] - before[counter])) / (sample.time - before.time)) }]
    : [];
});

/**
 * @param {Cluster} cluster
 * @param {boolean} hasProblem whether the page reports an outage, which it can learn before the members' state
 */
function summary({ health: reported, majority, members, alarms }, hasProblem) {
  const isOutdated = hasProblem && HEALTH[reported].tone === 'good';
  const health = isOutdated ? 'UNKNOWN' : reported;
  const leader = members.find(({ role }) => role === 'LEADER');
  const statuses = members.flatMap(({ status }) => status ?? []);
  if (members.some(({ role }) => role === 'HIDDEN')) {
    return notice('warn', 'This version of etcd shows the state of its members only to users with the role root.');
  }
  const { label, tone } = HEALTH[health];
  const hasUnasked = members.some(({ lacksEncryptedUrl }) => lacksEncryptedUrl);
  return [h('div.tiles', {},
    tile('Health', h(`span.dot.${tone}`, {}, label), `${statuses.length} of ${count(members.length, 'member')} reachable`,
      isOutdated && ' when last asked',
      health === 'NO_MAJORITY' && `; it needs ${majority}`),
    tile('Leader', leader?.name ?? 'none', leader && `in term ${number(leader.status?.raft.term ?? Math.max(...statuses.map(({ raft }) => raft.term)))}`),
    tile('Revision', number(Math.max(0, ...statuses.map(({ header }) => header.revision))), 'grows with each write'),
    tile('Alarms', alarms.length || 'None', 'for a full or damaged database')),
  health === 'NO_LEADER_SEEN' && h('p.muted', {}, hasUnasked ? 'The console does not see the other members. ' : 'The console has no route to the other members. ',
    'If this lasts, the cluster has lost its majority, or the members in sight are cut off from it.'),
  health === 'PARTLY_SEEN' && h('p.muted', {}, 'The cluster has a leader, so a majority of its members run. ',
    hasUnasked ? 'Some advertise no encrypted URL, and the console keeps logins off plain connections. ' : 'The console has no route to some of them, as through a tunnel. ',
    `To see their state, add an ${hasUnasked ? 'https ' : ''}address for each to --endpoints.`)];
}

/** @param {Member} member */
function roleCell({ role, status, problem, lacksEncryptedUrl }) {
  const isReported = role === 'LEADER' && !status;
  if (lacksEncryptedUrl) {
    return [isReported ? [ROLES.LEADER(), h('small', {}, 'as the other members report')] : badge('Not seen'), h('small', {}, problem)];
  }
  return [ROLES[role](), problem && h('small', {}, isReported ? 'as the other members report' : role !== 'NOT_SEEN' && problem)];
}

/** @param {Member[]} rows */
const members = (rows) => table(rows, ({ id }) => id, [
  { title: 'Name', cell: ({ name, id }) => [h('span.name', {}, name || 'not started'), h('small.mono', {}, id)] },
  { title: 'Role', cell: roleCell },
  { title: 'Client URL', cell: ({ urls }) => urls.map((url) => h('div.mono', {}, url)) },
  { title: 'Version', cell: ({ status }) => status?.version },
  {
    title: 'Lag',
    hint: 'Committed log entries that the member has not applied yet',
    cell: ({ status, lag }) => status && (lag === 0 ? muted('none') : `${number(lag)} ${lag === 1 ? 'entry' : 'entries'}`),
  },
  { title: 'Database size', cell: ({ status }) => status && storage(status.storage) },
], 'No members.');

/** @param {Storage} storage */
const storage = ({ sizeBytes, inUseBytes, quotaBytes }) => (quotaBytes > 0
  ? [meter(sizeBytes / quotaBytes), `${size(sizeBytes)} of ${size(quotaBytes)}`, h('small', {}, `${size(inUseBytes)} in use`)]
  : [size(sizeBytes), h('small', {}, `${size(inUseBytes)} in use; this version does not report its quota`)]);
