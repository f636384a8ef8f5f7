scenario: v1
name: deadline-detailed
about: "New Pods take 45 s to become ready; the progress deadline is 20 s."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi, labels: {rollscope.dev/assumed: "true"}}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "web:1": {ready: 2s..4s, terminate: 2s}
    "web:2": {start: 1s, ready: 45s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: web
        labels:
          app: web
      spec:
        replicas: 3
        progressDeadlineSeconds: 20
        selector:
          matchLabels:
            app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - name: web
              image: web:1
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
  - at: 20s
    run: 'kubectl set image deployment/web web=web:2'
  - at: 20s
    run: 'kubectl rollout status deployment/web'
until: 220s
