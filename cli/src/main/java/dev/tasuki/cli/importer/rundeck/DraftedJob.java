package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.WrittenDraft;
import java.util.Map;

/**
 * A job whose draft is complete, as the jobs that refer to it see it.
 *
 * @param options by their names in the environment
 */
record DraftedJob(String id, Draft draft, WrittenDraft written, Map<String, JobOption> options) {}
