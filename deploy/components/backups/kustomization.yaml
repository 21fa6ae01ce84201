# Lets the nodes keep backups in S3 or a compatible service. Create the bucket, then set its name and the service's URL in
# your overlay, as the comments in overlays/production show.
#
# Nodes use their pod's role if it has one: annotate the ServiceAccount `covey`, or associate it with a role. Otherwise:
#   kubectl -n covey create secret generic covey-object-store \
#     --from-literal AWS_ACCESS_KEY_ID=… --from-literal AWS_SECRET_ACCESS_KEY=…
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
namespace: covey
resources:
  - network-policy.yaml
patches:
  - path: credentials.yaml
