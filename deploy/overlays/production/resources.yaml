# Requests equal limits, so that the pod is the last to be evicted. A node needs three times COVEY_MEMORY_SIZE_MAX (512 MiB by
# default) plus COVEY_CACHE_SIZE (128 MiB) plus 500 MiB; the rest serves as a cache for the disk.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: covey
spec:
  template:
    spec:
      containers:
        - name: covey
          env:
            - name: NODE_OPTIONS
              value: --max-old-space-size=1536
          resources:
            requests: { cpu: "2", memory: 4Gi, ephemeral-storage: 1Gi }
            limits: { cpu: "2", memory: 4Gi, ephemeral-storage: 1Gi }
