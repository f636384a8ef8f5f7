scenario: v1
name: no-room
about: "Three Pods fit on the nodes, but the rollout needs a fourth."
cluster:
  nodes: [{count: 3, cpu: "2", memory: 8Gi}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "search:v1": {ready: 2s..4s, terminate: 2s}
    "search:v2": {ready: 2s..4s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: search
        labels:
          app: search
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: search
        template:
          metadata:
            labels:
              app: search
          spec:
            containers:
            - name: search
              image: search:v1
              resources:
                requests:
                  cpu: 1500m
                  memory: 2Gi
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
  - at: 20s
    run: 'kubectl set image deployment/search search=search:v2'
  - at: 40s
    run: 'kubectl get pods -o wide'
until: 60s
