package io.cornerstone.server.env;

/** Marks an exception that proves that files do not contain what was written to them. */
public interface Damage {}
