# shellcheck shell=bash disable=SC2154
# Starts a Kubernetes control plane on loopback with its files in $work, and points helm and kubectl at it. Sourced in a
# network namespace of the test's own. There is no kubelet, so pods stay pending.
mkdir "$work/kubernetes"
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >"$work/kubernetes/tokens.csv"
openssl genrsa -out "$work/kubernetes/accounts.key" 2048 2>/dev/null
etcd --data-dir "$work/kubernetes/etcd" --unsafe-no-fsync --listen-client-urls http://127.0.0.1:2379 \
  --advertise-client-urls http://127.0.0.1:2379 >"$work/kubernetes/etcd.log" 2>&1 &
kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 10.77.0.1 \
  --cert-dir "$work/kubernetes" --endpoint-reconciler-type none --service-cluster-ip-range 10.96.0.0/16 \
  --token-auth-file "$work/kubernetes/tokens.csv" --service-account-issuer https://127.0.0.1:6443 \
  --service-account-key-file "$work/kubernetes/accounts.key" --service-account-signing-key-file "$work/kubernetes/accounts.key" \
  >"$work/kube-apiserver.log" 2>&1 &

export KUBECONFIG=$work/kubernetes/config KUBECACHEDIR=$work/kubernetes/cache HELM_CACHE_HOME=$work/kubernetes/cache
{
  kubectl config set-cluster test --server https://127.0.0.1:6443 --certificate-authority "$work/kubernetes/apiserver.crt"
  kubectl config set-credentials admin --token "$token"
  kubectl config set-context test --cluster test --user admin --namespace monitoring
  kubectl config use-context test
} >/dev/null
within 120 curl --fail --noproxy '*' --cacert "$work/kubernetes/apiserver.crt" -H "Authorization: Bearer $token" https://127.0.0.1:6443/readyz
kube-controller-manager --kubeconfig "$KUBECONFIG" --controllers statefulset,serviceaccount --leader-elect=false \
  --secure-port 0 >"$work/kube-controller-manager.log" 2>&1 &
