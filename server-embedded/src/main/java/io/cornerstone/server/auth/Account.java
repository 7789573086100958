package io.cornerstone.server.auth;

import io.cornerstone.protocol.wire.User;

/**
 * A user, and the rights that the roles of the user grant.
 *
 * @param credentialsSince the auth revision at which the user was created or last got another
 *     password; older logins are not valid any more. 0 if it is unknown
 */
record Account(User user, long credentialsSince, Rights rights) {}
