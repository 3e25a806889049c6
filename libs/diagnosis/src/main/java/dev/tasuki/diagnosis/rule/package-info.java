/** What rules are made of. A rule is a pure function from a situation to a {@link Suspect}. */
@NullMarked
package dev.tasuki.diagnosis.rule;

import org.jspecify.annotations.NullMarked;
