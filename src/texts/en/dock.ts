/** The texts of the dock, and of the commands and files that a host page sends. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  collapse: 'Collapse',
  expand: 'Expand',
  more: 'More options',
  close: 'Close the lab',
  diagnose: 'Diagnose',
  handIn: 'Hand in results',
  reset: {
    action: 'Reset cluster',
    question: 'Reset the cluster?',
    means: 'A new cluster replaces this one and everything in it. Files that you created or changed are kept in Recovered files.',
  },
  summary: {
    title: 'Nodes and your pods',
    openMap: 'Open map',
    controlPlane: 'API server, scheduler, controllers',
    noPods: 'None of your pods',
  },
  busy: {
    running: (command: string) => `The next command is waiting, because “${command}” is still running.`,
    fullScreen: (command: string) => `The next command runs when you quit “${command}”.`,
    stop: 'Stop it',
    secondShell: 'Use a second shell',
  },
  scenarioChanged: 'The scenario has changed since this page was loaded. Reload the page.',
  scenarioNotRunning: 'The scenario’s cluster isn’t running in this tab.',
  exitSkipped: 'Skipped exit, because it would close this terminal.',
  podWait: { message: 'The next command is waiting for pods to become ready.', skip: 'Run it anyway' },
  wrongShell: {
    message: (login: string) => `The command ran inside “${login}”, and was probably meant for the shell outside it.`,
    exit: 'Exit that shell',
  },
  file: {
    differs: (name: string) => `Your ${name} differs from the version on the page. If you replace it, yours is kept in Recovered files.`,
    usePage: 'Use the page’s version',
    replaced: (name: string) => `The page’s version has replaced the ${name} that came with the course.`,
    useCourse: 'Restore the course’s version',
  },
  paused: {
    value: (placeholder: string) => `The next command needs your value for ${placeholder}.`,
    address: (address: string) => `The next command uses ${address}, which your cluster doesn’t have. Use this address instead:`,
    missing: (program: string) => `“${program}” isn’t available here, and the rest of this block may depend on it.`,
    install: (program: string) =>
      `The next command would install ${program} from a file that can’t run in the lab, such as an error page or a build for another system.`,
    proceed: 'Continue',
    stop: 'Stop',
  },
  hints: {
    otherPod: (name: string) => `There’s no pod named ${name}. Generated names differ in every cluster.`,
    usePod: (name: string) => `Run with ${name}`,
    notApplied: (name: string, file: string) => `${name} doesn’t exist in the cluster, but ${file} defines it.`,
    apply: 'Apply the file and run again',
    noFile: (path: string) => `There’s no file named ${path}. If the page shows it, click Open in editor there, and run the command again.`,
    elsewhere: (path: string, directory: string) => `${path} is in ${directory}, so the command needs “cd ${directory}” first.`,
    inSeveral: (path: string, directories: string) =>
      `${path} is in several other folders: ${directories}. Use “cd” to change to the one that this page means, and run the command again.`,
    changeDirectory: 'Change directory and run again',
  },
  kubectl: {
    faults: { program: 'kubectl can’t run', kubeconfig: 'kubectl has no usable kubeconfig', stopped: 'The cluster is stopped' },
    repair: 'Repair',
    start: 'Start cluster',
    repairing: 'Repairing kubectl…',
    step: 'Repair kubectl',
    failed: (command: string, reason: string) => `“${command}” failed: ${reason}`,
  },
};

export const dockTexts = defineTexts('dock', english);
