// Command etcdctl is the published client of etcd, built for the tests that compare ctl with it.
package main

import "go.etcd.io/etcd/etcdctl/v3/ctlv3"

func main() { ctlv3.MustStart() }
