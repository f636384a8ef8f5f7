scenario: v1
name: slow-starter
about: "The new version needs 60 s to start; its liveness probe gives it about 30 s."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi, labels: {rollscope.dev/assumed: "true"}}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "shop:v1": {ready: 2s..4s, terminate: 2s}
    "shop:v2": {ready: 60s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: shop
        labels:
          app: shop
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: shop
        template:
          metadata:
            labels:
              app: shop
          spec:
            containers:
            - name: shop
              image: shop:v1
              resources:
                requests:
                  cpu: 250m
                  memory: 512Mi
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
              livenessProbe:
                httpGet:
                  path: /healthz
                  port: 8080
                periodSeconds: 10
                failureThreshold: 3
  - at: 20s
    run: 'kubectl set image deployment/shop shop=shop:v2'
  - at: 150s
    run: 'kubectl get pods'
until: 180s
