/**
 * Access control: users, roles and permissions, and the checks of requests. Pure: changes come from
 * committed commands, and a check depends only on the published state.
 *
 * <h2>Access control</h2>
 *
 * <p>Users, roles and permissions are part of the replicated state. {@code AccessRegistry} changes
 * them when a command is applied, and publishes an immutable {@code AccessState}. While access
 * control ({@code docs/operations/access-control.md}) is off, a request only reads that state's
 * flag.
 *
 * <ol>
 *   <li>{@code rpc.caller.Callers} finds the token or the certificate of a call and compares the
 *       caller with the {@code rpc.caller.AccessRule} of the method, when its headers come and when
 *       its request is complete. A method without a rule needs the role root.
 *   <li>The caller's {@code Identity} travels in the command. {@code apply.Applier} checks the
 *       request with {@code RequestCheck} before its first write, against the users at that place
 *       in the log, so all members decide alike. The server's own commands have an identity of
 *       their own.
 *   <li>A read is checked before and after reading, by {@code AccessRegistry}, and a watch when it
 *       is created ({@code watch.RangeGuard}).
 *   <li>A login checks the password on a thread of its own ({@code rpc.Passwords}) and then writes
 *       the new token to the log. {@code replica.LoginTracker} activates it on each member, and
 *       revokes tokens when a password changes.
 * </ol>
 */
@NullMarked
package io.cornerstone.server.auth;

import org.jspecify.annotations.NullMarked;
