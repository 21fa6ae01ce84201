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
            - name: AWS_ACCESS_KEY_ID
              valueFrom:
                { secretKeyRef: { name: covey-object-store, key: AWS_ACCESS_KEY_ID, optional: true } }
            - name: AWS_SECRET_ACCESS_KEY
              valueFrom:
                { secretKeyRef: { name: covey-object-store, key: AWS_SECRET_ACCESS_KEY, optional: true } }
