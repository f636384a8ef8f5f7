scenario: v1
name: proportional-detailed
about: "Ten replicas are scaled to fifteen in the middle of a rollout that is stuck."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi, labels: {rollscope.dev/assumed: "true"}}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "nginx:1.7.9": {ready: 2s..4s, terminate: 2s}
    "nginx:sometag": {pull: fails}
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: nginx-deployment
        labels:
          app: nginx
      spec:
        replicas: 10
        strategy:
          type: RollingUpdate
          rollingUpdate:
            maxSurge: 3
            maxUnavailable: 2
        selector:
          matchLabels:
            app: nginx
        template:
          metadata:
            labels:
              app: nginx
          spec:
            containers:
            - name: nginx
              image: nginx:1.7.9
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              readinessProbe:
                httpGet:
                  path: /
                  port: 80
                periodSeconds: 2
  - at: 20s
    run: 'kubectl set image deployment/nginx-deployment nginx=nginx:sometag'
  - at: 35s
    run: 'kubectl get rs'
  - at: 40s
    run: 'kubectl scale deployment/nginx-deployment --replicas=15'
  - at: 50s
    run: 'kubectl get rs'
until: 60s
