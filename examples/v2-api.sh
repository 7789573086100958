#!/bin/sh
# A tour of the v2 API. Usage: examples/v2-api.sh [URL of a server with --enable-v2]
set -eu
keys="${1:-http://127.0.0.1:2379}/v2/keys/example"
call() { curl --silent --show-error --noproxy 127.0.0.1 "$@"; }

echo "Set a key, and swap its value twice; the second swap fails:"
call -X PUT "$keys/color" -d value=red
call -X PUT "$keys/color" -d value=green -d prevValue=red
call -X PUT "$keys/color" -d value=blue -d prevValue=red

echo "Append to a queue, and list it:"
call "$keys/jobs" -d value=first
call "$keys/jobs" -d value=second
call "$keys/jobs?sorted=true"

echo "Set a key for one second, and wait for the event after that:"
index=$(call -X PUT "$keys/alive" -d ttl=1 | sed 's/.*"modifiedIndex":\([0-9]*\).*/\1/')
call "$keys/alive?wait=true&waitIndex=$((index + 1))"

echo "Delete the directory:"
call -X DELETE "$keys?recursive=true"
