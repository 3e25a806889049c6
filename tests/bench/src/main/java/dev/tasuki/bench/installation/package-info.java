/** What users wait for in a whole installation, whose worker and starter are processes. */
@NullMarked
package dev.tasuki.bench.installation;

import org.jspecify.annotations.NullMarked;
