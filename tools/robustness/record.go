package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"go.etcd.io/etcd/tests/v3/framework/e2e"
	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.uber.org/zap"
	"golang.org/x/time/rate"
)

// record sends traffic until finish closes, and returns what each client has seen. All members
// must be running at that time.
func record(logger *zap.Logger, endpoints []string, requests traffic.Traffic, finish <-chan struct{}) ([]report.ClientReport, error) {
	// A cold JVM misses the default of 200 ms. The client's retries take about 2.5 s, and must outlast
	// this timeout. Otherwise an applied revocation could end in "no leader"; see withoutRefusals.
	traffic.RequestTimeout = time.Second
	ctx := context.Background()
	ids, start := identity.NewIDProvider(), time.Now()
	callers, watchers := client.NewSet(ids, start), client.NewSet(ids, start)
	if err := traffic.CheckEmptyDatabaseAtStart(ctx, logger, endpoints, callers); err != nil {
		return nil, err
	}

	// One watcher for each member follows the whole history.
	lastRevision, watched := make(chan int64, 1), make(chan error, 1)
	go func() {
		watched <- client.CollectClusterWatchEvents(ctx, client.CollectClusterWatchEventsParam{
			Lg: logger, Endpoints: endpoints, MaxRevisionChan: lastRevision, ClientSet: watchers,
		})
	}()
	if err := send(ctx, logger, endpoints, requests, callers, finish); err != nil {
		return nil, err
	}
	revision, err := writeLast(ctx, endpoints, callers)
	if err != nil {
		return nil, err
	}
	lastRevision <- revision
	if err := <-watched; err != nil {
		return nil, err
	}
	if err := compareHashes(ctx, endpoints); err != nil {
		return nil, err
	}
	return slices.Concat(callers.Reports(), watchers.Reports()), nil
}

// send runs the framework's requests, short watches and compactions until finish closes.
func send(ctx context.Context, logger *zap.Logger, endpoints []string, requests traffic.Traffic, clients *client.ClientSet, finish <-chan struct{}) error {
	load, watches := traffic.KeyValueMedium, traffic.WatchDefault
	pace := rate.NewLimiter(rate.Limit(load.MaximalQPS), load.MemberClientCount)
	keys, objects := traffic.NewKeyStore(10, "key"), traffic.NewKubernetesStorage()
	var loops sync.WaitGroup
	err := errors.Join(
		traffic.SimulateKeyValueTraffic(ctx, &loops, &load, endpoints, clients, requests, traffic.RunTrafficLoopParam{
			QPSLimiter: pace, KeyStore: keys, Storage: objects, Finish: finish,
			IDs:                                clients.IdentityProvider(),
			LeaseIDStorage:                     identity.NewLeaseIDStorage(),
			NonUniqueRequestConcurrencyLimiter: traffic.NewConcurrencyLimiter(load.MaxNonUniqueRequestConcurrency),
		}),
		traffic.SimulateWatchTraffic(ctx, &loops, &watches, endpoints, clients, requests, traffic.RunWatchLoopParam{
			QPSLimiter: pace, KeyStore: keys, Storage: objects, Finish: finish, Config: watches, Logger: logger,
		}),
		traffic.SimulateCompactionTraffic(ctx, &loops, &traffic.CompactionDefault, endpoints, clients, requests,
			traffic.RunCompactLoopParam{Period: traffic.CompactionDefault.Period, Finish: finish}))
	if err == nil {
		loops.Wait()
	}
	return err
}

// writeLast ends the history with a successful write, as the validation requires, and returns the
// revision of that write.
func writeLast(ctx context.Context, endpoints []string, clients *client.ClientSet) (int64, error) {
	last, err := clients.NewClient(endpoints)
	if err != nil {
		return 0, err
	}
	written, err := last.Put(ctx, "last", "write")
	if err != nil {
		return 0, fmt.Errorf("the last write: %w", err)
	}
	// A member stores its commit index together with the next entry. This entry changes no key.
	if _, err := last.LeaseGrant(ctx, traffic.DefaultLeaseTTL); err != nil {
		return 0, fmt.Errorf("the entry after the last write: %w", err)
	}
	return written.Header.Revision, nil
}

// member stands for a process that the framework has not started. Only its endpoint is known.
type member struct {
	e2e.EtcdProcess
	endpoint string
}

func (m member) EndpointsGRPC() []string { return []string{m.endpoint} }

// compareHashes requires that all members have the same keys and the same history.
func compareHashes(ctx context.Context, endpoints []string) error {
	var cluster e2e.EtcdProcessCluster
	for _, endpoint := range endpoints {
		cluster.Procs = append(cluster.Procs, member{endpoint: endpoint})
	}
	return client.CheckEndOfTestHashKV(ctx, &cluster)
}
