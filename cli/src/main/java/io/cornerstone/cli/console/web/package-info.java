/**
 * The HTTP side of the console: guards, logins, routes and static files. Internal to the program.
 */
@NullMarked
package io.cornerstone.cli.console.web;

import org.jspecify.annotations.NullMarked;
