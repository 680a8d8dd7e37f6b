/** Every lesson of the track "Operate a cluster", played on its cluster. */
// @covers src/lessons
import { lessonHeads } from '#lessons';
import { describe } from 'vitest';
import { testLesson } from './plays.ts';

for (const { id, part } of await lessonHeads()) if (part === 'operate') describe(id, async () => testLesson(id));
