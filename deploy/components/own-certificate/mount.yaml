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
            - name: COVEY_TLS_CERT_FILE
              value: /etc/covey/tls/tls.crt
            - name: COVEY_TLS_KEY_FILE
              value: /etc/covey/tls/tls.key
          volumeMounts:
            - { name: tls, mountPath: /etc/covey/tls, readOnly: true }
      volumes:
        - name: tls
          secret:
            secretName: covey-tls
            defaultMode: 288 # r--r-----
