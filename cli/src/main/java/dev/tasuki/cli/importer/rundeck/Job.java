package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;

/** One job while it is drafted: what all the classes that read a part of it need. */
record Job(Draft draft, JobFields fields, JobNotes notes, JobVariables variables) {
  static Job of(Draft draft, JobFields fields) {
    JobNotes notes = new JobNotes(draft);
    return new Job(draft, fields, notes, new JobVariables(draft, notes, fields));
  }
}
