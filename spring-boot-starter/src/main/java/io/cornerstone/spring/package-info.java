/**
 * The Spring Boot starter: its auto-configuration, and the types that applications name.
 *
 * <pre>{@code
 * @UnderLock("accounts/#{#account}")
 * @Transactional
 * public void book(String account, long cents) {
 *   db.update("merge into account key (id) values (?, ?)", account, balance(account) + cents);
 * }
 * }</pre>
 *
 * <p>Your own annotations can carry these annotations, with {@code @AliasFor}. The factory method
 * of a lazy bean must return the class that has the annotation.
 *
 * <p>The bean {@code ServiceNameResolverProvider} resolves gRPC targets such as {@code
 * etcd:///services/orders}. It is not in gRPC's global {@code NameResolverRegistry}. With the gRPC
 * starter of {@code net.devh}, declare the bean yourself.
 */
@NullMarked
package io.cornerstone.spring;

import org.jspecify.annotations.NullMarked;
