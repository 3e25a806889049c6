/**
 * The short forms of the language. {@link dev.tasuki.runbook.parse.shortform.ShortForms} rewrites
 * them into the long ones before a file is parsed, so no later stage knows of them.
 */
@NullMarked
package dev.tasuki.runbook.parse.shortform;

import org.jspecify.annotations.NullMarked;
