/** Forms as data, which one template renders, and the values that come back. */
@NullMarked
package dev.tasuki.starter.console.form;

import org.jspecify.annotations.NullMarked;
