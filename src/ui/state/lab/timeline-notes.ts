/** Hands the timeline's marks and the machines' "Since" to the lab, which stores them with the cluster, and gets them back after a reload. */
import type { KeptTimeline, Lab, LabInternals } from '#lab';
import { INTERNALS } from '#lab/internals-key';
import { happeningTexts } from '#texts/en/happenings.ts';
import type { Mark, Recording } from '../undo/recording.svelte.ts';
import type { MachineList } from './machine-list.svelte.ts';
import type { StateSince } from '../../model/since-times.ts';

interface Notes {
  readonly marks: readonly Mark[];
  readonly since: readonly StateSince[];
}

/** Another release may have stored a message that this one doesn't have. */
const isKnown = ({ fact }: Mark): boolean => !('message' in fact) || fact.message[0] in happeningTexts();

export class TimelineNotes {
  /** Whether this page only shows a cluster that runs in another frame. That frame then writes the notes. */
  isReadOnly = false;
  #timeline: KeptTimeline | undefined;

  constructor(
    private readonly recording: Recording,
    private readonly machineList: MachineList,
  ) {
    recording.onChange = () => this.save();
  }

  /** Shows the notes of the lab's current cluster, and writes to that cluster from now on. */
  follow(lab: Lab): void {
    const timeline = (Reflect.get(lab, INTERNALS) as LabInternals | undefined)?.timeline;
    const notes = timeline?.notes as Notes | undefined;
    this.recording.earlier = notes?.marks.filter(isKnown) ?? [];
    this.machineList.times.continueFrom(notes?.since ?? []);
    this.#timeline = this.isReadOnly ? undefined : timeline;
  }

  stop(): void {
    this.#timeline = undefined;
  }

  save(): void {
    this.write();
    this.#timeline?.saveSoon();
  }

  /** Updates the notes for the lab's next save, without causing one. */
  write(): void {
    if (!this.#timeline) return;
    this.#timeline.notes = { marks: this.recording.marks, since: this.machineList.times.list() } satisfies Notes;
  }
}
