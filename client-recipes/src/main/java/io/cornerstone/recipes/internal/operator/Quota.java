package io.cornerstone.recipes.internal.operator;

import io.cornerstone.client.Bytes;
import io.cornerstone.client.Client;
import io.cornerstone.client.maintenance.StatusResult;
import io.cornerstone.recipes.internal.quota.QuotaWarning;
import java.util.List;
import java.util.Optional;

/**
 * The warning of a store that is nearly full, as {@link QuotaWarning} gives it. The calls block.
 */
public final class Quota {
  private Quota() {}

  public static Optional<String> warning(Client client, Bytes readable) {
    return QuotaWarning.read(client, readable);
  }

  public static Optional<String> warning(
      Client client, Bytes readable, List<StatusResult> members) {
    return QuotaWarning.read(client, readable, members);
  }
}
