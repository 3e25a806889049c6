/**
 * Turns an Automation document of Systems Manager into steps. Enter at {@link
 * dev.tasuki.cli.importer.ssm.SsmDocument}.
 */
@NullMarked
package dev.tasuki.cli.importer.ssm;

import org.jspecify.annotations.NullMarked;
