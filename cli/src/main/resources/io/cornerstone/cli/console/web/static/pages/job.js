// Scheduled jobs: the columns of their list, and one job with its history.

import { h } from '../lib/dom.js';
import { address, change, get } from '../lib/api.js';
import { dateAndTime, duration, fineDuration } from '../lib/format.js';
import { ask, badge, button, card, empty, head, muted, notice, table, tile } from '../lib/parts.js';
import { firstLine, historyKeysLink, keysLink, recipeLink, short, since, whoLink } from './recipe-parts.js';

/** @typedef {import('./recipe-parts.js').Recipe} Recipe */
/** @typedef {{scheduledAt: string, scheduledAtText: string, outcome: string, outcomeText: string, stillRunning: boolean, attempt: number, manual: boolean, instance: string, startedAt: string, endedAt: string, detail?: string}} Run */
/**
 * @typedef {{
 *   scheduleText: string, zone: string, state: string, explanation?: string, needsAttention: boolean, paused: boolean, requested: boolean,
 *   nextRun?: string, nextRunText?: string, lastSuccess?: string, lastSuccessText?: string,
 *   runningOn?: string, runningSince?: string, runToken?: number, attempt?: {scheduledAt: string, number: number, startedAt: string},
 *   failure?: Run, instanceCount: number, history?: Run[]
 * }} Job
 */

/** @type {Record<string, import('../lib/parts.js').Tone>} */
const TONES = { running: 'accent', stopping: 'warn', stopped: 'warn', 'given up': 'bad', paused: 'warn', succeeded: 'good', failed: 'bad', 'timed out': 'bad', 'cut off': 'warn', missed: 'warn' };

const ACTIONS = {
  run: { verb: 'Run now', effect: 'One instance runs it once more, after the current run. Its scheduled time is its start, not a time that has failed. If it waits for a retry, that retry starts instead.' },
  pause: { verb: 'Pause', effect: 'No due time starts until it is resumed, even after a restart. The current run continues.' },
  resume: { verb: 'Resume', effect: 'The times that have passed count as missed. By default, the latest of them runs now.' },
  stop: { verb: 'Stop run', effect: 'Its work is interrupted, and it is neither repeated nor retried. It keeps the job until the work returns. Later runs are not affected.' },
  'give-up': { verb: 'Give up run', effect: 'This does not end its work. The next run can start while that work continues, so both may run at the same time. Restarting its instance is safer.' },
  delete: { verb: 'Delete', effect: 'Its state and its history are deleted. This cannot be undone.' },
};

/** @param {string} text */
const capital = (text) => text.charAt(0).toUpperCase() + text.slice(1);

/** @param {Job} job */
const toneOf = ({ state, needsAttention }) => TONES[state] ?? (needsAttention ? 'bad' : '');

/**
 * @param {Job} job
 * @param {number} now
 */
function nextRun({ nextRun: time, paused, state, instanceCount }, now) {
  if (paused || !time) {
    return muted('none');
  }
  if (state === 'stuck') {
    return h('span.bad', {}, 'blocked');
  }
  if (instanceCount === 0) {
    return muted('needs an instance');
  }
  const wait = Date.parse(time) - now;
  return h('time', { datetime: time, title: `Your time: ${dateAndTime(time)}` }, wait > 0 ? `in ${duration(wait + 999)}` : wait > -2000 ? 'now' : `${duration(-wait)} late`);
}

/** @param {Job} job */
const dueTime = ({ paused, nextRunText, zone }) => !paused && nextRunText && `due ${nextRunText} ${zone}`;

/**
 * @param {Job} job
 * @param {number} now
 */
const lastSuccess = (job, now) => (job.lastSuccess ? since(job.lastSuccess, now, ' ago') : muted('never'));

/**
 * @param {Job} job
 * @param {number} now
 */
const runningOn = (job, now) => [`on ${short(job.runningOn ?? '')}, running for `, since(job.runningSince, now)];

/**
 * @param {number} now
 * @returns {import('../lib/parts.js').Column<Recipe>[]}
 */
export const jobColumns = (now) => [
  { title: 'Name', cell: recipeLink },
  { title: 'Schedule', cell: ({ job }) => h('span.mono', {}, short(job?.scheduleText ?? '')) },
  {
    title: 'State',
    cell: ({ job }) => job && [h('span', { title: job.explanation }, badge(capital(job.state), toneOf(job))), job.runningOn && muted([' ', runningOn(job, now)]),
      job.failure && job.state !== 'unused' && h('small.bad', {}, firstLine(job.failure.detail))],
  },
  { title: 'Next run', isRight: true, cell: ({ job }) => job && [nextRun(job, now), h('small', {}, dueTime(job))] },
  { title: 'Last success', isRight: true, cell: ({ job }) => job && lastSuccess(job, now) },
];

/**
 * @param {import('../lib/live.js').Context} context
 * @returns {import('../lib/live.js').Page}
 */
