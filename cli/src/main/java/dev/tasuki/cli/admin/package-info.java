/** Commands for operators, and the sandbox and demo. */
@NullMarked
package dev.tasuki.cli.admin;

import org.jspecify.annotations.NullMarked;
