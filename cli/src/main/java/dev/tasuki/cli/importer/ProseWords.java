package dev.tasuki.cli.importer;

import java.util.regex.Pattern;

/** What the words around a command say about it, in English and Japanese. */
enum ProseWords {
  /** Of a heading: its steps are not for every run. */
  OPTIONAL_SECTION(
      "^\\P{L}*(if|when|in\\scase|option|optional|alternative(ly)?|case)\\b|\\(optional\\)|\\broll(ing)?[-\\s]?back\\b"
          + "|\\b(revert|undo|back-?out)\\b|場合|切り?戻し|ロールバック|任意|元に戻"),
  /** Of a heading: it says what to do, also without a command. */
  WORK_SECTION(
      "\\b(mitigation|remediation|resolution|diagnosis|procedure|steps|fix)\\b|対応|対処|手順|復旧|作業"),
  /** Of a heading: a numbered list in it is no list of steps. */
  BACKGROUND_SECTION(
      "\\b(meaning|impact|references?|causes?|background|overview|contents|history|links|authors?)\\b"
          + "|概要|影響|参考|原因|目次|背景|履歴"),
  CONDITION("\\b(if|unless|only|otherwise|alternatively|optionally)\\b|場合|なら[、ば]|たら|れば|必要に応じ|または"),
  PROHIBITION("\\b(not|never|don[’']t|avoid)\\b|ないで|しない|禁止|いけ(ない|ません)|なりません|厳禁"),
  ONLY_LOOKS(
      "^\\P{L}*(check|verify|confirm|look|review|note|read|make\\ssure)\\b[^.]*\\.?$|^[^、。]*確認(する|します)?。?$");

  private final Pattern pattern;

  ProseWords(String pattern) {
    this.pattern = Pattern.compile(pattern, Pattern.CASE_INSENSITIVE);
  }

  boolean in(String text) {
    return pattern.matcher(text).find();
  }
}
