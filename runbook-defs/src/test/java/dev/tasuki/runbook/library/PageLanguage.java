package dev.tasuki.runbook.library;

/** The languages of {@code docs/runbooks}. */
enum PageLanguage {
  ENGLISH,
  JAPANESE;

  String say(String english, String japanese) {
    return this == ENGLISH ? english : japanese;
  }

  String code() {
    return say("en", "ja");
  }

  /** The file of a page in this language. */
  String file(String name) {
    return name + say(".md", ".ja.md");
  }
}
