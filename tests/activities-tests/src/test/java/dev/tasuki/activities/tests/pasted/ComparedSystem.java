package dev.tasuki.activities.tests.pasted;

import java.util.List;

/** A system on which a line runs twice, each time from the same state. */
interface ComparedSystem {
  /** Brings the starting state back, and returns the line with the ids that the system assigned. */
  String prepare(String line);

  /** What it holds once it has come to rest, without what must differ between two runs. */
  List<String> holds();
}
