/** The handbook's reference pages: kubectl, and how to read the scenes. */
import { withTranslations } from '../bundled.ts';
import type { PageTexts } from '../handbook-pages.ts';

export const english = {
  kubectl: {
    title: 'kubectl',
    sections: {
      basics: [
        'The basics',
        'Most commands have the form `kubectl VERB TYPE NAME`. `kubectl` reads the API server’s URL and your credentials from `~/.kube/config`. The examples use a Deployment named `web` and a pod named `hello`.',
        {
          pairs: [
            ['`-n kube-system`, `-A`', 'Use another namespace, or all namespaces.'],
            ['`-o wide`, `-o yaml`', 'Print more columns, or the whole object.'],
            ['`-l app=web`', 'Select objects by label.'],
            ['`--watch`', 'Keep printing changes until you press Ctrl+C.'],
            ['`--dry-run=client -o yaml`', 'Print a manifest instead of creating the object.'],
            ['`-v=6`', 'Show each HTTP request.'],
          ],
        },
      ],
      change: [
        'Create and change',
        {
          pairs: [
            ['`kubectl run hello --image=nginx:1.27`', 'Create a single pod.'],
            ['`kubectl create deployment web --image=nginx:1.27`', 'Create a Deployment.'],
            ['`kubectl scale deployment web --replicas=3`', 'Change the number of pods.'],
            ['`kubectl expose deployment web --port=80`', 'Create a Service for the pods.'],
            ['`kubectl set image deployment/web nginx=nginx:1.28`', 'Start a rolling update.'],
            ['`kubectl rollout undo deployment/web`', 'Roll back to the previous version.'],
            ['`kubectl apply -f guestbook/`', 'Create or update objects from manifests.'],
          ],
        },
      ],
      look: [
        'Inspect and troubleshoot',
        {
          pairs: [
            ['`kubectl get pods -o wide`', 'List pods with their status, IP address, and node.'],
            ['`kubectl describe pod hello`', 'Show details and recent Events. Start here when a pod doesn’t run.'],
            ['`kubectl logs hello`', 'Print a container’s output. After a crash, add `--previous`.'],
            ['`kubectl exec hello -- ls /`', 'Run a command in a container.'],
            ['`kubectl events`', 'List the namespace’s Events.'],
            ['`kubectl explain pod.spec`', 'Describe the fields of an object.'],
            ['`kubectl auth can-i create pods`', 'Check a permission.'],
          ],
        },
      ],
      nodes: [
        'Delete pods and maintain nodes',
        {
          pairs: [
            ['`kubectl delete pod hello`', 'Delete a pod.'],
            ['`kubectl cordon worker-1`', 'Stop scheduling new pods on a node.'],
            [
              '`kubectl drain worker-1 --ignore-daemonsets`',
              'Cordon the node and evict its pods. If a pod has an `emptyDir` volume, add `--delete-emptydir-data`.',
            ],
            ['`kubectl uncordon worker-1`', 'Allow new pods on the node again.'],
          ],
        },
      ],
    },
  },
  map: {
    title: 'Reading the map',
    sections: {
      cluster: [
        'The Cluster scene',
        'Every scene is drawn from the cluster’s live state. In the Cluster scene, each large box is a machine, and the boxes inside it are its components. Select anything to see what it does, or to inject a fault. A machine’s power button turns it off and on.',
        {
          pairs: [
            ['Icon and hue', 'The kind of component. They never say how it’s doing.'],
            ['A crown', 'The instance that’s in charge: the etcd leader, or the scheduler or controller manager that holds the Lease.'],
            ['Green', 'A pod that’s ready.'],
            ['Amber, red, or hatched', 'A fault or a failure. A label always says which one.'],
            ['A gray machine', 'It’s powered off.'],
            [
              'active · 14 s',
              'This instance holds the Lease, which expires in 14 seconds unless it’s renewed. The other instances are on standby.',
            ],
            ['term 2', 'The Raft term. It goes up with each election.'],
            [
              'Numbers in etcd',
              'The indexes of the newest entries in that member’s Raft log. A member that’s behind is missing the last ones.',
            ],
            ['Lines', 'The connections that carry requests to the API servers, and from there to etcd.'],
            ['The band', 'One etcd cluster, with a seat for each voting member. A cut link or a partition breaks the band.'],
            ['still active', 'This instance has lost its Lease, but works for up to 10 more seconds. Its border is dashed.'],
          ],
        },
      ],
      node: [
        'The Node scene',
        'The Node scene looks inside one node. Open it from the More menu above the scene. Follow it from the kubelet through the CRI to the container runtime, and then to each pod’s sandbox, containers, probes, and volumes. Select a container to see its state chart, which shows the stage that it’s in.',
      ],
      service: [
        'The Service scene',
        'The Service scene follows traffic from a client to the ClusterIP, through one node’s rules, to the pods. Compare the rules with the EndpointSlice. A rule that points to a pod that’s no longer listed there is marked as stale.',
      ],
      replay: [
        'Replays',
        'After a kubectl command that changes something, “Replay” in the terminal’s bar shows on the map what it caused, one sentence at a time.',
        '“Every hop” opens a sequence diagram, and so does “Every message” in the replay of an election. Each component has a lane, time runs downward, and each arrow is a message that was really sent. Step through it with the Left and Right arrow keys.',
      ],
    },
  },
} satisfies Record<string, PageTexts>;

export const HANDBOOK_REFERENCE = withTranslations(
  english,
  import.meta.glob('../*/handbook-reference.ts', { import: 'translation', eager: true }),
);
