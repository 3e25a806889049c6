/**
 * Makes a first draft of a runbook from Markdown or from an Automation document of Systems Manager.
 * Enter at {@link dev.tasuki.cli.importer.Importer}. Nothing here runs a command or reaches a
 * network.
 */
@NullMarked
package dev.tasuki.cli.importer;

import org.jspecify.annotations.NullMarked;
