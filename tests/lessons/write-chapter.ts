/** Writes docs/CHAPTER.md: `npm run chapter`. */
import { writeFileSync } from 'node:fs';
import { allLessons, chapterOf } from './chapter.ts';

writeFileSync('docs/CHAPTER.md', chapterOf(await allLessons()));
