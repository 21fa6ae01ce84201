apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: covey
spec:
  template:
    spec:
      priorityClassName: covey
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: covey
                  app.kubernetes.io/component: node
      # Pods stay Pending unless machines have this label.
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          # A volume stays in the zone where its pod is first scheduled, so a wrong placement would be permanent.
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: covey
              app.kubernetes.io/component: node
