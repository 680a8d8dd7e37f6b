# These are the values that have an effect in this lab. Helm's notes name any others that you set.
ipam:
  # cluster-pool takes the nodes' ranges from the pool below. kubernetes uses each Node's podCIDR.
  mode: cluster-pool
  operator:
    # With this default, the lab uses the range that kubeadm init was given, if there is one.
    clusterPoolIPv4PodCIDRList: ['10.0.0.0/8']
    clusterPoolIPv4MaskSize: 24
# tunnel or native. A tunnel's UDP port has to be open on every node.
routingMode: tunnel
# vxlan or geneve. Their default ports are 8472 and 6081.
tunnelProtocol: vxlan
tunnelPort: 0
# Older releases use this instead: vxlan, geneve or disabled.
tunnel: ''
# Whether the agents route Service traffic, so that the cluster doesn't need kube-proxy.
kubeProxyReplacement: false
# The API server's address, which Cilium needs without kube-proxy. "auto" reads it from cluster-info.
k8sServiceHost: ''
k8sServicePort: ''
# default or never
policyEnforcementMode: default
rollOutCiliumPods: false
cni:
  binPath: /opt/cni/bin
  confPath: /etc/cni/net.d
  # Whether the agent renames the configuration files of other plugins.
  exclusive: true
  # Whether the agent removes its configuration file when it stops.
  uninstall: false
operator:
  replicas: 2
envoy:
  enabled: true
# The pods start, but the lab records no flows.
hubble:
  relay:
    enabled: false
  ui:
    enabled: false
