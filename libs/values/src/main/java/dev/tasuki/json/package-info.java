/** JSON under its released name, for own actions. */
@NullMarked
package dev.tasuki.json;

import org.jspecify.annotations.NullMarked;
