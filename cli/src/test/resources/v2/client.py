"""Uses the v2 API on the given port through python-etcd."""
import sys
from concurrent.futures import ThreadPoolExecutor

import etcd


def connect():
    return etcd.Client(port=int(sys.argv[1]), allow_reconnect=True)


def fails(error, call, *arguments, **options):
    try:
        call(*arguments, **options)
    except error:
        return
    raise AssertionError("expected " + error.__name__)


client = connect()
first = client.write("/app/k", "\u00e4 &=;")
assert first.newKey and client.read("/app/k").value == "\u00e4 &=;"
fails(etcd.EtcdAlreadyExist, client.write, "/app/k", "x", prevExist=False)
fails(etcd.EtcdCompareFailed, client.test_and_set, "/app/k", "x", "wrong")
fails(etcd.EtcdKeyNotFound, client.read, "/none")
fails(etcd.EtcdNotFile, client.write, "/app", "x")
fails(etcd.EtcdNotDir, client.write, "/app/k/x", "x")
fails(etcd.EtcdDirNotEmpty, client.delete, "/app", dir=True)

first.value = "second"
client.update(first)
assert 400 < client.refresh("/app/k", 500).ttl <= 500
client.refresh("/app/k", 1)
events = client.eternal_watch("/app", index=first.modifiedIndex, recursive=True)
assert [next(events).action for _ in range(3)] == ["set", "compareAndSwap", "expire"]
assert "/app/k" not in client

for job in "abc":
    client.write("/jobs", job, append=True)
assert [job.value for job in client.read("/jobs", sorted=True).leaves] == list("abc")
assert client.leader["name"] == "one" and len(client.members) == len(client.machines) == 1
assert client.stats["state"] == "StateLeader" and client.store_stats["expireCount"] == 1

holder, rival = etcd.Lock(client, "lock"), etcd.Lock(connect(), "lock")
assert holder.acquire(lock_ttl=500) and not rival.acquire(blocking=False, lock_ttl=500)
with ThreadPoolExecutor() as threads:
    waiting = threads.submit(rival.acquire, lock_ttl=500, timeout=60)
    while client.store_stats["watchers"] == 0:
        assert not waiting.done()
    holder.release()
    assert waiting.result()
print("passed")
