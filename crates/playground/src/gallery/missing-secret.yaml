scenario: v1
name: missing-secret
about: "The new version reads a password from a Secret that nobody has created."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi, labels: {rollscope.dev/assumed: "true"}}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "api:v1": {ready: 2s..4s, terminate: 2s}
    "api:v2": {ready: 2s..4s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
        labels:
          app: api
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: api
        template:
          metadata:
            labels:
              app: api
          spec:
            containers:
            - name: api
              image: api:v1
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
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: api
        labels:
          app: api
      spec:
        replicas: 3
        selector:
          matchLabels:
            app: api
        template:
          metadata:
            labels:
              app: api
          spec:
            containers:
            - name: api
              image: api:v2
              env:
              - name: DB_PASSWORD
                valueFrom:
                  secretKeyRef:
                    name: db-credentials
                    key: password
              resources:
                requests:
                  cpu: 100m
                  memory: 128Mi
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
  - at: 40s
    run: 'kubectl get pods'
until: 60s
