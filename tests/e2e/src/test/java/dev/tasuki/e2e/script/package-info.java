/** What users see of scripts, and what they must not see. */
@NullMarked
package dev.tasuki.e2e.script;

import org.jspecify.annotations.NullMarked;
