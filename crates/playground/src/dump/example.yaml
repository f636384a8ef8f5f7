scenario: v1
name: example
about: "A shop with three Deployments. One has a typo in its image, and one asks for more memory than a node has left."
cluster:
  nodes: [{count: 3, cpu: "4", memory: 8Gi}]
  kubelet: detailed
  images:
    "shop/checkout:2.4.0": {ready: 6s}
    "shop/checkout:2.5.O": {pull: fails}
    "shop/search:7.1": {ready: 20s}
steps:
  - {at: 0s, run: kubectl create namespace shop}
  - {at: 0s, run: "kubectl create deployment cart -n shop --image shop/cart:1.9 --replicas 2"}
  - {at: 0s, run: "kubectl create deployment checkout -n shop --image shop/checkout:2.4.0 --replicas 4"}
  - {at: 0s, run: "kubectl create deployment search -n shop --image shop/search:7.1 --replicas 3"}
  - {at: 1m, run: kubectl set resources deployment/search -n shop --requests memory=3Gi}
  - {at: 123m, run: kubectl set resources deployment/search -n shop --requests memory=6Gi}
  - {at: 131m, run: "kubectl set image deployment/checkout -n shop checkout=shop/checkout:2.5.O"}
until: 135m
