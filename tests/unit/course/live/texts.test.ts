/** The language of live.js. */
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { liveScript } from '../../../../scripts/live-script.mjs';
import { liveWithTexts } from '../../../../src/authoring/site/add-course.ts';
import { createTexts } from '../../../../src/course/live/texts.ts';
import { translation as de } from '../../../../src/texts/de/live.ts';
import { english } from '../../../../src/texts/en/live.ts';

const FRENCH = { language: 'fr', texts: { fr: { run: 'Exécuter' } } };

test.each([
  [{}, 'de-AT', 'de', 'Ausführen', 'Stoppen'],
  [{}, 'fr', 'en', 'Run', 'Stop'],
  [FRENCH, 'fr-CA', 'fr', 'Exécuter', 'Stop'],
  [FRENCH, '', 'fr', 'Exécuter', 'Stop'],
  [FRENCH, 'en-US', 'en', 'Run', 'Stop'],
])('the course %j on a page in "%s" uses %s', (course, page, ...expected) => {
  const texts = createTexts({ texts: { de }, ...course }, () => page);
  expect([texts.language(), texts.get('run'), texts.get('stop')]).toEqual(expected);
});

test('the script stays under 20 KiB with all texts in another alphabet', async () => {
  const russian = `Выполнить|Выполнить снова|Остановить|Отмена|В очереди|Выполняется|Готово|Ошибка|Ожидаемая ошибка|Остановлено
    Заполните {0}|Открыть в редакторе|Перейти в лабораторию|Лаборатория Kubernetes|Лаборатория загружается…
    Не удалось загрузить лабораторию с {0}. Проверьте подключение.|Лаборатория не принимает команды с этой страницы: {0}
    Повторить|Закрыть`.split(/\||\n +/);
  const texts = Object.fromEntries(Object.keys(english).map((key, at) => [`live.${key}`, russian[at]!]));
  expect(gzipSync(liveWithTexts(await liveScript(), 'ru', texts)).length).toBeLessThan(20 * 1024);
});
