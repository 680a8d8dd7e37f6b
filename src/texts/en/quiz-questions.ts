/** The quiz questions in English. `src/ui/features/course/quiz/questions.ts` has their order and their answers. */
import { withTranslations } from '../bundled.ts';

export const english = {
  clients: {
    ask: 'How do `kubectl` and a web UI manage a cluster?',
    choices: {
      etcd: 'Both read and write keys in etcd',
      kubelet: 'Both send commands to each node’s kubelet',
      rest: 'Both call the API server’s REST API',
      wrapper: 'The web UI runs `kubectl`, which uses SSH',
    },
    why: 'The CLI, the web UI, and your own scripts are all clients of one RESTful API. The API server checks their requests in the same way.',
  },
  'request-stages': {
    ask: 'In which order does the API server check a request to create a pod?',
    choices: {
      'authz-authn-admission': 'Authorization, authentication, admission control',
      'authn-authz-admission': 'Authentication, authorization, admission control',
      'admission-authn-authz': 'Admission control, authentication, authorization',
      'authn-admission-authz': 'Authentication, admission control, authorization',
    },
    why: 'Authentication works out who you are. Authorization checks your permissions. Admission control can then modify or reject the object before it’s saved.',
  },
  'etcd-client': {
    ask: 'Which Kubernetes components connect to etcd?',
    choices: {
      apiserver: 'Only the API server',
      scheduler: 'The API server and the scheduler',
      'control-plane': 'All control plane components',
      controllers: 'Only the controller manager',
    },
    why: 'The scheduler, the controllers, and the kubelets read and change the cluster state through the API server, which checks every request.',
  },
  'scheduler-job': {
    ask: 'The scheduler has picked a node for a new pod. What does it do next?',
    choices: {
      calls: 'It sends the pod to that node’s kubelet',
      starts: 'It tells the container runtime to pull the image',
      writes: 'It writes the node’s name to etcd',
      binds: 'It sends a binding to the API server',
    },
    why: 'The binding sets the pod’s `spec.nodeName`. The kubelet on that node watches the API server, sees the pod, and starts it.',
  },
  'deleted-pod': {
    ask: 'You delete one of a Deployment’s three pods. Which component creates the replacement?',
    choices: {
      kubelet: 'The kubelet on the deleted pod’s node',
      replicaset: 'The ReplicaSet controller',
      scheduler: 'The scheduler',
      apiserver: 'The API server',
    },
    why: 'The ReplicaSet controller runs a control loop in the controller manager. The desired state is three pods and the current state is two, so it creates one.',
  },
  'etcd-contents': {
    ask: 'Which of these is **not** stored in etcd?',
    choices: {
      subnet: 'The pod subnet of each node',
      configmap: 'The settings in a ConfigMap',
      status: 'The status of a running database pod',
      rows: 'The rows of your app’s database',
    },
    why: 'etcd holds the cluster state: API objects with their spec and status. Application data is in volumes or external services, and needs its own backup.',
  },
  'secret-storage': {
    ask: 'By default, how is a Secret’s value stored in etcd?',
    choices: {
      unencrypted: 'Unencrypted, so anyone with access to etcd can read it',
      encrypted: 'Encrypted with the key of the cluster’s CA',
      hashed: 'As a hash, so nobody can recover the value',
      absent: 'It isn’t, because the value stays on the nodes',
    },
    why: 'The API shows the value in base64, which is an encoding and not encryption. To protect it in etcd, you have to turn on encryption at rest.',
  },
  'control-plane-node': {
    ask: 'In a kubeadm cluster, which node components also run on a control plane node?',
    choices: {
      none: 'None, because the node components run only on worker nodes',
      kubelet: 'The kubelet, but no container runtime',
      all: 'The kubelet, kube-proxy, and a container runtime',
      proxy: 'kube-proxy, but no kubelet',
    },
    why: 'A control plane node is a node like any other. Its kubelet and container runtime run the control plane components as static pods.',
  },
  raft: {
    ask: 'What does etcd use Raft for?',
    choices: {
      encryption: 'To encrypt the traffic between its members',
      consensus: 'To agree on the order of writes',
      sharding: 'To split the keys among its members',
      backup: 'To take regular backups',
    },
    why: 'Raft is a consensus algorithm. The leader replicates each write to the followers, and commits it when a majority has stored it. Every member holds all keys.',
  },
  'leader-fails': {
    ask: 'The leader of a three-member etcd cluster loses power. What happens?',
    choices: {
      apiserver: 'The API server appoints a new leader',
      readonly: 'etcd is read-only until the leader returns',
      restore: 'You have to restore a snapshot',
      election: 'The two followers elect a new leader',
    },
    why: 'The followers stop receiving heartbeats and hold a leader election. Two of three members are a quorum, so writes resume within seconds.',
  },
  'five-members': {
    ask: 'An etcd cluster has five members. How many can fail without stopping writes?',
    choices: { one: 'One', two: 'Two', three: 'Three', four: 'Four' },
    why: 'A write needs a quorum, which is more than half of all members. The quorum of five is three, so two members can fail.',
  },
  'no-quorum': {
    ask: 'etcd has lost its quorum. What still works?',
    choices: {
      pods: 'Running pods keep serving traffic',
      scale: 'You can scale a Deployment',
      schedule: 'The scheduler assigns pending pods',
      replace: 'A failed node’s pods are replaced',
    },
    why: 'Running containers and existing Service rules don’t need the control plane. Scaling, scheduling, and replacing pods all need a write to etcd.',
  },
  'all-active': {
    ask: 'A cluster has three control plane nodes. Which component is active on all three at once?',
    choices: {
      scheduler: 'kube-scheduler',
      controllers: 'kube-controller-manager',
      apiserver: 'kube-apiserver',
      cloud: 'cloud-controller-manager',
    },
    why: 'Every API server handles requests. The other three use leader election, so one instance of each is active. Courses often shorten this to “only one control plane node is active.”',
  },
  'stacked-failure': {
    ask: 'In the stacked etcd topology, one of three control plane nodes fails. What does the cluster lose?',
    choices: {
      both: 'One API server and one etcd member',
      apiserver: 'One API server, but no etcd member',
      data: 'A third of the keys in etcd',
      quorum: 'Its quorum, until the node returns',
    },
    why: 'Stacked etcd runs on the control plane nodes, so both fail together. The other two members have all the data and are still a quorum.',
  },
  'external-hosts': {
    ask: 'You use kubeadm to set up a highly available control plane with external etcd. How many hosts do you need, including the etcd hosts?',
    choices: { two: 'At least two', three: 'At least three', six: 'At least six', nine: 'At least nine' },
    why: 'The kubeadm docs call for three control plane nodes and three etcd hosts. That’s twice as many as the stacked topology, but a failed host affects only one of the two groups.',
  },
  'runtime-interface': {
    ask: 'Which interface does the kubelet use to start a container?',
    choices: {
      cni: 'The Container Network Interface (CNI)',
      csi: 'The Container Storage Interface (CSI)',
      cri: 'The Container Runtime Interface (CRI)',
      docker: 'The Docker Engine API',
    },
    why: 'The kubelet calls a container runtime, such as containerd, through the CRI. The runtime then uses a CNI plugin to set up the pod’s network.',
  },
  'container-restart': {
    ask: 'A container crashes in a pod with `restartPolicy: Always`. Which component decides to restart it?',
    choices: { kubelet: 'The kubelet', replicaset: 'The ReplicaSet controller', scheduler: 'The scheduler', proxy: 'kube-proxy' },
    why: 'The kubelet restarts the container in the same pod, on the same node. It doesn’t need the control plane for that.',
  },
  'unreachable-node': {
    ask: 'A worker node loses power. With default settings, what happens to a Deployment’s pods on it?',
    choices: {
      moved: 'They move to another node and keep their names',
      seconds: 'They’re replaced as soon as the node is `NotReady`',
      never: 'They stay until you delete the node',
      minutes: 'They’re replaced after about six minutes',
    },
    why: 'The node becomes `NotReady` after about 50 seconds. Its pods tolerate that for five more minutes. Then they’re evicted, and the ReplicaSet creates new ones.',
  },
  'kube-proxy-job': {
    ask: 'What does kube-proxy do in its default mode on Linux?',
    choices: {
      forwards: 'It accepts each Service connection and forwards the bytes',
      rules: 'It writes the rules that route Service traffic to pods',
      addresses: 'It assigns an IP address to each new pod',
      names: 'It resolves Service names to cluster IPs',
    },
    why: 'kube-proxy watches Services and EndpointSlices, and updates the node’s iptables rules. The kernel forwards the packets, even while kube-proxy is down.',
  },
  'no-dns': {
    ask: 'All CoreDNS pods are down. What stops working for your pods?',
    choices: {
      names: 'Connecting to a Service by its name',
      'cluster-ip': 'Connecting to a Service by its cluster IP',
      'pod-ip': 'Connecting to another pod by its IP address',
      start: 'Starting new containers',
    },
    why: 'Cluster DNS only turns names into IP addresses. The pod network and the Service rules work without it.',
  },
  'add-on': {
    ask: 'Which of these is an add-on, and not a core component?',
    choices: {
      controllers: 'kube-controller-manager',
      kubelet: 'kubelet',
      'metrics-server': 'metrics-server',
      scheduler: 'kube-scheduler',
    },
    why: 'Monitoring, logging, a dashboard, and even DNS are add-ons that run as ordinary pods. Without metrics-server, `kubectl top` fails.',
  },
  'cloud-load-balancer': {
    ask: 'You create a Service of type `LoadBalancer` in a cloud. Which component requests the load balancer from the provider?',
    choices: {
      proxy: 'kube-proxy on each node',
      apiserver: 'The API server',
      ingress: 'The cluster’s ingress controller',
      cloud: 'The cloud controller manager',
    },
    why: 'The cloud controller manager calls the provider’s API for load balancers, routes, and nodes. Without such a controller, the external IP stays `<pending>`.',
  },
};

export const QUIZ_QUESTIONS = withTranslations(english, import.meta.glob('../*/quiz-questions.ts', { import: 'translation', eager: true }));
