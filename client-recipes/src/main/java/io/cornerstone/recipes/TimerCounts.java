package io.cornerstone.recipes;

/**
 * The numbers of the {@linkplain CoordinatedTimers timers} with one name, all at the same revision.
 *
 * <p>A timer counts in at most one of {@code waiting}, {@code taken} and {@code delayed}, and can
 * also count as {@code dead} and as {@code paused}. A timer that was paused or cancelled when it
 * was due can count as waiting until a handler is free.
 *
 * @param waiting timers that are due, and that no handler has taken
 * @param taken timers that are being handled
 * @param delayed timers that wait for their time, or for the end of a back-off
 * @param dead timers that have a dead letter
 * @param paused timers that are paused
 */
public record TimerCounts(long waiting, long taken, long delayed, long dead, long paused) {}
