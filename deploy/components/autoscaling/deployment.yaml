apiVersion: apps/v1
kind: Deployment
metadata:
  name: covey-autoscaler
  labels: &labels
    app.kubernetes.io/name: covey
    app.kubernetes.io/component: autoscaler
spec:
  selector:
    matchLabels: *labels
  template:
    metadata:
      labels: *labels
    spec:
      serviceAccountName: covey-autoscaler
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: autoscaler
          image: covey
          args: [autoscale, --admin, "covey:8080", --min, "3", --max, "9", --target-cpu, "60"]
          # The pod waits until the Job of provision-key.yaml has created this.
          envFrom:
            - secretRef:
                name: covey-autoscaler-key
          env:
            - name: COVEY_CA_FILE
              value: /etc/covey/ca/ca.pem
          resources:
            requests: { cpu: 50m, memory: 128Mi }
            limits: { memory: 256Mi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: ca, mountPath: /etc/covey/ca, readOnly: true }
      volumes:
        - name: ca
          configMap:
            name: covey-ca
