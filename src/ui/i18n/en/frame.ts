/** What the frame of the page says: views, header, looks, notices, another tab. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  title: 'Tabernetes, a Kubernetes cluster in this tab',
  views: {
    learn: 'Learn',
    practice: 'Practice',
    map: 'Map',
    dashboard: 'Dashboard',
    etcd: 'etcd',
    files: 'Files',
    help: 'Help',
    task: 'Task',
    exam: 'Exam',
    compare: 'Compare',
    handbook: 'Handbook',
    terminal: 'Terminal',
    editor: 'Editor',
    label: 'Views',
  },
  replays: { election: 'Election replay', request: 'Request replay' },
  head: {
    skip: 'Skip to main content',
    settings: 'Settings',
    elsewhere: 'Open in another tab',
    readonly: 'read-only',
    wholeLab: 'Open the full lab',
    simulated: 'Simulated Kubernetes',
    mixed: (versions: string) => `${versions} (mixed)`,
  },
  lessons: {
    start: 'Start lesson 1',
    about: 'Related lesson',
    invitation: 'Learn Kubernetes by breaking and repairing this simulated cluster.',
    basics: 'New to Kubernetes? Start with the basics',
    notOpened: (reason: string) => `Couldn’t open the lesson: ${reason}`,
  },
  panel: {
    label: 'Side panel',
    tabs: 'Panels',
    close: 'Close the panel',
    readOnly: 'This lab is read-only.',
  },
  notLoaded: (reason: string) => `Couldn’t load this part of the page. ${reason}`,
  missingFile: (name: string | undefined) =>
    `The browser couldn’t download ${name ? `the file \`${name}\`` : 'one of the lab’s files'}. The network or the server may be down.`,
  reloadAdvice: 'If the lab was updated, reload the page. Your stored clusters are kept.',
  reload: 'Reload',
  looks: {
    open: 'Appearance and language',
    theme: 'Theme',
    themes: { auto: 'System', light: 'Light', dark: 'Dark' },
    looks: 'Contrast and size',
    names: { normal: 'Normal', contrast: 'High contrast', projector: 'Projector: high contrast, large text' },
    language: 'Language',
    notLoaded: (language: string, reason: string) => `Couldn’t switch to ${language}. ${reason}`,
  },
  notices: {
    starting: 'The lab is starting…',
    boots: (first: string, more: number) => `The cluster is starting. Waiting for ${first}${more === 0 ? '' : ` and ${more} more`}.`,
    notReady: (reason: string) => `**The cluster isn’t ready.** ${reason}`,
    renew: 'Renew the certificates for me',
    startAnew: 'Start a new cluster…',
    allDeleted: 'This deletes everything in the cluster.',
    deleteIt: 'Delete and start over',
    notStarted: (reason: string) => `Couldn’t start a new cluster: ${reason}`,
    putAway: (text: string) => `Dismiss: ${text}`,
  },
  elsewhere: {
    open: {
      title: 'This cluster is open in another tab',
      why: (cluster: string) => `Another tab is running the cluster “${cluster}”. A cluster can run in only one tab at a time.`,
      means: 'If you take over, the cluster restarts here from its stored data. Commands in the other tab are stopped.',
      act: 'Take over here',
    },
    moved: {
      title: 'This cluster has moved to another tab',
      why: (cluster: string) => `Another tab has taken over the cluster “${cluster}”. Every write that etcd confirmed is still there.`,
      means: 'If you take it back, the cluster restarts here from its stored data. Commands in the other tab are stopped.',
      act: 'Take it back',
    },
    underWay: 'Waiting for the other tab…',
    two: 'To run two clusters at once, give this one another name: add `?cluster=…` to the URL.',
    failed: (reason: string) => `Couldn’t take over the cluster: ${reason}`,
  },
};

export const frameTexts = defineTexts('frame', english);
