@NullMarked
package dev.tasuki.activities.script.secret;

import org.jspecify.annotations.NullMarked;
