// Command robustness lets etcd's robustness framework judge a running cluster of ours.
//
// It sends the framework's traffic to an empty cluster while the caller injects faults. When a line
// arrives on its standard input, it stops the traffic and validates the history. RobustnessIT is
// that caller.
package main

import (
	"bufio"
	"flag"
	"fmt"
	"log"
	"os"
	"strings"

	"go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"go.uber.org/zap"
)

var trafficByName = map[string]traffic.Traffic{
	"etcd":       traffic.EtcdPutDeleteLease,
	"kubernetes": traffic.Kubernetes,
}

func main() {
	endpoints := flag.String("endpoints", "", "the client URLs of all members, separated by commas")
	dataDirs := flag.String("data-dirs", "", "the data directories of all members, separated by commas")
	name := flag.String("traffic", "etcd", "the kind of requests: etcd or kubernetes")
	reportDir := flag.String("report", "", "a new directory for the history and the committed log")
	flag.Parse()
	requests, isKnown := trafficByName[*name]
	if !isKnown || *endpoints == "" || *dataDirs == "" || *reportDir == "" {
		flag.Usage()
		os.Exit(2)
	}
	log.SetFlags(log.Ltime | log.Lmicroseconds)
	if err := run(strings.Split(*endpoints, ","), strings.Split(*dataDirs, ","), requests, *reportDir); err != nil {
		log.Fatal(err)
	}
}

func run(endpoints, dataDirs []string, requests traffic.Traffic, reportDir string) error {
	// The framework empties the directory, so it must not be one with files of the user.
	if err := os.Mkdir(reportDir, 0o755); err != nil {
		return err
	}
	logger, err := zap.NewDevelopment(zap.IncreaseLevel(zap.WarnLevel), zap.AddStacktrace(zap.PanicLevel))
	if err != nil {
		return err
	}
	segments := keepSegments(dataDirs)
	clients, err := record(logger, endpoints, requests, firstLine())
	if err != nil {
		return fmt.Errorf("traffic: %w", err)
	}
	detail := report.TrafficDetail{ExpectUniqueRevision: requests.ExpectUniqueRevision()}
	saved, err := report.NewTestReport(logger, reportDir, nil, &detail)
	if err != nil {
		return err
	}
	saved.SetClientReports(clients)
	if err := saved.SaveEtcdData(); err != nil {
		return err
	}
	persisted, err := persistedRequests(logger, segments.close(), reportDir)
	if err != nil {
		return fmt.Errorf("logs of the members: %w", err)
	}
	return judge(logger, history{clients, persisted, detail.ExpectUniqueRevision})
}

// firstLine returns a channel that closes when a line arrives on the standard input. If the input
// ends, the caller has died, and the program exits: the framework would wait for the members for ever.
func firstLine() <-chan struct{} {
	arrived := make(chan struct{})
	go func() {
		input := bufio.NewScanner(os.Stdin)
		if input.Scan() {
			close(arrived)
		}
		for input.Scan() {
		}
		log.Fatal("the standard input has ended before the verdict")
	}()
	return arrived
}
