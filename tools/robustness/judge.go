package main

import (
	"errors"
	"fmt"
	"log"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

type history struct {
	clients            []report.ClientReport
	persisted          []model.EtcdRequest
	hasUniqueRevisions bool
}

func (h history) validate(logger *zap.Logger) validate.RobustnessResult {
	config := validate.Config{ExpectRevisionUnique: h.hasUniqueRevisions}
	return validate.ValidateAndReturnVisualize(logger, config, withoutRefusals(h.clients), h.persisted, 2*time.Minute)
}

// withoutRefusals leaves out the requests that failed with "no leader". A member says that before it
// proposes a request, so the history must be valid without them. The framework would let a refused
// delete take effect at any later time, and its search grows exponentially with their number.
func withoutRefusals(clients []report.ClientReport) []report.ClientReport {
	clients = slices.Clone(clients)
	for i, client := range clients {
		clients[i].KeyValue = slices.DeleteFunc(slices.Clone(client.KeyValue), func(call porcupine.Operation) bool {
			return call.Output.(model.MaybeEtcdResponse).Error == rpctypes.ErrNoLeader.Error()
		})
	}
	return clients
}

// check is one of the framework's validations, together with its control.
type check struct {
	name   string
	result func(validate.RobustnessResult) validate.Result
	// falsify changes one answer, so that this check must fail. It returns false if the client has
	// no suitable answer. It replaces the slices that it changes, since the true history shares them.
	falsify func(*report.ClientReport) bool
}

var checks = []check{
	{
		name:    "linearizability",
		result:  func(r validate.RobustnessResult) validate.Result { return r.Linearization.Result },
		falsify: makeReadStale,
	},
	{
		name:    "reads of old revisions",
		result:  func(r validate.RobustnessResult) validate.Result { return r.Serializable },
		falsify: falsifyOldRead,
	},
	{
		name:    "watches",
		result:  func(r validate.RobustnessResult) validate.Result { return r.Watch },
		falsify: dropWatchResponse,
	},
}

// judge requires that each check accepts the history, and rejects it with one falsified answer.
func judge(logger *zap.Logger, h history) error {
	calls := traffic.CalculateStats(h.clients, 0, math.MaxInt64)
	watches := traffic.CalculateWatchStats(h.clients, 0, math.MaxInt64)
	log.Printf("history: %d answered requests, %d failed requests, %d events, %d committed requests",
		calls.Successes, calls.Failures, watches.Events, len(h.persisted))

	verdict := h.validate(logger)
	if err := verdict.Error(); err != nil {
		return err
	}
	log.Print("the framework has found no fault; differences that it prints below come from the controls")
	for _, c := range checks {
		if c.result(verdict).Status != validate.Success {
			return fmt.Errorf("%s: the framework has skipped this check", c.name)
		}
		if err := c.control(h); err != nil {
			return fmt.Errorf("control of %s: %w", c.name, err)
		}
		log.Printf("%s: the history passes, and fails with one falsified answer", c.name)
	}
	return nil
}

func (c check) control(h history) error {
	h.clients = slices.Clone(h.clients)
	for i := range h.clients {
		if c.falsify(&h.clients[i]) {
			if result := c.result(h.validate(zap.NewNop())); result.Status != validate.Failure {
				return fmt.Errorf("a falsified answer has the result %q", result)
			}
			return nil
		}
	}
	return errors.New("the history has no answer to falsify")
}

// makeReadStale gives a read the answer of an earlier read, although the client has seen a newer
// revision between the two. The answer was true once, so only the order in time shows the fault.
func makeReadStale(client *report.ClientReport) bool {
	firstAnswers := map[model.RangeRequest]model.MaybeEtcdResponse{}
	var newest int64
	for at, call := range client.KeyValue {
		request, response := call.Input.(model.EtcdRequest), call.Output.(model.MaybeEtcdResponse)
		if request.Type == model.Range && request.Range.Revision == 0 && response.Range != nil {
			first, isKnown := firstAnswers[*request.Range]
			if !isKnown {
				firstAnswers[*request.Range] = response
			} else if first.Revision < newest {
				client.KeyValue = slices.Clone(client.KeyValue)
				client.KeyValue[at].Output = first
				return true
			}
		}
		newest = max(newest, response.Revision)
	}
	return false
}

// falsifyOldRead changes one value in the first read of an old revision.
func falsifyOldRead(client *report.ClientReport) bool {
	at := slices.IndexFunc(client.KeyValue, func(call porcupine.Operation) bool {
		request, response := call.Input.(model.EtcdRequest), call.Output.(model.MaybeEtcdResponse)
		if request.Type != model.Range || response.Range == nil || len(response.Range.KVs) == 0 {
			return false
		}
		return request.Range.Revision != 0 && request.Range.Revision < response.Revision
	})
	if at < 0 {
		return false
	}
	response := client.KeyValue[at].Output.(model.MaybeEtcdResponse)
	response.Range = &model.RangeResponse{KVs: slices.Clone(response.Range.KVs), Count: response.Range.Count}
	response.Range.KVs[0].Value = model.ToValueOrHash("never written")
	client.KeyValue = slices.Clone(client.KeyValue)
	client.KeyValue[at].Output = response
	return true
}

// dropWatchResponse removes the events of one response between two others.
func dropWatchResponse(client *report.ClientReport) bool {
	for at, watch := range client.Watch {
		r := watch.Responses
		if len(r) >= 3 && len(r[0].Events) > 0 && len(r[1].Events) > 0 && len(r[2].Events) > 0 {
			client.Watch = slices.Clone(client.Watch)
			client.Watch[at].Responses = slices.Concat(r[:1], r[2:])
			return true
		}
	}
	return false
}
