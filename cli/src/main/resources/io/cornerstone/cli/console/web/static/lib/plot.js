// Small plots in SVG.

import { h } from './dom.js';
import { duration, number } from './format.js';
import { tile } from './parts.js';

/** @typedef {{time: number, value: number}} Point */

const WINDOW_MILLIS_MIN = 15_000;
const WINDOW_MILLIS_MAX = 120_000;
const GAP_MILLIS = 8000;

/**
 * The latest value of a series, and its course up to now. The line has gaps where the series has.
 *
 * @param {string} label
 * @param {string} unit
 * @param {Point[]} series
 * @param {number} now
 */
export function plot(label, unit, series, now) {
  const points = series.filter(({ time }) => time >= now - WINDOW_MILLIS_MAX);
  const last = points.at(-1);
  const end = last && now - last.time < GAP_MILLIS ? last.time : now;
  const window = Math.max(WINDOW_MILLIS_MIN, end - (points[0]?.time ?? end));
  const peak = Math.max(0, ...points.map(({ value }) => value));
  /** @type {[number, number][][]} */
  const runs = [];
  points.forEach(({ time, value }, index) => {
    if (time - (points[index - 1]?.time ?? 0) > GAP_MILLIS) {
      runs.push([]);
    }
    runs.at(-1)?.push([100 - (100 * (end - time)) / window, 100 - (92 * value) / (peak || 1)]);
  });
  const shapes = runs.map((run) => [
    h('polygon', { points: [[run[0]?.[0], 100], ...run, [run.at(-1)?.[0], 100]].join(' ') }),
    h('polyline', { points: run.join(' ') }),
  ]);
  return tile(label, last ? `${number(last.value)}${unit}` : '–',
    h('svg.plot', { viewBox: '0 0 100 100', preserveAspectRatio: 'none', 'aria-hidden': true }, shapes),
    h('div.axis', {}, h('span', {}, `last ${duration(window)}`), h('span', {}, `peak ${number(peak)}${unit}`)));
}

/** @param {number} share from 0 to 1 */
export function meter(share) {
  const tone = share >= 0.9 ? 'bad' : share >= 0.75 ? 'warn' : 'accent';
  return h(`svg.meter.${tone}`, { 'aria-hidden': true },
    h('rect', { width: '100%', height: 6, rx: 3 }),
    h('rect', { width: `${Math.max(3, Math.min(100, share * 100))}%`, height: 6, rx: 3 }));
}
