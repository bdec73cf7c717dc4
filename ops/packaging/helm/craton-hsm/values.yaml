# See docs/install/kubernetes.md. The values contain no secrets. A Job generates the cluster key and
# the certificates, unless you name Secrets of your own under clusterKey and tls.

image:
  # The registry and name to which you have pushed the image.
  repository: localhost/craton-hsm
  # Default: the chart's appVersion.
  tag: ""
  # If set, it is used instead of the tag.
  digest: ""
  pullPolicy: IfNotPresent
  # Names of Secrets.
  pullSecrets: []

# Number of nodes: 1, 3, 5 or 7. Changing it does not change the members of the cluster: add and
# remove them with craton-admin.
replicas: 3

# Keeps the pods running without their nodes, for "craton-hsm recover" and "craton-hsm restore".
maintenance: false

cluster:
  # Default: the name of the release. Change it only during a disaster recovery.
  name: ""
  # Cannot be changed after the cluster was created.
  tokenGroups: 3
  # The most tokens that can be created. Empty slots cost nothing.
  slots: 256

# The DNS domain of the Kubernetes cluster.
clusterDomain: cluster.local

clusterKey:
  # Secret with the entry cluster.key. Default: the key is generated.
  secret: ""

tls:
  # Further DNS names of the nodes, such as that of a load balancer.
  extraHosts: []
  # To use a CA of your own for the nodes, set this, and either nodeSecret or certManager. The Secret
  # has the CA's certificate and revocation list: ca.pem and ca.crl.
  trustSecret: ""
  # Secret with POD.pem and POD.key for each pod.
  nodeSecret: ""
  # To use a CA of your own for the operators: Secret with operators.pem and operators.crl.
  operatorSecret: ""
  # Disable the list of a CA that issues none. Its certificates then cannot be revoked.
  revocationLists:
    nodes: true
    operators: true
  # Needs cert-manager and its csi-driver.
  certManager:
    enabled: false
    # Use this issuer for nothing else: each of its certificates is accepted as that of a node.
    issuerRef:
      name: ""
      kind: Issuer
      group: cert-manager.io
    duration: 2160h

# The applications to register, as in a file for "craton-admin apply". A new cluster admits nobody. For example:
#   web:
#     interfaces: [vault]
#     credentials: ["jwt:k8s,sub=system:serviceaccount:web:web"]
#     grants: [{token: first, key: tls}]
# A Job registers them. It is repeated until their tokens and JWT issuers exist, and never revokes an application.
applications: {}

applyJob:
  # Secret with tls.crt and tls.key of a security officer, as whom the Job acts.
  # Default: the generated security officer.
  secret: ""

# admin.operators.roles: the roles of each group of operators. They are imported only when the
# cluster first starts. Afterwards, use `craton-admin operator grant` and `revoke`.
roles:
  - {group: ou=viewers, roles: [viewer]}
  - {group: ou=operators, roles: [operator]}
  - {group: ou=security-officers, roles: [security-officer]}
  - {group: ou=crypto-officers, roles: [crypto-officer]}
  - {group: ou=cluster-admins, roles: [cluster-admin]}
  - {group: ou=auditors, roles: [auditor]}
  - {group: ou=approvers, roles: [approver]}

console:
  enabled: true

# Further settings of node.conf (docs/reference/configuration.md), as nested maps. For example:
#   backup:
#     s3: {url: "https://s3.example.org", bucket: hsm, credentials-file: /etc/s3/credentials}
# They are stored in a ConfigMap: mount files with secrets through extraVolumes, with defaultMode 0440.
config: {}
extraVolumes: []
extraVolumeMounts: []

# Further JVM flags.
javaOptions: []

# Half of the memory limit is the heap, which determines how much tokens and sessions can hold. The
# rest is for direct buffers, classes, RocksDB and "kubectl exec". Give a node at least 2Gi.
# No CPU limit: a throttled leader loses its leadership.
resources:
  requests: {cpu: "1", memory: 2Gi}
  limits: {memory: 2Gi}

# Kubernetes does not allow changes to these settings after the installation.
persistence:
  # Default: the default storage class.
  storageClass: ""
  size: 10Gi

# How long a pod that is asked to stop waits until the cluster can do without it.
stopWaitSeconds: 300

services:
  client:
    type: ClusterIP
    annotations: {}
  admin:
    type: ClusterIP
    annotations: {}

networkPolicy:
  enabled: true
  # Each list contains NetworkPolicy peers. An empty list admits nobody.
  applications:
    - namespaceSelector: {}
      podSelector:
        matchLabels: {craton-hsm/client: "true"}
  # API and console. "kubectl port-forward" needs no entry.
  operators: []
  # Prometheus.
  monitoring: []
  # Where the servers in "config" are: backup storage, LDAP, OpenID Connect and audit collectors. The
  # nodes may connect to their ports. A NetworkPolicy cannot name hosts, so the default is anywhere.
  servers:
    - ipBlock: {cidr: 0.0.0.0/0}
    - ipBlock: {cidr: "::/0"}
    - namespaceSelector: {}
  # Further egress rules: for JWT issuers, devices, and providers that you add with craton-admin.
  extraEgress: []

# The provider for the Secrets Store CSI driver (docs/integrate/kubernetes-csi.md). The KMS plugin and
# the token signer are not in this chart: they must not depend on the cluster that they protect.
csiProvider:
  enabled: false
  # The certificate of the nodes' CA: --set-file csiProvider.ca=ca.pem
  ca: ""
  # HOST:PORT of each node. Default: the pods of this release.
  nodes: []
  # One of the driver's tokenRequests.
  audience: craton
  # It must allow hostPath volumes, and have the image's pull secrets.
  namespace: kube-system
  # Where the driver looks for providers.
  directory: /var/run/secrets-store-csi-providers
  resources:
    requests: {cpu: 50m, memory: 160Mi}
    limits: {memory: 384Mi}
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{operator: Exists}]

serviceMonitor:
  enabled: false
  # Secret of type kubernetes.io/tls with the certificate of an operator in the group "viewers".
  # Default: RELEASE-metrics.
  secret: ""
  interval: 30s
  labels: {}

# The alert rules, for the Prometheus Operator. They cover all clusters, so enable them in one release only.
prometheusRule:
  enabled: false
  labels: {}

# The dashboard, as a ConfigMap for Grafana's sidecar.
grafanaDashboard:
  enabled: false
  labels: {grafana_dashboard: "1"}

# "required" puts each pod on a machine of its own. Use "preferred" only for tests.
antiAffinity: required
nodeAffinity: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}

# On OpenShift, set all three to null.
podSecurityContext:
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
