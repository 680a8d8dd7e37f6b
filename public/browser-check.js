/**
 * Tells the reader when the browser is too old for the lab. It's ES5, because such a browser may not parse the lab's modules. The lab
 * still starts behind the message, since a browser that lacks one feature runs most of it.
 */
(function () {
  var TEXTS = {
    en: {
      title: 'This browser is too old for the lab',
      advice:
        'The lab needs at least Chrome or Edge 120, Firefox 126, or Safari 17.4. Update your browser, or use another one. On an iPhone or iPad, update to iOS 17.4 or later.',
      proceed: 'Try anyway',
    },
    de: {
      title: 'Dieser Browser ist zu alt f\u00fcr das Lab',
      advice:
        'Das Lab braucht mindestens Chrome oder Edge 120, Firefox 126 oder Safari 17.4. Aktualisiere deinen Browser, oder verwende einen anderen. Auf einem iPhone oder iPad brauchst du mindestens iOS 17.4.',
      proceed: 'Trotzdem versuchen',
    },
  };

  /** Each feature is the last of those that the lab needs to arrive in one engine. None of them depends on HTTPS. */
  function isNewEnough() {
    var hasChrome120 = window.URL && URL.canParse;
    // A browser that has IndexedDB turned off runs the lab from memory.
    var hasFirefox126 = !window.IDBFactory || IDBFactory.prototype.databases;
    var hasSafari17_4 = window.AbortSignal && AbortSignal.any;
    return hasChrome120 && hasFirefox126 && hasSafari17_4;
  }

  function chooseLanguage() {
    var inUrl = (/[?&]lang=(\w+)/.exec(location.search) || [])[1];
    var inPackage = (JSON.parse(document.body.getAttribute('data-package')) || {}).language;
    var wanted = [inUrl, inPackage].concat(navigator.languages || navigator.language);
    for (var at = 0; at < wanted.length; at++) {
      var language = (wanted[at] || '').slice(0, 2);
      if (TEXTS[language]) return language;
    }
    return 'en';
  }

  /** A strict Content Security Policy allows styles that a script sets, but no style attribute. */
  function append(parent, tag, style, text) {
    var element = parent.appendChild(document.createElement(tag));
    element.style.cssText = style;
    element.textContent = text || '';
    return element;
  }

  // If a SCORM package's launch page has got as far as its frame, the lab in that frame shows the message.
  if (isNewEnough() || document.querySelector('[data-package] > iframe')) return;
  var language = chooseLanguage();
  var cover = append(document.body, 'div', 'position: fixed; top: 0; right: 0; bottom: 0; left: 0; z-index: 9999; overflow: auto');
  cover.style.cssText += '; background: #fff; color: #000; background: Canvas; color: CanvasText';
  cover.setAttribute('role', 'alert');
  cover.lang = language;
  // The keyboard reaches the button before the lab.
  document.body.insertBefore(cover, document.body.firstChild);
  var column = append(cover, 'div', 'max-width: 40em; margin: 2em auto; padding: 0 1em; font: 16px/1.5 sans-serif');
  append(column, 'h1', 'font-size: 1.25em', TEXTS[language].title);
  append(column, 'div', 'margin: 1em 0', TEXTS[language].advice);
  append(column, 'button', 'padding: 0.5em 1em; border: 1px solid; font: inherit', TEXTS[language].proceed).onclick = function () {
    document.body.removeChild(cover);
  };
})();
