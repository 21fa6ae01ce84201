# One node per machine, spread over zones, with dedicated resources. Adjust resources.yaml, storage.yaml and the image.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../base
  - priority-class.yaml
# components:
#   - ../../monitoring
#   - ../../components/autoscaling
#   - ../../components/backups
#   - ../../components/own-certificate
#   - ../../components/zone-from-node # before Kubernetes 1.35
# configMapGenerator: # for components/backups
#   - name: covey-settings
#     behavior: merge
#     literals:
#       - COVEY_OBJECT_STORE=https://s3.eu-west-1.amazonaws.com
#       - COVEY_BACKUP_BUCKET=my-covey-backups
# replicas: # 3 by default; the autoscaler sets it by itself. A new cluster needs the same number as COVEY_EXPECT.
#   - name: covey
#     count: 5
patches:
  - path: placement.yaml
  - path: protect-secret.yaml
    target: { kind: Job, name: covey-provision-secret }
  - path: resources.yaml
  - path: storage.yaml
    target: { kind: StatefulSet, name: covey }
# images:
#   - name: covey
#     newName: registry.example.com/covey
#     newTag: 0.1.0
