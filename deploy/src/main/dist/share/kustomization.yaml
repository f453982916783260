# Makes kubernetes.yaml the base of overlays, such as ../etc/kubernetes-open.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [kubernetes.yaml]
