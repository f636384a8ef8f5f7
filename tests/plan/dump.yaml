# A shortened dump. Two Pods were ready after 28 s and 41 s; the third has restarted. Only two of the four nodes take new Pods.
apiVersion: v1
kind: List
items:
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: checkout, namespace: shop, uid: a, resourceVersion: "4711", generation: 2, creationTimestamp: "2026-03-01T09:00:00Z"}
  spec:
    replicas: 3
    selector: {matchLabels: {app: checkout}}
    template:
      metadata: {labels: {app: checkout}}
      spec:
        containers: [{name: checkout, image: "checkout:2.5", resources: {requests: {cpu: 500m}}}]
  status: {observedGeneration: 2, replicas: 3, updatedReplicas: 3, readyReplicas: 3, availableReplicas: 3}
- apiVersion: v1
  kind: Pod
  metadata:
    name: checkout-6d9f7c5b8-2xk4p
    namespace: shop
    creationTimestamp: "2026-03-02T10:00:00Z"
    labels: {app: checkout, pod-template-hash: 6d9f7c5b8}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-6d9f7c5b8, uid: b, controller: true}]
  spec:
    nodeName: worker-a
    containers: [{name: checkout, image: "checkout:2.5", resources: {requests: {cpu: 500m}}}]
  status:
    phase: Running
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-02T10:00:00Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-02T10:00:28Z"}
    containerStatuses: [{name: checkout, image: "checkout:2.5", imageID: "", ready: true, restartCount: 0}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: checkout-6d9f7c5b8-9wq7n
    namespace: shop
    creationTimestamp: "2026-03-02T10:00:28Z"
    labels: {app: checkout, pod-template-hash: 6d9f7c5b8}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-6d9f7c5b8, uid: b, controller: true}]
  spec:
    nodeName: worker-b
    containers: [{name: checkout, image: "checkout:2.5", resources: {requests: {cpu: 500m}}}]
  status:
    phase: Running
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-02T10:00:28Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-02T10:01:09Z"}
    containerStatuses: [{name: checkout, image: "checkout:2.5", imageID: "", ready: true, restartCount: 0}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: checkout-6d9f7c5b8-tz5mc
    namespace: shop
    creationTimestamp: "2026-03-02T10:01:09Z"
    labels: {app: checkout, pod-template-hash: 6d9f7c5b8}
    ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: checkout-6d9f7c5b8, uid: b, controller: true}]
  spec:
    nodeName: worker-b
    containers: [{name: checkout, image: "checkout:2.5", resources: {requests: {cpu: 500m}}}]
  status:
    phase: Running
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-02T10:01:09Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-02T10:06:00Z"}
    containerStatuses: [{name: checkout, image: "checkout:2.5", imageID: "", ready: true, restartCount: 1}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: search-0
    namespace: data
    creationTimestamp: "2026-03-02T08:00:00Z"
  spec:
    nodeName: worker-a
    containers: [{name: other, image: "other:1", resources: {requests: {cpu: 1200m}}}]
  status:
    phase: Running
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-02T08:00:00Z"}
    - {type: Ready, status: "True", lastTransitionTime: "2026-03-02T08:00:05Z"}
    containerStatuses: [{name: other, image: "other:1", imageID: "", ready: true, restartCount: 0}]
- apiVersion: v1
  kind: Pod
  metadata:
    name: backup-x7
    namespace: data
    creationTimestamp: "2026-03-02T09:00:00Z"
  spec:
    nodeName: worker-b
    containers: [{name: other, image: "other:1", resources: {requests: {cpu: 1}}}]
  status:
    phase: Succeeded
    conditions:
    - {type: PodScheduled, status: "True", lastTransitionTime: "2026-03-02T09:00:00Z"}
    - {type: Ready, status: "False", lastTransitionTime: "2026-03-02T09:05:00Z"}
    containerStatuses: [{name: other, image: "other:1", imageID: "", ready: false, restartCount: 0}]
- apiVersion: v1
  kind: Node
  metadata: {name: control, labels: {kubernetes.io/hostname: control}}
  spec: {taints: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]}
  status:
    allocatable: {cpu: "2", memory: 8Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata: {name: worker-a, labels: {kubernetes.io/hostname: worker-a}}
  spec: {}
  status:
    allocatable: {cpu: "2", memory: 8Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata: {name: worker-b, labels: {kubernetes.io/hostname: worker-b}}
  spec: {}
  status:
    allocatable: {cpu: "2", memory: 8Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
- apiVersion: v1
  kind: Node
  metadata: {name: worker-c, labels: {kubernetes.io/hostname: worker-c}}
  spec: {unschedulable: true}
  status:
    allocatable: {cpu: "2", memory: 8Gi, pods: "110"}
    conditions: [{type: Ready, status: "True"}]
