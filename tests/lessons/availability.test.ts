/** Every lesson of the part "High availability", played on its cluster. */
// @covers src/lessons
import { lessonHeads } from '#lessons';
import { describe } from 'vitest';
import { testLesson } from './plays.ts';

for (const { id, part } of await lessonHeads()) if (part === 'availability') describe(id, async () => testLesson(id));
