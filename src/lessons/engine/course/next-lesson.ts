/** Groups the lessons into tracks, and picks the lesson that a learner should take next. */
import { PARTS, type LessonHead, type Part } from '../file/lesson.ts';

/** The learning tracks. The first is the default. */
export const TRACKS = ['first-chapter', 'architecture', 'basics', 'operate'] as const;
export type Track = (typeof TRACKS)[number];

/** Returns the track that a course part belongs to. The parts that aren't tracks of their own form `architecture`. */
export const trackOf = (part: Part): Track => TRACKS.find((track) => track === part) ?? 'architecture';

/** The core lessons, in the order in which they are taught. */
export const coreLessons = (heads: readonly LessonHead[]): LessonHead[] =>
  PARTS.flatMap((part) => heads.filter((head) => head.part === part && head.core).sort((a, b) => a.core! - b.core!));

/** The first lesson after `id` that isn't done. Its own track's core lessons come first, then the other tracks', then the advanced ones. */
export function lessonAfter(heads: readonly LessonHead[], id: string | undefined, isDone: (id: string) => boolean): LessonHead | undefined {
  const core = coreLessons(heads);
  const ordered = [...core.slice(core.findIndex((head) => head.id === id) + 1), ...core];
  const track = trackOf((heads.find((head) => head.id === id) ?? core[0])?.part ?? PARTS[0]);
  const own = ordered.filter(({ part }) => trackOf(part) === track);
  return [...own, ...ordered, ...heads].find((head) => head.id !== id && !isDone(head.id));
}
