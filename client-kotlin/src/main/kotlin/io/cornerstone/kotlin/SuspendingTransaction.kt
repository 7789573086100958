package io.cornerstone.kotlin

import io.cornerstone.client.Bytes
import io.cornerstone.client.KeyRange
import io.cornerstone.client.lease.LeaseId
import io.cornerstone.client.stm.StmEntry
import io.cornerstone.client.stm.StmKey
import io.cornerstone.client.stm.Transaction
import kotlinx.coroutines.future.await

/** One attempt of [callSuspending]: a [Transaction] whose reads suspend. It is valid only inside its body. */
public class SuspendingTransaction internal constructor(private val transaction: Transaction) {
  /** Reads the value of a typed key; null if it does not exist. */
  public suspend fun <T : Any> get(key: StmKey<T>): T? = transaction.get(key).await().orElse(null)

  /** Reads the value of a key; null if it does not exist. */
  public suspend fun get(key: String): Bytes? = transaction.get(key).await().orElse(null)

  /** Reads the value of a key; null if it does not exist. */
  public suspend fun get(key: Bytes): Bytes? = transaction.get(key).await().orElse(null)

  /** Reads several keys together, as [Transaction.getAll] describes. */
  public suspend fun <T : Any> getAll(keys: List<StmKey<out T>>): List<T?> =
    transaction.getAll<T>(keys).await().map { it.orElse(null) }

  /** Reads the keys in a range, as [Transaction.range] describes. */
  public suspend fun range(range: KeyRange): List<StmEntry> = transaction.range(range).await()

  /** Writes a typed key, and detaches it from its lease. */
  public fun <T : Any> put(key: StmKey<T>, value: T): Unit = transaction.put(key, value)

  /** Writes a key, and detaches it from its lease. */
  public fun put(key: String, value: String): Unit = transaction.put(key, value)

  /** Writes a key with this lease, by default with none. */
  public fun put(key: Bytes, value: Bytes, lease: LeaseId = LeaseId.NONE): Unit = transaction.put(key, value, lease)

  /** Writes a typed key, which keeps its lease if it has one. */
  public fun <T : Any> putKeepingLease(key: StmKey<T>, value: T): Unit = transaction.putKeepingLease(key, value)

  /** Writes a key, which keeps its lease if it has one. */
  public fun putKeepingLease(key: Bytes, value: Bytes): Unit = transaction.putKeepingLease(key, value)

  /** Deletes a key. Does nothing if it does not exist. */
  public fun delete(key: StmKey<*>): Unit = transaction.delete(key)

  /** Deletes a key. Does nothing if it does not exist. */
  public fun delete(key: String): Unit = transaction.delete(key)

  /** Deletes a key. Does nothing if it does not exist. */
  public fun delete(key: Bytes): Unit = transaction.delete(key)

  /** Discards all writes of this body so far. Those of an outer body stay. */
  public fun discardWrites(): Unit = transaction.discardWrites()
}
