scenario: v1
name: anti-affinity
about: "Three replicas that must not share a node, on three nodes."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "cache:v1": {ready: 2s..4s, terminate: 2s}
    "cache:v2": {ready: 2s..4s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: cache
        labels:
          app: cache
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: cache
        template:
          metadata:
            labels:
              app: cache
          spec:
            containers:
            - name: cache
              image: cache:v1
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                - topologyKey: kubernetes.io/hostname
                  labelSelector:
                    matchLabels:
                      app: cache
  - at: 20s
    run: 'kubectl set image deployment/cache cache=cache:v2'
  - at: 40s
    run: 'kubectl get pods -o wide'
until: 60s
