package dev.tasuki.workflows.namespace.sharing;

/** What all workers and starters of a namespace must share. */
enum SharedSetting {
  JOURNAL('j', "journal", Kind.STORE),
  PAYLOAD_STORE('e', "evidence.folder", Kind.STORE),
  SIGNING_KEY('k', "keys.verifying", Kind.KEY),
  HISTORY_KEY('h', "keys.history", Kind.KEY),
  PROOFS_REQUIRED('r', "keys.history.required-from", Kind.TIME),
  JOURNAL_KEY('w', "journal.verifying", Kind.KEY),
  PEOPLE('p', "people", Kind.RULE),
  GATES('g', "policy.gates", Kind.RULE),
  MAY('m', "policy.may", Kind.RULE),
  FREEZES('f', "freezes", Kind.RULE),
  TARGETS('t', "clusters", Kind.RULE),
  FILE('c', "tasuki.yml", Kind.RULE);

  /** Decides the wording. Only a difference in a rule is seen by both sides without being told. */
  enum Kind {
    STORE,
    KEY,
    TIME,
    RULE
  }

  /** Stands for it in a report. Other releases read it: never give it another meaning. */
  final char letter;

  /** In tasuki.yml. */
  final String key;

  final Kind kind;

  SharedSetting(char letter, String key, Kind kind) {
    this.letter = letter;
    this.key = key;
    this.kind = kind;
  }
}
