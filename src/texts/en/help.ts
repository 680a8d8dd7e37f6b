/** The texts of the handbook's pages about the lab, and those around the guides. The guides themselves come from docs/learn, in English only. */
import { defineTexts } from '../active-language.svelte.ts';
import { counted } from '../counted.ts';

export const english = {
  title: 'A Kubernetes cluster in this tab',
  what: 'The whole cluster is simulated in your browser, and the lab contacts no other site unless you allow a download. Use kubectl as you would on a real cluster. Click a machine or a component to see what it does and what it talks to, or to break it. You can repair everything that you break.',
  about: { title: 'About this lab', sources: 'Authors and licenses' },
  madeBy: 'A language model wrote the lab’s built-in texts and their German translation.',
  licenses: {
    lead: 'The lab includes libraries and material from other projects.',
    open: 'Read the licenses',
    save: 'Download the licenses',
  },
  keysTitle: 'Keyboard shortcuts',
  keyGroups: { page: 'The page and the map', typing: 'The terminal and the editor' },
  keys: {
    regions: { key: 'F6, Shift+F6', does: 'Moves to the next or previous region, even from the terminal' },
    arrows: { key: 'Arrow keys', does: 'Move between the items on the map' },
    enter: { key: 'Enter', does: 'Opens the item’s details' },
    escape: { key: 'Escape', does: 'Clears the selection' },
    zoom: { key: '+, −, 0', does: 'Zoom in, zoom out, fit the map' },
    letter: { key: 'A letter', does: 'Starts a command in the terminal, except in screen reader mode' },
    tab: { key: 'Tab in the terminal', does: 'Completes the command. To leave the terminal, press Shift+Tab or F6' },
    copy: { key: 'Ctrl+C in the terminal', does: 'Copies the selection, or interrupts the command if nothing is selected' },
    paste: { key: 'Ctrl+V in the terminal', does: 'Pastes. In vim’s normal and visual modes, it selects a block instead' },
    alwaysPaste: { key: 'Ctrl+Shift+V, Shift+Insert, ⌘V', does: 'Always paste in the terminal' },
    eraseWord: { key: 'Ctrl+Alt+W in the terminal', does: 'Erases a word, because Ctrl+W closes the browser tab' },
    editor: {
      key: 'Ctrl+Space, F8 in the editor',
      does: 'Suggest fields, go to the next error. To leave the editor, press Escape and then Tab',
    },
    height: { key: '↑ and ↓ on the terminal’s top edge', does: 'Resize the terminal' },
  },
  guides: {
    title: 'Guides',
    lead: 'The guides have worked examples, and their commands have Run buttons.',
    /** Shown in every language but English. */
    inEnglish: 'The guides are available only in English.',
    reference: 'To look up details:',
    sections: 'Sections of this guide',
    close: 'Close the guide',
    unknown: 'That guide isn’t available. Choose one of these:',
    noSection: 'That section doesn’t exist, so you’re seeing the start of the guide.',
    elsewhere:
      'A language model wrote this guide. A path in parentheses names a page that isn’t in the lab. You can find it in the Tabernetes repository.',
    run: 'Run',
    stop: 'Stop',
    states: {
      queued: 'Queued',
      running: 'Running',
      paused: 'Paused',
      done: 'Done',
      failed: 'Failed',
      failedAsExpected: 'Failed as expected',
      stopped: 'Stopped',
    },
    recipe: {
      hosts: (names: string) => `This example starts from blank machines: ${names}.`,
      cluster: (controlPlanes: number, workers: number) =>
        `This example starts from a new cluster with ${counted(controlPlanes, 'control plane node', 'control plane nodes')} and ${counted(workers, 'worker node', 'worker nodes')}.`,
      cloud: 'It has a simulated cloud.',
      fault: 'The lab then injects the fault for you.',
      matches: 'You already have these machines.',
      insteadOfUrl: 'Use this button instead of the URL below.',
      inLesson: 'Close the lesson or task to create it.',
      create: 'Create this cluster…',
      again: 'Start over…',
      deletes: 'This deletes everything in your current cluster. Undo brings it back until you reload the page.',
    },
  },
};

export const helpTexts = defineTexts('help', english);
