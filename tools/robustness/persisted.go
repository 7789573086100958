package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/storage/datadir"
	"go.etcd.io/etcd/server/v3/storage/wal"
	"go.etcd.io/etcd/tests/v3/robustness/model"
	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/raft/v3/raftpb"
	"go.uber.org/zap"
	"google.golang.org/protobuf/proto"
)

// persistedRequests returns the committed requests in their order. The framework needs them to
// check watches and reads of old revisions, and to know what became of writes without an answer.
//
// The entries are written as a log of etcd, so that the framework interprets them itself.
func persistedRequests(logger *zap.Logger, segments []*os.File, reportDir string) ([]model.EtcdRequest, error) {
	committed, err := merge(segments)
	if err != nil {
		return nil, err
	}
	var entries []*raftpb.Entry
	for _, index := range slices.Sorted(maps.Keys(committed)) {
		data, err := asRequestOfEtcd(committed[index].data)
		if err != nil {
			return nil, fmt.Errorf("entry %d: %w", index, err)
		}
		entries = append(entries, &raftpb.Entry{Term: new(committed[index].term), Index: new(index), Data: data})
	}
	wal.SegmentSizeBytes = 1 << 20 // Each report would otherwise take 64 MB.
	dataDir := filepath.Join(reportDir, "server-all")
	log, err := wal.Create(logger, datadir.ToWALDir(dataDir), nil)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(log.Save(&raftpb.HardState{Commit: new(uint64(len(entries)))}, entries), log.Close()); err != nil {
		return nil, err
	}
	return report.PersistedRequests(logger, []string{dataDir})
}

// merge returns the committed entries of all segments by their index. Members must agree on them.
func merge(segments []*os.File) (map[uint64]entry, error) {
	committed := map[uint64]entry{}
	for _, segment := range segments {
		entries, err := committedEntries(segment)
		if err != nil {
			return nil, err
		}
		for _, next := range entries {
			if known, isKnown := committed[next.index]; isKnown && (known.term != next.term || !bytes.Equal(known.data, next.data)) {
				return nil, fmt.Errorf("%s has committed another entry at index %d than an earlier segment", segment.Name(), next.index)
			}
			committed[next.index] = next
		}
	}
	return committed, nil
}

// asRequestOfEtcd translates a command of our log; see the classes Command and CommandKind. It
// returns no data for the commands that the framework's model does not have.
func asRequestOfEtcd(command []byte) ([]byte, error) {
	if len(command) == 0 {
		return nil, nil
	}
	if command[0] != 1 {
		return nil, fmt.Errorf("unknown format %d of a command", command[0])
	}
	kind, rest := cutVarint(command[1:])
	userBytes, rest := cutVarint(rest[8:]) // The request id has 8 bytes.
	_, payload := cutVarint(rest[userBytes:])

	var request pb.InternalRaftRequest
	var err error
	switch kind {
	case 1:
		err = decode(payload, &request.Put)
	case 2:
		err = decode(payload, &request.DeleteRange)
	case 3:
		err = decode(payload, &request.Txn)
	case 4:
		err = decode(payload, &request.Compaction)
	case 5:
		err = decode(payload, &request.LeaseGrant)
	case 6:
		err = decode(payload, &request.LeaseRevoke)
	default:
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	return proto.Marshal(&request)
}

func decode[M any, P interface {
	*M
	proto.Message
}](payload []byte, field *P) error {
	*field = new(M)
	return proto.Unmarshal(payload, *field)
}

func cutVarint(data []byte) (uint64, []byte) {
	value, length := binary.Uvarint(data)
	return value, data[length:]
}
