package io.cornerstone.spring;

import io.cornerstone.recipes.queue.Delivery;
import io.cornerstone.recipes.queue.PostponeException;

/** A bean that {@link QueueListener#errorHandler} names. It decides what a failure means. */
@FunctionalInterface
public interface QueueErrorHandler {
  /**
   * Called on the listener's thread when the method has thrown or the payload cannot be read, and
   * after the method's transaction has ended. Not called for an item that was lost, for an
   * interrupt, a {@link PostponeException} or an {@link Error}, or while the context closes. If the
   * handler returns, the item is done.
   *
   * @throws PostponeException if the item should come again later, without using up a delivery
   * @throws Exception if the item should be delivered again, or become a dead letter
   */
  void handle(Delivery<?> item, Exception failure) throws Exception;
}
