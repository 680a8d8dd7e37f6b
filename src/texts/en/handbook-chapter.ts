/** The handbook's chapter on the architecture of Kubernetes. `../handbook-reading.ts` has each section's links. */
import { withTranslations } from '../bundled.ts';
import type { PageTexts } from '../handbook-pages.ts';

export const english = {
  cluster: {
    title: 'The cluster',
    sections: {
      parts: [
        'Control plane and nodes',
        'A Kubernetes cluster is a group of machines, called **nodes**, that run your applications in containers. The **control plane** manages the cluster. Each of its components has one role: the API server handles requests, etcd stores the state, the scheduler picks nodes, and the controllers make changes happen.',
        {
          figure: 'components',
          caption: 'The components of a cluster. Users and components connect to the API server, and only the API server connects to etcd.',
        },
      ],
      nodes: [
        'Two kinds of nodes',
        'A **control plane node** runs the control plane components. A **worker node** runs your workloads. A cluster has one control plane, even if several nodes share that job.',
        'With kubeadm, the standard setup tool, control plane nodes also run a container runtime, the kubelet, and kube-proxy. That’s because the control plane components themselves run in pods.',
        {
          course: 'A cluster has one or more control plane nodes. Worker nodes are optional.',
          exact:
            'Pods need a node, but it can be a control plane node. kubeadm puts a taint on those nodes to keep ordinary pods away. Remove it, and a single machine is a complete cluster. Production clusters use separate worker nodes.',
        },
      ],
      access: [
        'Three ways in',
        'You manage a cluster by sending requests to the API server, in one of three ways:',
        {
          list: [
            'A **command-line interface** (CLI), usually `kubectl`',
            'A **web UI**, such as a dashboard',
            'The **API** itself, from `curl` or your own code',
          ],
        },
        'All three use the same **RESTful API**. Each object has a URL, such as `/api/v1/namespaces/default/pods/web`. `GET` reads it, `PUT` and `PATCH` change it, and `DELETE` removes it. `POST` to the collection creates one.',
      ],
      state: [
        'Desired state and current state',
        'Kubernetes is **declarative**: you describe the result, often in a YAML manifest, and the cluster works out the steps. An object’s `spec` holds your **desired state**. Its `status` holds the **current state**, as the components last reported it.',
        'So when `kubectl` prints `created`, your application may not be running yet. Your desired state is saved, and the components keep working toward it. The same process repairs failures later, which is called **self-healing**.',
      ],
    },
  },
  'control-plane': {
    title: 'The control plane',
    sections: {
      'api-server': [
        'API server',
        'The API server (`kube-apiserver`) receives every request, from users and from other components. It reads the current state from etcd, executes the request, and saves the result in etcd. A write goes through five stages:',
        {
          steps: [
            '**Authentication** works out who you are, from a certificate or a token.',
            '**Authorization** checks your permissions, usually with role-based access control (RBAC).',
            '**Admission control** can modify the object or reject it.',
            '**Validation** checks every field. Admission control then gets a last chance to say no.',
            'The object is saved in etcd. If someone else changed it in the meantime, an update with the old `resourceVersion` fails with a conflict.',
          ],
        },
        '**Only the API server talks to etcd.** The other components open a **watch** on the API server, which streams each change to them. The API server keeps no state of its own, so you can run several.',
        {
          course: 'The API server reads the cluster’s state from etcd for every request.',
          exact: 'It serves watches and many lists from an in-memory cache that follows etcd. Every write does go to etcd.',
        },
      ],
      scheduler: [
        'Scheduler',
        'The scheduler (`kube-scheduler`) assigns pods to nodes. It watches for pods that have no node, and handles each in three steps:',
        {
          steps: [
            '**Filter** out the nodes that don’t fit, for example because of resource requests, a node selector, or a taint.',
            '**Score** the remaining nodes and pick the best.',
            '**Bind** the pod, which sets its `spec.nodeName` through the API server.',
          ],
        },
        'The scheduler never starts a container. The chosen node’s kubelet does that. If no node fits, the pod stays `Pending`, unless the scheduler can make room by preempting pods with a lower priority.',
      ],
      controllers: [
        'Controller manager',
        'The controller manager (`kube-controller-manager`) runs dozens of **controllers** in one process. Each is a **control loop** that moves the current state toward the desired state.',
        {
          pairs: [
            [
              'Deployment controller',
              'Creates a ReplicaSet for each version of the pod template, and scales the ReplicaSets during a rolling update.',
            ],
            ['ReplicaSet controller', 'Creates or deletes pods until their number matches `replicas`.'],
            ['Node controller', 'Notices when a node stops reporting, and marks it as unreachable.'],
            ['EndpointSlice controller', 'Lists the pods behind each Service.'],
          ],
        },
        'Controllers don’t call each other. One writes an object, and the next one sees it through its watch.',
      ],
      cloud: [
        'Cloud controller manager',
        'The cloud controller manager (`cloud-controller-manager`) runs the controllers that need a cloud provider’s API. A cluster outside a cloud usually doesn’t have one.',
        {
          pairs: [
            ['Nodes', 'It adds each machine’s zone and IP addresses, and deletes the Node object when the machine no longer exists.'],
            ['Routes', 'It sets up the provider’s network so that pods on different nodes can reach each other.'],
            ['Load balancers', 'It creates one for each Service of type `LoadBalancer`.'],
          ],
        },
        {
          course: 'The cloud controller manager also manages storage volumes.',
          exact: 'Today, separate Container Storage Interface (CSI) drivers do that.',
        },
      ],
    },
  },
  etcd: {
    title: 'etcd and Raft',
    sections: {
      contents: [
        'What etcd stores',
        'etcd is a distributed **key-value store** that holds the cluster’s state. It’s a separate open source project, written in Go. Each API object is one key, such as `/registry/pods/default/web`.',
        'That includes configuration: **ConfigMaps**, **Secrets**, and the **subnets** from which each node’s pods get their IP addresses.',
        'etcd holds **no application data**. Your database’s rows, your images, and your logs are in volumes, registries, and files on the nodes. A backup of etcd doesn’t include them.',
        {
          course: 'etcd stores the cluster state, and also subnets, ConfigMaps, and Secrets.',
          exact:
            'They’re all ordinary API objects or fields. A node’s subnet is `spec.podCIDR` in its Node object. Secrets aren’t encrypted unless you turn on **encryption at rest**. The base64 that you see in the API is only an encoding.',
        },
      ],
      raft: [
        'Leader and followers',
        'An etcd cluster usually has three or five **members**, each with a full copy of the data. They stay consistent by using **Raft**, a **consensus algorithm**. One member is the **leader**, and the other members are **followers**.',
        {
          figure: 'raft',
          caption: 'A write is committed as soon as a majority has it on disk. Here, the leader and one follower are enough.',
        },
        'A client can connect to any member. A follower forwards writes to the leader, which puts them in order.',
      ],
      election: [
        'Leader election',
        'When the leader fails, the others elect a new one:',
        {
          steps: [
            'The leader’s **heartbeats**, normally one every 100 ms, stop arriving.',
            'After a random timeout of one to two seconds by default, a follower becomes a **candidate** and asks for votes in a new **term**.',
            'Each member votes once per term, and only for a candidate whose log is at least as up to date as its own.',
            'The candidate with a majority becomes the leader. If the vote is split, the members try again.',
          ],
        },
        'No committed write is lost. A write that was on its way to the old leader can time out, and the client has to retry it. The old leader rejoins as a follower.',
      ],
      quorum: [
        'Quorum',
        'A **quorum** is more than half of all members, including those that are down. Two groups can’t both have one, which prevents split brain. An even number of members tolerates no more failures than the odd number below it.',
        {
          table: [
            ['Members', 'Quorum', 'Failures tolerated'],
            ['1', '1', '0'],
            ['2', '2', '0'],
            ['3', '2', '1'],
            ['4', '3', '1'],
            ['5', '3', '2'],
          ],
        },
        'Without a quorum, etcd can’t commit writes or serve linearizable reads, so most `kubectl` commands fail. Running pods keep running, but Kubernetes can’t schedule, scale, or replace any.',
      ],
      operations: [
        'History and backups',
        'Each change gets a new **revision**, and etcd keeps the older values. **Compaction** discards them. By default, the API server requests it every five minutes.',
        'Replication isn’t a backup, because a mistaken delete reaches every member. Back up with `etcdctl snapshot save`, and restore with `etcdutl snapshot restore`. On a kubeadm node, `etcdctl` needs `--cacert`, `--cert`, and `--key`, with files from `/etc/kubernetes/pki/etcd`.',
      ],
    },
  },
  availability: {
    title: 'High availability',
    sections: {
      replicas: [
        'Several control plane nodes',
        'If the only control plane node fails, running pods keep running, but you can’t change anything and the cluster can’t replace lost pods. Several control plane nodes, usually three, provide **high availability** (HA).',
        'Clients and worker nodes reach the API servers through a **load balancer**. It typically needs about 10 seconds to notice a lost node, and some requests hang or fail until then. It has to be highly available too, or it’s a single point of failure.',
      ],
      active: [
        'Which instance is active?',
        {
          course:
            'Only one control plane node is active, and the others stay in sync. If a course quiz asks, this is the answer that it expects.',
          exact: 'Each component has its own election, so the active instances can be on different nodes.',
        },
        {
          pairs: [
            ['API server', 'All instances handle requests at the same time.'],
            [
              'Scheduler and controller manager',
              'Each uses **leader election**. One instance holds a Lease and does the work. If it stops renewing the Lease for 15 seconds, a standby instance takes over. An old holder that resumes after a hang keeps working for about 10 seconds, and then exits.',
            ],
            ['etcd', 'All members store the data. Raft elects one leader, which orders the writes.'],
          ],
        },
      ],
      stacked: [
        'Stacked etcd topology',
        'In the **stacked** topology, etcd runs on the control plane nodes. It’s the default in kubeadm, and HA needs three machines. The drawback is that etcd members fail with their nodes: one failure costs you both an API server and a member.',
        {
          figure: 'stacked',
          caption: 'Stacked etcd. Each API server uses the member on its own node, and the members replicate with Raft.',
        },
      ],
      external: [
        'External etcd topology',
        'In the **external** topology, etcd has its own hosts. That lowers the risk, because losing a control plane node doesn’t affect etcd. It also raises the cost: you need twice as many machines, and you have to set up etcd yourself.',
        { figure: 'external', caption: 'External etcd. Every API server can use every member.' },
      ],
    },
  },
  nodes: {
    title: 'Nodes and networking',
    sections: {
      kubelet: [
        'kubelet',
        'The kubelet is the agent on every node. It watches the API server for pods that are assigned to its node, runs them, and reports their status.',
        'It restarts a container that exits, if the pod’s `restartPolicy` says so. It also runs the probes. A failing **liveness probe** restarts the container, and a failing **readiness probe** stops Service traffic to the pod.',
        'The kubelet also runs **static pods** from the files in `/etc/kubernetes/manifests`. That’s how kubeadm starts the control plane before there’s an API server.',
      ],
      runtime: [
        'Container runtime',
        'A **pod** is one or more containers that share a network and volumes. The kubelet doesn’t run them itself. It calls a **container runtime**, such as containerd or CRI-O, through the Container Runtime Interface (**CRI**).',
        {
          steps: [
            'The runtime creates the pod’s **sandbox**.',
            'It calls a **CNI** plugin, which gives the sandbox an IP address.',
            'It pulls the images and starts the containers.',
          ],
        },
        {
          course: 'Docker is one of the container runtimes.',
          exact:
            'Docker Engine doesn’t implement the CRI. Since Kubernetes 1.24, it needs the separate adapter cri-dockerd. Images built with Docker work with every runtime.',
        },
      ],
      'kube-proxy': [
        'kube-proxy and Services',
        'Pods come and go, and so do their IP addresses. A **Service** gives the pods that match its selector one stable address, the **ClusterIP**. Its **EndpointSlices** list those pods and whether each is ready.',
        'kube-proxy runs on every node and watches both kinds of objects. It maintains the rules that route Service traffic to pods, by default with iptables.',
        {
          course: 'kube-proxy forwards traffic to the pods.',
          exact:
            'It only writes the rules, and the kernel forwards the packets. If kube-proxy stops, the rules keep working but go stale. Some network plugins replace kube-proxy.',
        },
      ],
      network: [
        'Four kinds of traffic',
        {
          pairs: [
            ['Container to container', 'The containers of a pod reach each other on `localhost`.'],
            ['Pod to pod', 'Every pod has its own IP address and can reach every other pod, unless a NetworkPolicy forbids it.'],
            ['Pod to Service', 'A rule on the client’s node replaces the ClusterIP with a ready pod’s IP address.'],
            [
              'External to Service',
              'Traffic enters through a `NodePort` or `LoadBalancer` Service, or through an Ingress or the Gateway API.',
            ],
          ],
        },
      ],
      failure: [
        'When a node fails',
        {
          steps: [
            'The kubelet stops renewing its node’s Lease, which it normally does every 10 seconds.',
            'After 50 seconds (40 before Kubernetes 1.32), the node controller marks the node as unreachable. `kubectl` shows `NotReady`.',
            'By default, pods tolerate that for five minutes. Then they’re **evicted**.',
            'ReplicaSets and Jobs create replacements on other nodes, but a StatefulSet waits until its old pod is gone. A pod never moves, and a pod without a controller isn’t replaced.',
          ],
        },
      ],
    },
  },
  'add-ons': {
    title: 'Add-ons',
    sections: {
      dns: [
        'DNS and the pod network',
        'An **add-on** provides a cluster feature that isn’t built into the core components. It runs in ordinary pods, often in the `kube-system` namespace.',
        'DNS is an add-on, usually CoreDNS. It resolves a Service name such as `web.default.svc.cluster.local` to the ClusterIP. If it’s down, names fail but IP addresses still work.',
        {
          course: 'Add-ons are optional extras.',
          exact:
            'You need two of them. Without a network plugin, nodes stay `NotReady`. Without DNS, most applications can’t find each other.',
        },
      ],
      dashboard: [
        'Dashboard',
        'A dashboard is an add-on that provides a web UI. It’s an API client like any other. The original Kubernetes Dashboard project is archived, and the docs now recommend Headlamp.',
      ],
      monitoring: [
        'Monitoring',
        'Monitoring is an add-on. metrics-server collects current CPU and memory usage from the kubelets, for `kubectl top` and autoscaling. To keep a history, you need a system such as Prometheus.',
      ],
      logging: [
        'Logging',
        '`kubectl logs` reads files on the pod’s node, and those are deleted with the pod. Cluster-level logging is an add-on: an agent on each node copies the logs to a central store.',
      ],
    },
  },
} satisfies Record<string, PageTexts>;

export const HANDBOOK_CHAPTER = withTranslations(
  english,
  import.meta.glob('../*/handbook-chapter.ts', { import: 'translation', eager: true }),
);
