/**
 * Edits a YAML or JSON file in place, and leaves its comments and layout as they are. Start with
 * {@link dev.tasuki.values.yaml.edit.ValueEditor}.
 */
@NullMarked
package dev.tasuki.values.yaml.edit;

import org.jspecify.annotations.NullMarked;
