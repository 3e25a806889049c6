/** What incident workflows ask of activities: cards, deliveries and access. */
@NullMarked
package dev.tasuki.protocol.incident;

import org.jspecify.annotations.NullMarked;
