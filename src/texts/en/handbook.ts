/** The texts around the handbook's pages, and the labels of its diagrams. A line break in a label starts a new line. */
import { withTranslations } from '../bundled.ts';

export const english = {
  contents: 'Contents',
  glossary: 'Glossary',
  all: 'Everything on one page',
  print: 'Print',
  course: 'Courses often say',
  exact: 'More precisely',
  lessons: 'Try it:',
  docs: 'Official docs:',
  more: 'Read more',
  next: 'Next:',
  results: (count: number, query: string) => `${count === 0 ? 'No' : count} ${count === 1 ? 'result' : 'results'} for “${query}”`,
  /** Stop words, which the search ignores in a query. */
  fillers: 'a an and are can do does for how i in is it of the to what when where which who why',
  searching: 'Searching…',
  kinds: { lesson: 'Lesson', task: 'Practice task' },
  noResults: 'Check the spelling, or try a shorter word.',
  unknown: 'That page doesn’t exist, so you’re seeing the handbook’s first page.',
  made: 'This handbook was written by a language model. It describes Kubernetes 1.37.',
  liveFigure: 'Try the live figure',
  labels: { write: '1. Write', replicate: '2. Replicate', acknowledge: '3. Confirm', commit: 'leader: 4. Commit', respond: '5. Respond' },
  /** The figures' text alternatives. */
  figures: {
    components:
      'kubectl and a worker node connect to the API server on a control plane node. That node also runs the scheduler, the controller managers and etcd. Both nodes run a kubelet, containerd and kube-proxy.',
    stacked:
      'kubectl and three worker nodes connect through a load balancer to three control plane nodes. Each of those runs an API server, a scheduler, a controller manager and an etcd member.',
    external:
      'kubectl and three worker nodes connect through a load balancer to three control plane nodes. Their API servers use an etcd cluster on three other hosts.',
    raft: 'The API server sends a write to the etcd leader, which replicates it to two followers. One confirms it, so the leader commits it and responds.',
  },
};

export const HANDBOOK_TEXTS = withTranslations(english, import.meta.glob('../*/handbook.ts', { import: 'translation', eager: true }));
