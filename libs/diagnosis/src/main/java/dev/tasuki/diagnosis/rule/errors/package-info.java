/**
 * Rules that judge what a program logs while no object is at fault. Start at {@link ErrorsRemain}.
 */
@NullMarked
package dev.tasuki.diagnosis.rule.errors;

import org.jspecify.annotations.NullMarked;
