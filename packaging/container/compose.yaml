# For installations that were made with this file, on the image of scripts/package.sh. New ones use compose.yaml or
# compose.cluster.yaml in the repository's root; docs/install.md says how to move there.
# One node:     docker compose up -d
# Three nodes:  echo "TOKEN_B=$(docker compose exec -T a statushivectl member add-token --local)" >> .env
#               echo "TOKEN_C=$(docker compose exec -T a statushivectl member add-token --local)" >> .env
#               docker compose --profile three up -d
x-node: &node
  image: localhost/statushive
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  sysctls: {net.ipv4.ping_group_range: 10001 10001}
  stop_grace_period: 40s

services:
  a:
    <<: *node
    command: [--node-name, a, --cluster, "a:7400"]
    ports: ["127.0.0.1:8080:8080"]
    # The long form, because Compose 2 takes "a:/data" for a drive of Windows.
    volumes: [{type: volume, source: a, target: /data}]
  b:
    <<: *node
    profiles: [three]
    command: [--node-name, b, --cluster, "b:7400", --join, "a:7400"]
    environment: {STATUSHIVE_JOIN_TOKEN: "${TOKEN_B:-}"}
    ports: ["127.0.0.1:8081:8080"]
    volumes: [{type: volume, source: b, target: /data}]
  c:
    <<: *node
    profiles: [three]
    command: [--node-name, c, --cluster, "c:7400", --join, "a:7400"]
    environment: {STATUSHIVE_JOIN_TOKEN: "${TOKEN_C:-}"}
    ports: ["127.0.0.1:8082:8080"]
    volumes: [{type: volume, source: c, target: /data}]

volumes: {a: {}, b: {}, c: {}}
