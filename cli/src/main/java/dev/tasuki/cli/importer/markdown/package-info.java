/**
 * Drafts a checklist from Markdown. It does not interpret prose: the run shows every line to a
 * responder, who decides about each command. Enter at {@link
 * dev.tasuki.cli.importer.markdown.SectionSteps}.
 */
@NullMarked
package dev.tasuki.cli.importer.markdown;

import org.jspecify.annotations.NullMarked;
