package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"io"
	"math"
	"os"
	"path/filepath"
	"slices"
	"time"
)

// This file reads the log of a member, as docs/internals/wal-format.md describes it.
const (
	sectorBytes     = 512
	smallestFrame   = 32
	frameHeadBytes  = 12
	frameTailBytes  = 5
	entryRecord     = 1
	hardStateRecord = 2
)

var (
	littleEndian = binary.LittleEndian
	castagnoli   = crc32.MakeTable(crc32.Castagnoli)
)

// keeper holds the segments of all members open. They stay readable when a member deletes its log
// for a snapshot, or is replaced.
type keeper struct {
	dataDirs []string
	files    []*os.File
	stop     chan struct{}
}

func keepSegments(dataDirs []string) *keeper {
	k := &keeper{dataDirs: dataDirs, stop: make(chan struct{})}
	go func() {
		for {
			k.openNew()
			select {
			case <-k.stop:
				return
			case <-time.After(100 * time.Millisecond):
			}
		}
	}()
	return k
}

// close ends the search for segments, and returns all that were found.
func (k *keeper) close() []*os.File {
	k.stop <- struct{}{}
	k.openNew()
	return k.files
}

// openNew ignores errors, since members delete files at any time. If an entry is lost by that, the
// framework reports the gap.
func (k *keeper) openNew() {
	for _, dataDir := range k.dataDirs {
		dir := filepath.Join(dataDir, "member", "wal")
		names, _ := os.ReadDir(dir)
		for _, name := range names {
			if filepath.Ext(name.Name()) != ".wal" {
				continue
			}
			file, err := os.Open(filepath.Join(dir, name.Name()))
			if err != nil {
				continue
			}
			if slices.ContainsFunc(k.files, func(kept *os.File) bool { return isSameFile(kept, file) }) {
				file.Close()
			} else {
				k.files = append(k.files, file)
			}
		}
	}
}

func isSameFile(one, other *os.File) bool {
	oneInfo, oneErr := one.Stat()
	otherInfo, otherErr := other.Stat()
	return oneErr == nil && otherErr == nil && os.SameFile(oneInfo, otherInfo)
}

type entry struct {
	term, index uint64
	data        []byte
}

// committedEntries returns the entries of a segment up to the last commit index in that segment.
// A run is too short to fill a segment, so a new segment only begins after a snapshot.
func committedEntries(file *os.File) ([]entry, error) {
	segment, err := io.ReadAll(io.NewSectionReader(file, 0, math.MaxInt64))
	if err != nil {
		return nil, err
	}
	if len(segment) < sectorBytes || !bytes.HasPrefix(segment, []byte("CORNWAL\x00\x01\x00\x00\x00")) {
		return nil, fmt.Errorf("%s is not a segment of format 1", file.Name())
	}
	var entries []entry
	var commit uint64
	for _, batch := range batches(segment) {
		for records := batch[4:]; len(records) > 0; { // A batch begins with the chain of checksums.
			end := 5 + littleEndian.Uint32(records)
			kind, body := records[4], records[5:end]
			records = records[end:]
			switch kind {
			case entryRecord:
				next := entry{term: littleEndian.Uint64(body), index: littleEndian.Uint64(body[8:]), data: body[17:]}
				entries = append(before(entries, next.index), next)
			case hardStateRecord:
				commit = littleEndian.Uint64(body[16:])
			}
		}
	}
	return before(entries, commit+1), nil
}

func before(entries []entry, index uint64) []entry {
	for len(entries) > 0 && entries[len(entries)-1].index >= index {
		entries = entries[:len(entries)-1]
	}
	return entries
}

// batches returns the payloads of the complete batches before the first invalid frame.
func batches(segment []byte) (complete [][]byte) {
	sequence := segment[32:40]
	var batch []byte
	for at := sectorBytes; at+frameHeadBytes < len(segment); {
		if left := sectorBytes - at%sectorBytes; left < smallestFrame {
			at += left
			continue
		}
		end := at + frameHeadBytes + int(littleEndian.Uint16(segment[at:]))
		if end+frameTailBytes > len(segment) {
			break
		}
		covered := slices.Concat(sequence, littleEndian.AppendUint64(nil, uint64(at)), segment[at:end])
		if crc32.Checksum(covered, castagnoli) != littleEndian.Uint32(segment[end:]) {
			break
		}
		batch = append(batch, segment[at+frameHeadBytes:end]...)
		if isLast := segment[at+4]&1 == 1; isLast {
			complete, batch = append(complete, batch), nil
		}
		at = end + frameTailBytes
	}
	return complete
}
