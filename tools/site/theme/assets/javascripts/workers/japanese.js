// The theme's search splits Japanese pages into words, but not the query. This splits it, and drops its particles.
const QUERY = 2;
addEventListener("message", ({ data: message }) => {
  if (message.type === QUERY) {
    message.data = message.data.replace(/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}ー]+/gu, (phrase) => {
      const words = lunr.segmenter.segment(phrase).filter((word) => !/^\p{sc=Hiragana}{1,2}$/u.test(word));
      return ` ${words.join(" ") || phrase} `;
    }).trim();
  }
});
importScripts(location.search.match(/search\.\w+\.min\.js/)[0]);
