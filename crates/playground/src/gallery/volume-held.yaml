scenario: v1
name: volume-held
about: "The new Pod waits for the volume, and the old Pod for the new one."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi, labels: {rollscope.dev/assumed: "true"}}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "wiki:v1": {ready: 2s..4s, terminate: 2s}
    "wiki:v2": {ready: 2s..4s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: wiki-data
      spec:
        accessModes:
        - ReadWriteOnce
        resources:
          requests:
            storage: 5Gi
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: wiki
        labels:
          app: wiki
      spec:
        replicas: 1
        selector:
          matchLabels:
            app: wiki
        template:
          metadata:
            labels:
              app: wiki
          spec:
            containers:
            - name: wiki
              image: wiki:v1
              resources:
                requests:
                  cpu: 250m
                  memory: 512Mi
              readinessProbe:
                httpGet:
                  path: /ready
                  port: 8080
                periodSeconds: 2
              volumeMounts:
              - name: data
                mountPath: /data
            volumes:
            - name: data
              persistentVolumeClaim:
                claimName: wiki-data
  - at: 20s
    run: 'kubectl set image deployment/wiki wiki=wiki:v2'
  - at: 40s
    run: 'kubectl get pods -o wide'
until: 60s
