#!/bin/sh
# Restarts the outdated pods of kubernetes.yaml, each only while all others are ready. You can interrupt and repeat it.
# Arguments are options for kubectl: sh rollout.sh -n NAMESPACE
set -eu

said=
say() {
  [ "$1" = "$said" ] || echo "$1"
  said=$1
}

# Sets `unready` to the pods that do not serve, and `next` and `next_uid` to an outdated pod that may stop, if any.
choose() {
  unready='' next='' number=0
  while [ "$number" -lt "$replicas" ]; do
    echo "$pods" | grep -q "^folkmoot-$number,.*,True,\$" || unready="$unready folkmoot-$number"
    number=$((number + 1))
  done
  while IFS=, read -r name uid revision _ deleted; do
    case $name in folkmoot-[0-9]*) ;; *) continue ;; esac
    if [ "$revision" != "$wanted" ] && [ -z "$deleted" ]; then
      case $unready in '' | " $name") next=$name next_uid=$uid ;; esac
    fi
  done <<END
$pods
END
}

# Unlike a deletion, an eviction respects the disruption budget, which also counts a machine that is drained meanwhile.
evict() {
  kubectl "$@" create --raw "/api/v1/namespaces/$namespace/pods/$next/eviction" -f - <<END
{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "$next"},
 "deleteOptions": {"preconditions": {"uid": "$next_uid"}}}
END
}

of_set='{.metadata.namespace},{.spec.replicas},{.metadata.generation},{.status.observedGeneration},{.status.updateRevision}'
of_pod='{.metadata.name},{.metadata.uid},{.metadata.labels.controller-revision-hash},'
of_pod=$of_pod'{.status.conditions[?(@.type=="Ready")].status},{.metadata.deletionTimestamp}{"\n"}'

while :; do
  state=$(kubectl "$@" get statefulset folkmoot -o "jsonpath=$of_set")
  IFS=, read -r namespace replicas generation observed wanted <<END
$state
END
  pods=$(kubectl "$@" get pods -l app=folkmoot -o "jsonpath={range .items[*]}$of_pod{end}")
  choose
  if [ "$generation" != "$observed" ]; then
    say 'waiting for Kubernetes to notice the change'
  elif [ -z "$next$unready" ]; then
    say "all $replicas pods are up to date and ready"
    exit
  elif [ -z "$next" ]; then
    say "waiting for$unready"
  elif answer=$(evict "$@" 2>&1); then
    say "restarting $next"
  else
    case $answer in
      *'(TooManyRequests)'* | *'(Conflict)'* | *'(NotFound)'*) say "$next cannot stop yet: $answer" ;;
      *) echo "$answer" >&2 && exit 1 ;;
    esac
  fi
  sleep 2
done
