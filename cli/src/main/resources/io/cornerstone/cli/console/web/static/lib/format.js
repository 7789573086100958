// Numbers, sizes and times as people read them.

/** @param {number} value */
export const number = (value) => value.toLocaleString('en-US', { maximumFractionDigits: value < 10 ? 1 : 0 });

/**
 * @param {number} value
 * @param {string} noun
 */
export const count = (value, noun) => `${number(value)} ${noun}${value === 1 ? '' : 's'}`;

/** @param {number} perSecond */
export const rate = (perSecond) => (perSecond < 1 ? perSecond.toLocaleString('en-US', { maximumFractionDigits: 2 }) : number(perSecond));

/** @param {number} bytes */
export function size(bytes) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${number(bytes / 1024 ** power)} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** @param {number} millis */
export function duration(millis) {
  const seconds = Math.max(0, Math.floor(millis / 1000));
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (minutes === 0) {
    return `${seconds} s`;
  }
  if (hours === 0) {
    return `${minutes} min ${seconds % 60} s`;
  }
  return hours < 48 ? `${hours} h ${minutes % 60} min` : `${Math.floor(hours / 24)} days ${hours % 24} h`;
}

/**
 * As `duration`, with fractions of a second for a short time.
 *
 * @param {number} millis
 */
export const fineDuration = (millis) => (millis < 1000 ? `${number(Math.max(0, millis))} ms` : millis < 10_000 ? `${number(millis / 1000)} s` : duration(millis));

/** @param {string} time */
export const dateAndTime = (time) => new Date(time).toLocaleString('en-GB', { day: 'numeric', month: 'short', year: 'numeric', hour: '2-digit', minute: '2-digit', second: '2-digit', timeZoneName: 'short' });

/** @param {number} time */
export const clock = (time) => new Date(time).toLocaleTimeString('en-GB');
