/** The web console in tasuki.yml: whether it is on, how users sign in, and its links. */
@NullMarked
package dev.tasuki.configuration.console;

import org.jspecify.annotations.NullMarked;
