/**
 * What the handlers remove, mask, rewrite and bound in an answer. It is here so that {@code tasuki
 * test} applies the same rules as a worker; start at {@link
 * dev.tasuki.catalogue.answer.ScriptedAnswer}.
 */
@NullMarked
package dev.tasuki.catalogue.answer;

import org.jspecify.annotations.NullMarked;
