# Three nodes that form a cluster by themselves: docker compose -f compose.cluster.yaml up
# Node a prints a link that signs you in. If compose.yaml ran before, a keeps its data and the others join it.
# STATUSHIVE_PORT, STATUSHIVE_PORT_B and STATUSHIVE_PORT_C choose other ports than 8080, 8081 and 8082.
name: statushive

x-container: &container
  image: localhost/statushive
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-node: &node
  <<: *container
  pull_policy: never
  depends_on: {secret: {condition: service_completed_successfully}}
  environment:
    STATUSHIVE_PEERS: a:7400,b:7400,c:7400
    STATUSHIVE_CLUSTER_SECRET_FILE: /secret/cluster-secret
    # The same port inside and outside, because node a prints its own in the link.
    STATUSHIVE_HTTP: "0.0.0.0:${STATUSHIVE_PORT:-8080}"
    STATUSHIVE_LOG_FORMAT: text
  restart: unless-stopped
  sysctls: ["net.ipv4.ping_group_range=10001 10001"]
  stop_grace_period: 40s

services:
  # Builds the image for all, and writes a random secret at the first start. It mounts the volume at /data because
  # a new volume takes its owner from the image's folder.
  secret:
    <<: *container
    build: .
    pull_policy: build
    command: [--write-cluster-secret, /data/cluster-secret]
    volumes: ["secret:/data"]
    healthcheck: {disable: true}
  a:
    <<: *node
    command: [--node-name, a, --cluster, "a:7400"]
    ports: ["127.0.0.1:${STATUSHIVE_PORT:-8080}:${STATUSHIVE_PORT:-8080}"]
    # The long form, because Compose 2 takes "a:/data" for a drive of Windows.
    volumes: [{type: volume, source: a, target: /data}, "secret:/secret:ro"]
  b:
    <<: *node
    command: [--node-name, b, --cluster, "b:7400"]
    ports: ["127.0.0.1:${STATUSHIVE_PORT_B:-8081}:${STATUSHIVE_PORT:-8080}"]
    volumes: [{type: volume, source: b, target: /data}, "secret:/secret:ro"]
  c:
    <<: *node
    command: [--node-name, c, --cluster, "c:7400"]
    ports: ["127.0.0.1:${STATUSHIVE_PORT_C:-8082}:${STATUSHIVE_PORT:-8080}"]
    volumes: [{type: volume, source: c, target: /data}, "secret:/secret:ro"]

volumes: {a: {}, b: {}, c: {}, secret: {}}
