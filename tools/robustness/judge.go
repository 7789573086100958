package main

import (
	"errors"
	"fmt"
	"log"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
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
	return validate.ValidateAndReturnVisualize(logger, config, h.clients, h.persisted, 2*time.Minute)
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
		falsify: func(c *report.ClientReport) bool { return falsifyRead(c, false) },
	},
	{
		name:    "reads of old revisions",
		result:  func(r validate.RobustnessResult) validate.Result { return r.Serializable },
		falsify: func(c *report.ClientReport) bool { return falsifyRead(c, true) },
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

// falsifyRead changes one value in the first read of the current revision, or of an old one.
func falsifyRead(client *report.ClientReport, isOld bool) bool {
	at := slices.IndexFunc(client.KeyValue, func(call porcupine.Operation) bool {
		request, response := call.Input.(model.EtcdRequest), call.Output.(model.MaybeEtcdResponse)
		if request.Type != model.Range || response.Range == nil || len(response.Range.KVs) == 0 {
			return false
		}
		return isOld == (request.Range.Revision != 0 && request.Range.Revision < response.Revision)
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
