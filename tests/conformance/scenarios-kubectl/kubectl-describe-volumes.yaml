scenario: v1
name: kubectl-describe-volumes
about: Descriptions of the common kinds of volume.
steps:
  - at: 0s
    apply: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers: [{name: web, image: "web:1"}]
            volumes:
            - {name: share, nfs: {server: files.example.com, path: /exports, readOnly: true}}
            - {name: model, image: {reference: "model:1"}}
            - {name: vault, csi: {driver: secrets.example.com, readOnly: true, volumeAttributes: {class: web, role: reader}}}
            - {name: plain, csi: {driver: disk.example.com, fsType: ext4}}
            - name: about
              downwardAPI:
                items:
                - {path: labels, fieldRef: {fieldPath: metadata.labels}}
                - {path: cpu, resourceFieldRef: {containerName: web, resource: limits.cpu}}
            - name: scratch
              ephemeral:
                volumeClaimTemplate:
                  spec: {accessModes: [ReadWriteOnce], storageClassName: fast, resources: {requests: {storage: 1Gi}}}
            - name: labelled
              ephemeral:
                volumeClaimTemplate:
                  metadata: {labels: {kind: scratch, team: shop}, annotations: {backup: "no"}}
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  - at: 2s
    run: kubectl describe deployment web
  - at: 2s
    run: kubectl describe pods
until: 3s
