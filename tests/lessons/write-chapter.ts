/** `npm run chapter` writes the manual's curriculum. */
import { writeFileSync } from 'node:fs';
import { taskHeads } from '#lessons';
import { allLessons } from './chapter.ts';
import { CURRICULUM_PATH, curriculumPage } from './curriculum.ts';

writeFileSync(CURRICULUM_PATH, curriculumPage(await allLessons(), await taskHeads()));