export function jobPage(context) {
  const id = { name: context.parameter('name'), keyPrefix: context.parameter('keyPrefix') };
  /** @type {Recipe | undefined} */
  let recipe;

  /** @param {keyof typeof ACTIONS} action */
  const control = (action) => button(ACTIONS[action].verb, () => {
    const isForRun = action === 'stop' || action === 'give-up';
    // The run that is shown now. The page can move on to the next one while the dialog is open.
    const { runToken = 0, runningOn: instance = '', runningSince } = recipe?.job ?? {};
    ask({
      title: `${ACTIONS[action].verb}: ${id.name}?`,
      content: h('p', {}, isForRun && runningSince && `This is the run that started on ${short(instance)} at ${dateAndTime(runningSince)}. `, ACTIONS[action].effect),
      verb: ACTIONS[action].verb,
      isDangerous: isForRun || action === 'delete',
      action: () => change(`job/${action}`, isForRun ? { ...id, runToken } : id),
    });
  });

  return {
    title: id.name,
    get prefix() {
      return recipe?.keys ?? '';
    },
    isRecipes: true,
    intervalMillis: 5000, // A job becomes overdue without a change of keys.
    async load() {
      ({ recipe } = await get('recipe', { ...id, shape: 'job' }));
    },
    render() {
      const job = recipe?.job;
      return [
        head(id.name, [h('a', { href: address('jobs') }, 'Jobs'), ' › ', job ? h('code', {}, job.scheduleText) : badge('Not in use')],
          job && context.allowsWrites && [
            job.state === 'stuck' ? control('give-up') : job.runningOn && job.state !== 'stopping' && control('stop'),
            control('run'), control(job.paused ? 'resume' : 'pause'), job.instanceCount === 0 && control('delete')],
          keysLink({ ...id, shape: 'job' })),
        recipe && job ? details(recipe, job, context.now()) : h('div.card', {}, empty('There is no such job.')),
      ];
    },
  };
}

/**
 * @param {Recipe} recipe
 * @param {Job} job
 * @param {number} now
 */
function details(recipe, job, now) {
  const instances = recipe.participants.filter(({ role }) => role === 'member');
  const { attempt, failure, explanation } = job;
  return [
    h('div.tiles', {},
      tile('State', h(`span.${toneOf(job)}`, {}, capital(job.state)),
        job.runningOn && [runningOn(job, now), attempt && attempt.number > 1 && h('div', {}, `attempt ${attempt.number}`)],
        job.paused && job.state !== 'paused' && h('div', {}, 'then paused'), job.requested && job.state !== 'requested' && h('div', {}, 'a run is requested')),
      tile('Next run', nextRun(job, now), dueTime(job)),
      tile('Last success', lastSuccess(job, now), job.lastSuccessText && `${job.lastSuccessText} ${job.zone}`),
      tile('Instances', job.instanceCount, instances.map((one, index) => [index > 0 && ', ', whoLink(one)]))),
    explanation && job.state !== 'failed' && notice(job.needsAttention ? 'bad' : 'warn', explanation),
    failure?.outcomeText === 'given up' && job.state !== 'given up' && notice('warn', `The work that was given up may still run on ${short(failure.instance)}.`),
    failure && card(failure.stillRunning ? 'Error of this run' : 'Error of the last run', h('span', {}, since(failure.endedAt, now, ' ago'), ` on ${short(failure.instance)}`), h('pre.value', {}, failure.detail)),
    card('History', `The last 20, newest first; times in ${job.zone}`, history(job, now), Boolean(job.history?.length) && h('footer', {}, historyKeysLink(recipe))),
  ];
}

/**
 * @param {Run} run
 * @param {number} now
 */
function took({ outcomeText, stillRunning, startedAt, endedAt }, now) {
  return stillRunning
    ? h('span.bad', {}, 'still running, for ', since(startedAt, now))
    : `${outcomeText === 'given up' ? 'over ' : ''}${fineDuration(Date.parse(endedAt) - Date.parse(startedAt))}`;
}

/**
 * @param {Job} job
 * @param {number} now
 */
const history = (job, now) => table(job.history ?? [], ({ scheduledAt, attempt, endedAt }) => `${scheduledAt} ${attempt} ${endedAt}`, [
  { title: 'Scheduled for', cell: ({ scheduledAtText, manual }) => [scheduledAtText, manual && h('small', {}, 'run on request')] },
  { title: 'Outcome', cell: ({ outcomeText, attempt, detail }) => [badge(capital(outcomeText), TONES[outcomeText]), attempt > 1 && muted(` attempt ${attempt}`), detail && h('small', {}, firstLine(detail))] },
  { title: 'Instance', cell: ({ outcome, instance }) => outcome !== 'missed' && short(instance) },
  { title: 'Started', isRight: true, cell: ({ outcome, startedAt }) => outcome !== 'missed' && since(startedAt, now, ' ago') },
  { title: 'Duration', isRight: true, cell: (run) => run.outcome !== 'missed' && took(run, now) },
  { title: '', isRight: true, cell: ({ outcomeText, detail }) => detail && button('View', () => ask({ title: capital(outcomeText), content: h('pre.value', {}, detail) })) },
], job.runningOn ? 'Its first run is in progress.' : job.attempt ? 'Its first run has no outcome yet.' : 'It has not run yet.');
