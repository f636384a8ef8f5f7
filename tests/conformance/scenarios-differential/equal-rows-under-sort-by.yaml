scenario: v1
name: equal-rows-under-sort-by
about: "Rows that are equal under --sort-by may come in any order."
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 30
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: "web:1"}]}
  - at: 5s
    run: kubectl scale deployment/web --replicas=70
  - at: 9s
    run: kubectl set image deployment/web web=web:2
  - at: 10s
    run: kubectl get events --sort-by=.metadata.creationTimestamp
  - at: 10s
    run: kubectl get pods --sort-by=.metadata.creationTimestamp -o wide
  - at: 10s
    run: kubectl get pods --sort-by=.spec.nodeName -o wide
  - at: 10s
    run: kubectl get pods --sort-by=.metadata.deletionTimestamp -o wide
  - at: 10s
    run: kubectl get pods --sort-by=.metadata.labels.pod-template-hash -o jsonpath='{range .items[*]}{.metadata.labels.pod-template-hash}/{.spec.nodeName} {end}'
until: 30s
