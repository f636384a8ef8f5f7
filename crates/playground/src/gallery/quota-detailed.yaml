scenario: v1
name: quota-detailed
about: "A quota of two Pods, and a Deployment that wants three."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 16Gi, labels: {rollscope.dev/assumed: "true"}}]
  kubelet: detailed
  mainContainer: named
  initContainers: 2s
  seed: 7
  images:
    "nginx:1.7.9": {ready: 2s..4s, terminate: 2s}
    "nginx:1.9.1": {ready: 2s..4s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: v1
      kind: ResourceQuota
      metadata:
        name: object-counts
      spec:
        hard:
          pods: "2"
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: nginx-deployment
        labels:
          app: nginx
      spec:
        replicas: 3
        progressDeadlineSeconds: 30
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
  - at: 10s
    run: 'kubectl get deployments'
  - at: 60s
    run: 'kubectl patch resourcequota object-counts -p ''{"spec":{"hard":{"pods":"5"}}}'''
until: 200s
