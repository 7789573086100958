package main

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"
	"go.uber.org/zap"
)

func TestAFailedWriteMayTakeEffectUnlessItWasRefused(t *testing.T) {
	for _, c := range []struct {
		failure   error
		isApplied bool
		want      validate.ResultStatus
	}{
		{rpctypes.ErrTimeout, false, validate.Success},
		{rpctypes.ErrTimeout, true, validate.Success},
		{rpctypes.ErrNoLeader, false, validate.Success},
		{rpctypes.ErrNoLeader, true, validate.Failure},
	} {
		got := withFailedWrite(c.failure, c.isApplied).validate(zap.NewNop()).Linearization.Status
		if got != c.want {
			t.Errorf("%v, applied: %t: got %q, want %q", c.failure, c.isApplied, got, c.want)
		}
	}
}

// etcd's client repeats a revocation whose answer is lost, and reports only the last error.
func TestARevocationThatFindsNoLeaseMayHaveTakenEffect(t *testing.T) {
	const lease = 7
	at := func(revision int64) *pb.ResponseHeader { return &pb.ResponseHeader{Revision: revision} }
	calls := model.NewAppendableHistory(identity.NewIDProvider())
	calls.AppendRange("key", "", 0, 0, false, 1, 2, &clientv3.GetResponse{Header: at(1)}, nil)
	calls.AppendLeaseGrant(3, 4, &clientv3.LeaseGrantResponse{ResponseHeader: at(1), ID: lease}, nil)
	calls.AppendPutWithLease("key", "value", lease, 5, 6, &clientv3.PutResponse{Header: at(2)}, nil)
	calls.AppendLeaseRevoke(lease, 7, 8, nil, rpctypes.ErrLeaseNotFound)
	calls.AppendRange("key", "", 0, 0, false, 9, 10, &clientv3.GetResponse{Header: at(3)}, nil)

	h := history{clients: []report.ClientReport{{KeyValue: calls.Operations()}}}
	if got := h.validate(zap.NewNop()).Linearization.Status; got != validate.Success {
		t.Errorf("got %q, want %q", got, validate.Success)
	}
}

// No answer shows a refused put that is committed and never applied, but the watchers miss its event.
func TestARefusedPutMustNotBeCommitted(t *testing.T) {
	header := &pb.ResponseHeader{Revision: 2}
	calls := model.NewAppendableHistory(identity.NewIDProvider())
	calls.AppendRange("other", "", 0, 0, false, 1, 2, &clientv3.GetResponse{Header: &pb.ResponseHeader{Revision: 1}}, nil)
	calls.AppendPut("refused", "first", 3, 4, nil, rpctypes.ErrNoLeader)
	calls.AppendPut("accepted", "second", 5, 6, &clientv3.PutResponse{Header: header}, nil)
	refused, accepted := calls.Operations()[1].Input.(model.EtcdRequest), calls.Operations()[2].Input.(model.EtcdRequest)
	var event model.WatchEvent
	event.Event = model.Event{Type: model.PutOperation, Key: "accepted", Value: model.ToValueOrHash("second")}
	event.Revision, event.IsCreate = header.Revision, true
	watch := model.WatchOperation{
		Request:   model.WatchRequest{WithPrefix: true, Revision: 1},
		Responses: []model.WatchResponse{{Events: []model.WatchEvent{event}, Revision: header.Revision}},
	}
	clients := []report.ClientReport{{KeyValue: calls.Operations(), Watch: []model.WatchOperation{watch}}}

	for want, persisted := range map[validate.ResultStatus][]model.EtcdRequest{
		validate.Success: {accepted},
		validate.Failure: {refused, accepted},
	} {
		h := history{clients: clients, persisted: persisted}
		if got := h.validate(zap.NewNop()).Watch.Status; got != want {
			t.Errorf("%d committed puts: got %q, want %q", len(persisted), got, want)
		}
	}
}

// withFailedWrite returns a history in which the revision of a later read shows the write's fate.
func withFailedWrite(failure error, isApplied bool) history {
	before := &clientv3.GetResponse{Header: &pb.ResponseHeader{Revision: 1}}
	after := before
	if isApplied {
		after = &clientv3.GetResponse{Header: &pb.ResponseHeader{Revision: 2}}
	}
	calls := model.NewAppendableHistory(identity.NewIDProvider())
	calls.AppendRange("other", "", 0, 0, false, 1, 2, before, nil)
	calls.AppendPut("key", "value", 3, 4, nil, failure)
	calls.AppendRange("other", "", 0, 0, false, 5, 6, after, nil)
	return history{clients: []report.ClientReport{{KeyValue: calls.Operations()}}}
}
