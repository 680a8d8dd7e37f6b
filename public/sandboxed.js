/**
 * In a sandboxed frame, modules load only from a server that sends Access-Control-Allow-Origin. Where it does not, this plain script is
 * all that runs, and shows the sentence that index.html holds for it.
 */
if (window.origin === 'null')
  fetch(document.currentScript.src).catch(() => {
    const sentences = [...document.querySelectorAll('[data-sandboxed]')];
    const wanted = [new URLSearchParams(location.search).get('lang'), ...navigator.languages, 'en'];
    const [sentence] = wanted.flatMap((language) => sentences.filter(({ lang }) => language?.startsWith(lang)));
    sentence?.removeAttribute('hidden');
  });
