#!/usr/bin/env bash
# chart.sh WORK: installs the Helm chart against a real API server, and runs the pods that Kubernetes creates for it as
# processes. Started by scripts/deployment_test.sh.
set -euo pipefail
work=$1
. tests/packaging/containers.sh
. tests/packaging/kubernetes.sh
chart=packaging/helm/statushive
pods=(statushive-{0..4})
ctl() { ctl_at statushive-0 "$@"; }

# deploy RELEASE OPTION...
deploy() { helm upgrade --install "$1" $chart --set image.repository=localhost/statushive "${@:2}" >"$work/notes.txt"; }
# is_refused PATTERN COMMAND...
is_refused() {
  if "${@:2}" 2>"$work/refusal.txt"; then echo "not refused: ${*:2}"; return 1; fi
  grep -qE -- "$1" "$work/refusal.txt" || { cat "$work/refusal.txt"; return 1; }
}
secret_of() { kubectl get secret "$1" -o json | jq -S '.data | map_values(@base64d)'; }

# run_pod NAME: does a kubelet's work. It resolves variables and secrets, prepares the volume and starts the container.
run_pod() {
  within 60 kubectl get pod "$1"
  kubectl get pod "$1" -o json >"$work/pod.json"
  kubectl get secrets -o json >"$work/secrets.json"
  # The pod's name resolves before it is ready only through such a service.
  kubectl get service "$(jq -r .spec.subdomain "$work/pod.json")" -o json | jq -e --slurpfile pod "$work/pod.json" '.spec |
    .clusterIP == "None" and .publishNotReadyAddresses and (.selector | inside($pod[0].metadata.labels))' >/dev/null
  jq --slurpfile secrets "$work/secrets.json" '
    def secret($ref): $secrets[0].items[] | select(.metadata.name == $ref.name).data[$ref.key] |
      if . then @base64d elif $ref.optional then null else error("no key \($ref.key)") end;
    . as $pod | .spec.securityContext as $context | .spec.containers[0] |
    (.env | map({key: .name, value: (
      if .valueFrom.secretKeyRef then secret(.valueFrom.secretKeyRef)
      elif .valueFrom.fieldRef then .valueFrom.fieldRef.fieldPath as $path | $pod | getpath($path / ".")
      else .value end)} | select(.value)) | from_entries) as $env | {
      host: "\($pod.spec.hostname).\($pod.spec.subdomain).\($pod.metadata.namespace).svc",
      user: "\($context.runAsUser):\($context.runAsGroup)", group: $context.fsGroup, env: $env,
      args: (.args | map(gsub("\\$\\((?<name>\\w+)\\)"; $env[.name]))), sysctls: ($context.sysctls | from_entries),
      mounts: [.volumeMounts[] | .name as $name | {target: .mountPath, mode: "rw",
               source: ($pod.spec.volumes[] | select(.name == $name).persistentVolumeClaim.claimName)}]
    }' "$work/pod.json" >"$work/$1.json"
  # A new disk has lost+found, and fsGroup gives everything on it to the pod's group.
  local volume
  volume=$work/volumes/$(jq -r '.mounts[0].source' "$work/$1.json")
  mkdir -p "$volume/lost+found"
  chgrp -R "$(jq -r .group "$work/$1.json")" "$volume"
  chmod -R g+rwX "$volume"
  start "$1"
}
# probe NAME KIND: prints the status that a probe of the pod gets.
probe() {
  local target
  target=$(jq -r --arg kind "$2Probe" '.spec.containers[0] | .[$kind].httpGet as $get |
    "\(.ports[] | select(.name == $get.port).containerPort)\($get.path)"' "$work/pod.json")
  curl --silent --noproxy '*' --output /dev/null --write-out '%{http_code}' "http://${address_of[$1]}:$target"
}
# replace_pod NAME: as a rolling update does.
replace_pod() {
  stop "$1"
  kubectl delete pod "$1" --ignore-not-found >/dev/null
  run_pod "$1"
}

kubectl create namespace monitoring >/dev/null
kubectl label namespace monitoring pod-security.kubernetes.io/enforce=restricted >/dev/null
within 60 kubectl get serviceaccount default
is_refused 'violates PodSecurity' kubectl run unrestricted --image localhost/statushive

echo "-- wrong values are refused by name"
helm lint --quiet --strict $chart --set image.repository=localhost/statushive
is_refused 'image.repository is empty' helm install statushive $chart
is_refused 'replicas' deploy statushive --set replicas=3
is_refused 'replicaCount' deploy statushive --set replicaCount=0
is_refused 'ingress.host is empty' deploy statushive --set ingress.enabled=true

echo "-- the API server accepts every value, also with the longest name of a release"
helm template "$(printf 'x%.0s' {1..53})" $chart --kube-version 1.30.0 -f tests/packaging/chart_values.yaml |
  kubectl apply --dry-run=server --validate=strict --warnings-as-errors -f - >/dev/null

echo "-- a pod that waits for its peers is alive but not ready"
options=(--set 'ingress.enabled=true,ingress.host=Status.example.com,trustedProxies={10.77.0.0/24},allowTargets={10.77.0.0/24}')
deploy statushive "${options[@]}"
grep -q 'http://status.example.com' "$work/notes.txt"
kubectl get ingress/statushive poddisruptionbudget/statushive >/dev/null
run_pod statushive-2
within 10 says 200 probe statushive-2 startup
says 200 probe statushive-2 liveness
says 503 probe statushive-2 readiness

echo "-- three pods form a cluster, and the secret's password signs in"
run_pod statushive-0
run_pod statushive-1
are_one_cluster "${pods[@]:0:3}"
says 200 probe statushive-2 readiness
watch_itself 8080
secret=$(secret_of statushive)
jq -r '."admin-password"' <<<"$secret" | XDG_CONFIG_HOME=$work "$work/root/usr/bin/statushivectl" \
  --server "http://${address_of[statushive-1]}:8080" login --email admin@localhost

echo "-- an upgrade to five keeps the secret; the new pods join, and the old ones are replaced one by one"
deploy statushive "${options[@]}" --set replicaCount=5,image.tag=next
[ "$(secret_of statushive)" = "$secret" ]
run_pod statushive-3
run_pod statushive-4
are_one_cluster "${pods[@]}"
for pod in statushive-{2,1,0}; do
  replace_pod "$pod"
  are_one_cluster "${pods[@]}"
done

echo "-- the first pod loses its volume and rejoins"
stop statushive-0
rm -r "$work/volumes/data-statushive-0"
run_pod statushive-0
within 30 says Itself ctl monitor list
are_one_cluster "${pods[@]}"

echo "-- scaling down is refused until the members are removed"
is_refused 'remove statushive-3 and all later ones' deploy statushive "${options[@]}"
for pod in statushive-{4,3}; do ctl member remove "$pod" --yes; done
are_one_cluster "${pods[@]:0:3}"
helm upgrade statushive $chart --reuse-values --set replicaCount=3,scaledDownTo=3 >/dev/null
[ "$(kubectl get statefulset statushive -o 'jsonpath={.spec.replicas}')" = 3 ]

echo "-- uninstalling and installing again keeps the secret"
stop "${pods[@]:0:3}"
helm uninstall statushive >/dev/null
deploy statushive
[ "$(secret_of statushive)" = "$secret" ]

echo "-- one pod starts with an existing secret that has no password, and prints a link"
kubectl create secret generic own --from-literal "cluster-secret=$(openssl rand -hex 32)" >/dev/null
deploy solo --set replicaCount=1,existingSecret=own
is_refused NotFound kubectl get secret solo-statushive
run_pod solo-statushive-0
are_one_cluster solo-statushive-0
within 5 grep '/welcome#' "$work/solo-statushive-0.log"
