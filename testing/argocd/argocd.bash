# Starts Argo CD on a local Git repository, and works with its Applications. Sourced by testing/argocd/in-namespace.
# shellcheck shell=bash disable=SC2154 # testing/lib/sandbox.bash sets scratch.

# Seconds between two comparisons of an Application that nothing else triggers. Argo CD's default is two to three minutes.
RESYNC=10
# The network namespace is new, so these are free.
REDIS_PORT=6379
REPO_SERVER_PORT=8081
# Nothing listens here. Without the flag, the controller would look up the name of a Service.
COMMIT_SERVER_PORT=8086

repository=$scratch/repository

listens() { ss --listening --tcp --no-header "sport = $1" | grep LISTEN; } # PORT

# start_component NAME FLAG...
start_component() {
    # With ARGOCD_FAKE_IN_CLUSTER, the destination https://kubernetes.default.svc is the cluster of KUBECONFIG.
    ARGOCD_BINARY_NAME=argocd-$1 ARGOCD_FAKE_IN_CLUSTER=true ARGOCD_GPG_ENABLED=false ARGOCD_PLUGINSOCKFILEPATH=$scratch \
        TMPDIR=$scratch "$ARGOCD" --redis "127.0.0.1:$REDIS_PORT" --logformat text --loglevel warn "${@:2}" \
        >"$scratch/$1.log" 2>&1 3>&- &
    children+=("$!")
}

start_controller() {
    start_component application-controller --namespace argocd --app-resync "$RESYNC" --app-resync-jitter 0 --persist-resource-health \
        --repo-server "127.0.0.1:$REPO_SERVER_PORT" --repo-server-plaintext --commit-server "127.0.0.1:$COMMIT_SERVER_PORT"
    controller=${children[-1]}
}

restart_controller() {
    kill "$controller"
    wait "$controller" || true
    ended "$controller"
    start_controller
}

start_argocd() {
    git init --quiet --initial-branch main "$repository"
    quietly create -f testing/argocd/crds.yaml
    eventually "Argo CD's CRDs are established" k wait --for=condition=Established --timeout=0 crd --all
    quietly create -f testing/argocd/settings.yaml
    quietly -n argocd patch configmap argocd-cm --patch-file deploy/argocd/argocd-cm.yaml
    "$REDIS" --bind 127.0.0.1 --port "$REDIS_PORT" --save '' --dir "$scratch" --loglevel warning >"$scratch/redis.log" 2>&1 3>&- &
    children+=("$!")
    eventually "Redis listens" listens "$REDIS_PORT"
    start_component repo-server --address 127.0.0.1 --metrics-address 127.0.0.1 --port "$REPO_SERVER_PORT" --disable-tls
    eventually "the repo server listens" listens "$REPO_SERVER_PORT"
    start_controller
}

commit() {
    git -C "$repository" add --all
    git -C "$repository" -c user.name=test -c user.email=test@example.com commit --quiet --allow-empty --message change
}

# push APPLICATION: commits, and tells Argo CD as a webhook would.
push() {
    commit
    quietly -n argocd annotate --overwrite "application/$1" argocd.argoproj.io/refresh=normal
}

edit_application() { quietly -n argocd patch "application/$1" --type merge --patch "$2"; } # APPLICATION PATCH

# application_has APPLICATION FILTER: the jq filter is true for it. Prints what Argo CD is waiting for.
application_has() {
    k -n argocd get "application/$1" -o json >"$scratch/application.json" || return
    jq --compact-output '.status | [.sync.status, .health.status, .operationState.phase, .operationState.message], .conditions[]?,
        (.resources[]? | select(.status != "Synced" or (.health.status // "Healthy") != "Healthy") | [.kind, .name, .status, .health])' \
        "$scratch/application.json"
    jq --exit-status --arg head "$(git -C "$repository" rev-parse HEAD)" "$2" "$scratch/application.json"
}

# is_synced APPLICATION: no sync is running, and the Application's current source is Synced and Healthy at the last commit.
is_synced() {
    # shellcheck disable=SC2016 # $head is a variable of jq.
    application_has "$1" '.operation == null and .status.operationState.phase == "Succeeded" and .status.health.status == "Healthy"
        and .status.sync.status == "Synced" and .status.sync.revision == $head and .status.sync.comparedTo.source == .spec.source'
}
syncs() { eventually "the Application $1 is Synced and Healthy" is_synced "$1"; }
