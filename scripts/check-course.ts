/** Runs `tabernetes check` from the sources: `node scripts/run.mjs scripts/check-course.ts FOLDER [FILE…]`. */
import { checkCourse } from '../src/authoring/check/index.ts';

process.exitCode = await checkCourse(process.argv.slice(2));
