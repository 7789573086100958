# Three servers that form a cluster. Build the jar first, as the Dockerfile says. Then, in this folder:
#   (umask 077; echo "JOIN_SECRET=$(openssl rand -hex 16)" > .env)
#   docker compose up --build --wait
#   docker compose exec one cornerstone ctl --secret-file /run/secrets/join-secret member list
name: cornerstone

# The service "one" builds the image for all three. No registry has it.
# To start or update "two" or "three" alone, run "docker compose build" first.
x-image: &image ${COMPOSE_PROJECT_NAME:-cornerstone}-one

x-environment: &environment
  ETCD_JOIN: one:2380,two:2380,three:2380
  ETCD_CLUSTER_NAME: compose
  ETCD_JOIN_SECRET_FILE: /run/secrets/join-secret
  ETCD_DATA_DIR: /var/lib/cornerstone
  ETCD_LISTEN_CLIENT_URLS: https://0.0.0.0:2379

x-healthcheck: &healthcheck
  test: [CMD, /opt/cornerstone/cornerstone, ctl, --endpoints, "127.0.0.1:2379", --secret-file, /run/secrets/join-secret, --command-timeout, 10s, endpoint, health]
  interval: 15s
  timeout: 15s
  start_period: 1m

services:
  one:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
    image: *image
    pull_policy: never
    environment: *environment
    healthcheck: *healthcheck
    secrets: [join-secret]
    volumes: ["one:/var/lib/cornerstone"]
    restart: unless-stopped
    stop_grace_period: 40s
  two:
    image: *image
    pull_policy: never
    environment: *environment
    healthcheck: *healthcheck
    secrets: [join-secret]
    volumes: ["two:/var/lib/cornerstone"]
    restart: unless-stopped
    stop_grace_period: 40s
  three:
    image: *image
    pull_policy: never
    environment: *environment
    healthcheck: *healthcheck
    secrets: [join-secret]
    volumes: ["three:/var/lib/cornerstone"]
    restart: unless-stopped
    stop_grace_period: 40s

volumes:
  one:
  two:
  three:

# Compose would mount a file with the owner and mode that it has here, which the image's user may be unable to read.
secrets:
  join-secret:
    environment: JOIN_SECRET
