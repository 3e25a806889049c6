/**
 * The JSON Schema of the language, for editors. Start with {@link
 * dev.tasuki.runbook.schema.LanguageSchema}.
 */
@NullMarked
package dev.tasuki.runbook.schema;

import org.jspecify.annotations.NullMarked;
