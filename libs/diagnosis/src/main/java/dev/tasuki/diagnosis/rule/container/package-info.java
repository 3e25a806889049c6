/** Rules for containers that do not start, crash, or do not become Ready. */
@NullMarked
package dev.tasuki.diagnosis.rule.container;

import org.jspecify.annotations.NullMarked;
