/** Short explanations of machines, components, links and kinds, for beginners. */
import { defineTexts } from '../active-language.svelte.ts';

const balancer = 'Gives all API servers one IP address, and forwards each connection to one that it considers healthy.';

export const english = {
  components: {
    'kube-apiserver':
      'Serves the Kubernetes API to kubectl, the controllers, the scheduler and the kubelets. It’s the only component that talks to etcd.',
    'kube-scheduler': 'Chooses a node for each new pod and saves that choice in the pod’s spec. It doesn’t start anything itself.',
    'cloud-controller-manager':
      'Runs the controllers that call the cloud API. They create load balancers and routes, label new nodes, and delete nodes whose machines are gone.',
    'lab-cloud': 'The simulated cloud provider, which isn’t part of Kubernetes. It manages machines, routes and load balancers.',
    'kube-controller-manager': 'Runs the controllers. Each is a control loop that moves the current state toward the desired state.',
    etcd: 'The replicated key-value store for the cluster state. API servers are the only components that talk to it.',
    kubelet:
      'The node agent. It watches for pods assigned to this node, runs them through the container runtime, and reports their status.',
    containerd: 'The container runtime. It pulls images, and starts and stops containers for the kubelet.',
    'kube-proxy': 'Writes the rules that route Service traffic from this node to pods. Traffic doesn’t pass through kube-proxy itself.',
    'load-balancer': balancer,
    haproxy: 'A load balancer. It checks its backends, and forwards each connection to one that’s up.',
    keepalived:
      'Keeps a virtual IP on one of several machines. If that machine stops sending VRRP advertisements, another takes the address.',
    'kube-vip': 'Keeps a virtual IP on the control plane node that holds its Lease.',
    coredns: 'The cluster’s DNS server. It resolves Service names to IP addresses.',
    'kube-flannel': 'The pod network add-on. It lets pods on all nodes reach each other by IP address.',
  },
  /** The purpose of each machine role. */
  machines: {
    'control-plane':
      'A control plane node. It runs the API server, scheduler and controller manager, plus an etcd member in the stacked topology.',
    etcd: 'A dedicated host for one etcd member. Its only clients are the API servers.',
    worker: 'A worker node. It runs the pods that the scheduler assigns to it.',
    'load-balancer': balancer,
    host: 'A machine that started with only a shell, ssh, systemd and apt. Log in with ssh to install components.',
    workstation: 'Your computer, where the terminal runs. It isn’t a node. kubectl reaches the API servers through the load balancer.',
  },
  /** The traffic on each kind of link between machines. */
  links: {
    station: 'Carries kubectl’s requests on their way to an API server.',
    backend: 'The load balancer forwards connections to this API server, and checks its health every two seconds.',
    worker: 'The kubelet and kube-proxy reach the API servers through the load balancer.',
    spare: 'Carries no API requests now, because clients connect to another machine.',
    raft: 'Connects two etcd members. The leader sends writes and heartbeats, and followers acknowledge them.',
    store: 'The API server reads from and writes to this etcd member.',
    kubelet: 'The API server connects to the kubelet for logs and exec.',
    pods: 'Carries traffic between the pods on these two nodes.',
    nothing: 'These two machines rarely communicate.',
  },
  /** The purpose of a connection between components. */
  about: {
    cloud: 'machines, routes, load balancers',
    door: 'to reach an API server',
    asks: 'watches, reports status',
    stores: 'reads, writes',
    watches: 'watches, writes',
    raft: 'Raft: replicates writes',
    containers: 'starts and stops containers',
    connections: 'forwards connections',
  },
  /** The purpose of each kind of object. */
  kinds: {
    Pod: 'One or more containers that run on one node, and share an IP address and volumes.',
    Deployment: 'Keeps a set number of identical pods running, and rolls out changes to their template.',
    ReplicaSet: 'Keeps a set number of replicas running. A Deployment creates one for each revision.',
    StatefulSet: 'Runs pods with stable names and their own storage, and starts and stops them in order.',
    DaemonSet: 'Runs one pod on every eligible node.',
    Job: 'Runs pods until their task is complete.',
    CronJob: 'Creates Jobs on a schedule.',
    Service: 'A stable name and IP address for the ready pods that match its selector.',
    EndpointSlice: 'Lists the IP addresses of a Service’s pods. kube-proxy builds its rules from it.',
    Endpoints: 'Lists the IP addresses of a Service’s pods. EndpointSlices have replaced it.',
    Ingress: 'Routes HTTP traffic to Services by host and path. It needs an ingress controller.',
    NetworkPolicy: 'Defines which traffic is allowed to and from pods. The network plugin enforces it.',
    ConfigMap: 'Configuration that pods read as files or environment variables.',
    Secret: 'Like a ConfigMap, but for sensitive data. Its values are base64-encoded, which isn’t encryption.',
    PersistentVolumeClaim: 'A request for storage that outlives pods.',
    PersistentVolume: 'A piece of storage that can be bound to a claim.',
    StorageClass: 'Defines how volumes are provisioned for claims.',
    VolumeAttachment: 'Asks a storage driver to attach a disk to a node, and records whether it has.',
    Namespace: 'A scope for names. It doesn’t isolate network traffic. Deleting it deletes its objects.',
    Node: 'A machine in the cluster. Its kubelet reports its status, and the node controller monitors it.',
    ServiceAccount: 'The identity that a pod uses to call the API server.',
    Role: 'A set of permissions in one namespace. A RoleBinding grants them.',
    ClusterRole: 'A set of permissions. A RoleBinding grants them in one namespace, and a ClusterRoleBinding grants them cluster-wide.',
    RoleBinding: 'Grants a role to users, groups or service accounts in one namespace.',
    ClusterRoleBinding: 'Grants a ClusterRole to users, groups or service accounts cluster-wide.',
    Event: 'Records something that a component did or failed to do. Events expire after an hour.',
    Lease: 'A lock that expires unless it’s renewed. Leases are used for leader election and node heartbeats.',
    HorizontalPodAutoscaler: 'Scales a workload based on metrics such as CPU usage.',
    ResourceQuota: 'Limits the total resources that a namespace can use.',
    LimitRange: 'Sets defaults and bounds for resource requests and limits in a namespace.',
    PodDisruptionBudget: 'Limits how many pods can be evicted at once, for example during a drain.',
    CustomResourceDefinition: 'Adds a new resource type to the API.',
  },
};

export const explanationTexts = defineTexts('explanations', english);
