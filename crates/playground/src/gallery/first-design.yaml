scenario: v1
name: first-design
about: "The first design of Deployments: a takeover, a pause by deletion, and a fresh start that resumes."
cluster:
  release: proposal
  nodes: 3
  seed: 7
  images:
    "web:v1": {ready: 4s, terminate: 2s}
    "web:v2": {ready: 4s, terminate: 2s}
steps:
  - at: 0s
    apply: |
      apiVersion: v1
      kind: ReplicationController
      metadata:
        name: web-old
      spec:
        replicas: 10
        selector:
          app: web
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - name: web
              image: web:v1
  - at: 10s
    apply: |
      apiVersion: experimental/v1alpha1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 10
        selector:
          app: web
        strategy:
          rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - name: web
              image: web:v2
  - at: 28s
    run: 'kubectl delete deployment web'
  - at: 40s
    apply: |
      apiVersion: experimental/v1alpha1
      kind: Deployment
      metadata:
        name: web
      spec:
        replicas: 10
        selector:
          app: web
        strategy:
          rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
        template:
          metadata:
            labels:
              app: web
          spec:
            containers:
            - name: web
              image: web:v2
until: 70s
