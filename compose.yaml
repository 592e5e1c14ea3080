# One node. `docker compose up` builds the image, starts the node and prints a link that signs you in.
# STATUSHIVE_PORT chooses another port than 8080. compose.cluster.yaml has three nodes, and keeps this node's data.

# Without a fixed name the volume would follow the folder's name, and a new download would start empty.
name: statushive

services:
  a:
    build: .
    image: localhost/statushive
    pull_policy: build
    command: [--node-name, a, --cluster, "a:7400"]
    environment:
      # The same port inside and outside, because the node prints its own in the link.
      STATUSHIVE_HTTP: "0.0.0.0:${STATUSHIVE_PORT:-8080}"
      STATUSHIVE_LOG_FORMAT: text
    ports: ["127.0.0.1:${STATUSHIVE_PORT:-8080}:${STATUSHIVE_PORT:-8080}"]
    # The long form, because Compose 2 takes "a:/data" for a drive of Windows.
    volumes: [{type: volume, source: a, target: /data}]
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    sysctls: ["net.ipv4.ping_group_range=10001 10001"]
    stop_grace_period: 40s

volumes: {a: {}}
