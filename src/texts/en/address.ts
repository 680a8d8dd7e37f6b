/** The notices about invalid or inapplicable URL parameters. */
import { defineTexts } from '../active-language.svelte.ts';

export const english = {
  refused: (name: string, value: string, wanted: string, instead: string) =>
    `${name}=${value} in the URL isn’t ${wanted}. Using ${instead}.`,
  wanted: {
    wholeNumber: (least: number, most: number) => `a whole number from ${least} to ${most}`,
    number: (least: number, most: number) => `a number from ${least} to ${most}`,
    choice: (choices: string) => `one of ${choices}`,
    flag: 'yes or no (1 or 0)',
    hostNames: 'a list of unused host names (lowercase letters, digits and hyphens)',
    names: 'a list of names',
    lines: (most: number) => `base64url text of up to ${most} characters`,
    title: (most: number) => `a title of up to ${most} characters`,
    clusterName: 'a name of up to 63 lowercase letters, digits and hyphens',
  },
  instead: {
    shape: 'the stored cluster’s value or the default',
    looks: 'this device’s setting',
    language: 'the browser’s language',
    nothing: 'no value',
    variant: 'the task’s next variant',
  },
  taskAndLesson: 'The URL names both a task and a lesson. Opening the task.',
  keepsRemoved:
    'Every cluster now behaves as its release does, so delete keepsRemoved from the URL. If you need something that Kubernetes removed after 1.33, add kubernetesVersion=1.33.',
  noPanel: (names: string, there: string) => `panels=${names} in the URL names an unknown panel. The panels are ${there}.`,
  otherShape: (kept: string, opened: string) =>
    `The URL’s topology or version doesn’t match your stored cluster “${kept}”, so the lab opened “${opened}” instead. “${kept}” is unchanged.`,
  noName: (cluster: string) => `Too many clusters are named after “${cluster}”. Choose another name with cluster=… in the URL.`,
  notRun: 'This page has setup commands. They haven’t run, because your cluster may hold earlier work.',
  reviewRun: 'Review the commands',
  notDone: (reason: string) => `Couldn’t apply the URL’s parameters: ${reason}`,
};

export const addressTexts = defineTexts('address', english);
