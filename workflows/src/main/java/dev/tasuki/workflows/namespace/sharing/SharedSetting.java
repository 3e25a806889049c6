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

  /**
   * Selects the wording of a mismatch. Both processes see a mismatch in a rule; for the other
   * kinds, the process that sees it must report it to the other.
   */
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
