scenario: v1
name: kubectl-run-and-logs
about: kubectl run, create configmap, secret and serviceaccount, and the errors of logs that kubectl finds by itself.
steps:
  - at: 1s
    run: "kubectl run"
  - at: 1s
    run: "kubectl run --image=web:1 -- sleep"
  - at: 1s
    run: "kubectl run a --image="
  - at: 1s
    run: "kubectl run --image=web:1"
  - at: 1s
    run: "kubectl create secret generic s --from-literal=name=a --from-literal=b=c --type=x --dry-run=client -o json"
  - at: 1s
    run: "kubectl run a"
  - at: 1s
    run: "kubectl run a --image=Web:1"
  - at: 1s
    run: "kubectl run a --image=web:1 -t"
  - at: 1s
    run: "kubectl run a --image=web:1 --rm"
  - at: 1s
    run: "kubectl run a --image=web:1 --restart=Sometimes"
  - at: 1s
    run: "kubectl run a --image=web:1 --image-pull-policy=Sometimes"
  - at: 1s
    run: "kubectl run a --image=web:1 --env=A"
  - at: 1s
    run: "kubectl run a --image=web:1 --env=1A=b"
  - at: 1s
    run: "kubectl run a --image=web:1 --port=http"
  - at: 1s
    run: "kubectl run a --image=web:1 --port=70000"
  - at: 1s
    run: "kubectl run a --image=web:1 --labels=a"
  - at: 1s
    run: "kubectl run a --image=web:1 --labels==a"
  - at: 1s
    run: "kubectl run A_ --image=web:1"
  - at: 1s
    run: "kubectl run a --image=web:1 -n nowhere"
  - at: 1s
    run: "kubectl run a --image=web:1 --dry-run=client -o yaml"
  - at: 1s
    run: "kubectl run a --image=web:1 --dry-run=client"
  - at: 1s
    run: "kubectl run a --image=web:1 --dry-run=server"
  - at: 1s
    run: "kubectl run a --image=web:1 --dry-run=client -o json -n kube-system --restart=Never -l app=a,tier=b --env=A=1,2 --env=B= --port=80 -- sleep 5"
  - at: 1s
    run: "kubectl run a --image=web:1 --dry-run=client -o yaml --image-pull-policy=Never --command -- sh -c date"
  - at: 1s
    run: "kubectl run a --image=web:1"
  - at: 1s
    run: "kubectl run a --image=web:1"
  - at: 1s
    run: "kubectl run b --image=web:1 --restart=OnFailure -o name"
  - at: 1s
    run: "kubectl get pods --show-labels"
  - at: 1s
    run: "kubectl create configmap"
  - at: 1s
    run: "kubectl create configmap a b"
  - at: 1s
    run: "kubectl create configmap c --from-literal=a"
  - at: 1s
    run: "kubectl create configmap c --from-literal==a"
  - at: 1s
    run: "kubectl create configmap c --from-literal=a/b=1"
  - at: 1s
    run: "kubectl create configmap c --from-literal=a=1 --from-literal=a=2"
  - at: 1s
    run: "kubectl create configmap C_"
  - at: 1s
    run: "kubectl create cm c --dry-run=client -o yaml"
  - at: 1s
    run: "kubectl create cm c --from-literal=a=1,2 --from-literal=b=x=y --dry-run=client -o yaml"
  - at: 1s
    run: "kubectl create cm c --from-literal=a=1"
  - at: 1s
    run: "kubectl create cm c"
  - at: 1s
    run: "kubectl describe cm c"
  - at: 1s
    run: "kubectl create secret generic"
  - at: 1s
    run: "kubectl create secret generic s --from-literal=a/b=1"
  - at: 1s
    run: "kubectl create secret generic s --from-literal=a=1 --from-literal=a=2"
  - at: 1s
    run: "kubectl create secret generic s --dry-run=client -o yaml"
  - at: 1s
    run: "kubectl create secret generic s --from-literal=password=hunter2 --type=example.com/login --dry-run=client -o yaml"
  - at: 1s
    run: "kubectl create secret generic s --dry-run=client"
  - at: 1s
    run: "kubectl create serviceaccount"
  - at: 1s
    run: "kubectl create sa robot --dry-run=client -o yaml"
  - at: 1s
    run: "kubectl create deployment empty --image=web:1 --replicas=0"
  - at: 1s
    run: "kubectl logs"
  - at: 1s
    run: "kubectl logs a b c"
  - at: 1s
    run: "kubectl logs a -l run=a"
  - at: 1s
    run: "kubectl logs nope"
  - at: 1s
    run: "kubectl logs deploy/nope"
  - at: 1s
    run: "kubectl logs a -c nope"
  - at: 1s
    run: "kubectl logs a a -c a"
  - at: 1s
    run: "kubectl logs a -c a --all-containers"
  - at: 1s
    run: "kubectl logs a --tail=-2"
  - at: 1s
    run: "kubectl logs a --since=-1s"
  - at: 1s
    run: "kubectl logs -l run=nobody"
  - at: 1s
    run: "kubectl logs cm/c"
  - at: 1s
    run: "kubectl logs deploy/empty"
until: 25s
