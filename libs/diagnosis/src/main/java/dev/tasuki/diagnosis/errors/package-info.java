/**
 * What the errors of common software mean. The rows are YAML resources of this package; start at
 * {@link ErrorTable}.
 */
@NullMarked
package dev.tasuki.diagnosis.errors;

import org.jspecify.annotations.NullMarked;
