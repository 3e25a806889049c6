/**
 * Turns the job files of Rundeck into drafts. Enter at {@link
 * dev.tasuki.cli.importer.rundeck.RundeckJobs}. Whatever no class reads of a job is listed in its
 * draft by {@link dev.tasuki.cli.importer.rundeck.JobFields}.
 */
@NullMarked
package dev.tasuki.cli.importer.rundeck;

import org.jspecify.annotations.NullMarked;
