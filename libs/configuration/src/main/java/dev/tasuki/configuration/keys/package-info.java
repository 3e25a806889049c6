/** The section {@code keys} of tasuki.yml: the keys that sign, verify and encrypt. */
@NullMarked
package dev.tasuki.configuration.keys;

import org.jspecify.annotations.NullMarked;
