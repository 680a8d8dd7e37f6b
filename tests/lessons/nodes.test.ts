/** Every lesson of the part "Nodes and network", played on its cluster. */
// @covers src/lessons
// @covers src/lessons/engine/session-values.ts
import { lessonHeads } from '#lessons';
import { describe } from 'vitest';
import { testLesson } from './plays.ts';

for (const { id, part } of await lessonHeads()) if (part === 'nodes') describe(id, async () => testLesson(id));
