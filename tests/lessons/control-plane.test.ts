/** Every lesson of the part "The control plane", played on its cluster. */
// @covers src/lessons
import { lessonHeads } from '#lessons';
import { describe } from 'vitest';
import { testLesson } from './plays.ts';

for (const { id, part } of await lessonHeads()) if (part === 'control-plane') describe(id, async () => testLesson(id));
